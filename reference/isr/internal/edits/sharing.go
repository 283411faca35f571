package edits

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// sharingEdits returns the edits that model a program whose followers share state that each should have for itself, as
// with a static field or one object stored under every id. Each edit wraps one of two fields of isr.Rules: Remember,
// which stores a fetch's values in the follower, or Leaves, which decides whether a follower is removed from the ISR.
func sharingEdits() []edit {
	wholeRecord := reference.Edit{Rule: ruleFetch, Does: "all followers shared one object", Should: "Each follower should have its own LEO and times.", Prior: priorPlausible}
	return []edit{
		explicitEdit{"Remember", wholeRecord, shareVariables(followerLEO, lastCaughtUpTime, lastFetchTime, lastFetchLeaderLEO)},
		explicitEdit{"Remember", describeSharing(ruleLEO, "LEO"), shareVariables(followerLEO)},
		explicitEdit{"Remember", describeSharing(ruleCaughtUp, "lastCaughtUpTime"), shareVariables(lastCaughtUpTime)},
		explicitEdit{"Remember", describeSharing(ruleLastFetch, "lastFetchTime"), shareVariables(lastFetchTime)},
		explicitEdit{"Remember", describeSharing(ruleLastFetch, "lastFetchLeaderLEO"), shareVariables(lastFetchLeaderLEO)},
		explicitEdit{"Leaves", describeSharing(ruleShrink, "flag for being in the ISR"), shareMembership},
	}
}

func describeSharing(rule, name string) reference.Edit {
	return reference.Edit{
		Rule: rule, Does: fmt.Sprintf("all followers shared one %s, as with a static or global variable", name),
		Should: fmt.Sprintf("Each follower should have its own %s.", name), Prior: priorPlausible,
	}
}

// shareVariables models a program that keeps one value of each given variable for all followers. It returns a change to
// the rules that makes each FETCH copy these variables from the fetching follower to all followers.
func shareVariables(variables ...variable) func(*isr.Rules) {
	return func(r *isr.Rules) {
		remember := r.Remember
		r.Remember = func(s *isr.State, follower int, t, offset int64) {
			remember(s, follower, t, offset)
			for i := isr.Leader + 1; i < len(s.Replicas); i++ {
				for _, v := range variables {
					*v.address(s, &s.Replicas[i]) = *v.address(s, &s.Replicas[follower])
				}
			}
		}
	}
}

// membershipRule is the type of Rules.Leaves and Rules.Joins.
type membershipRule = func(c *isr.Config, s *isr.State, replica int, t int64) bool

// shareMembership makes all followers leave the ISR when one does, and rejoin when one does.
func shareMembership(r *isr.Rules) {
	forAllFollowers := func(rule membershipRule, inISR bool) membershipRule {
		return func(c *isr.Config, s *isr.State, replica int, t int64) bool {
			holds := rule(c, s, replica, t)
			if holds && replica != isr.Leader {
				for i := isr.Leader + 1; i < len(s.Replicas); i++ {
					s.Replicas[i].InISR = inISR
				}
			}
			return holds
		}
	}
	const inISR = true
	r.Leaves, r.Joins = forAllFollowers(r.Leaves, !inISR), forAllFollowers(r.Joins, inISR)
}

package edits

import (
	"fmt"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// sharingEdits returns the edits that model a program whose followers share what each should have
// for itself, as with a static field or one object stored under every id.
func sharingEdits() []edit {
	record := reference.Edit{Rule: ruleFetch, Does: "all followers shared one record", Should: "Each follower should have its own LEO and times.", Prior: plausible}
	return []edit{
		written{"Remember", record, share(followerLEO, caughtUpTime, fetchTime, fetchLeaderLEO)},
		written{"Remember", sharing(ruleLEO, "LEO"), share(followerLEO)},
		written{"Remember", sharing(ruleCaughtUp, "lastCaughtUpTime"), share(caughtUpTime)},
		written{"Remember", sharing(ruleLastFetch, "lastFetchTime"), share(fetchTime)},
		written{"Remember", sharing(ruleLastFetch, "lastFetchLeaderLEO"), share(fetchLeaderLEO)},
		written{"Leaves", sharing(ruleShrink, "flag for being in the ISR"), shareMembership},
	}
}

func sharing(rule, name string) reference.Edit {
	return reference.Edit{
		Rule: rule, Does: fmt.Sprintf("all followers shared one %s, as with a static or global variable", name),
		Should: fmt.Sprintf("Each follower should have its own %s.", name), Prior: plausible,
	}
}

// share returns an edit that copies the variables of the fetching follower to all followers.
func share(variables ...variable) func(*isr.Rules) {
	return func(r *isr.Rules) {
		remember := r.Remember
		r.Remember = func(s *isr.State, follower int, t, offset int64) {
			remember(s, follower, t, offset)
			for i := isr.Leader + 1; i < len(s.Replicas); i++ {
				for _, v := range variables {
					*stored(v, s, &s.Replicas[i]) = *stored(v, s, &s.Replicas[follower])
				}
			}
		}
	}
}

// shareMembership makes all followers leave the ISR when one does, and rejoin when one does.
func shareMembership(r *isr.Rules) {
	forAll := func(test func(*isr.Config, *isr.State, int, int64) bool, inISR bool) func(*isr.Config, *isr.State, int, int64) bool {
		return func(c *isr.Config, s *isr.State, i int, t int64) bool {
			holds := test(c, s, i, t)
			for k := isr.Leader + 1; holds && i != isr.Leader && k < len(s.Replicas); k++ {
				s.Replicas[k].InISR = inISR
			}
			return holds
		}
	}
	r.Leaves, r.Joins = forAll(r.Leaves, false), forAll(r.Joins, true)
}

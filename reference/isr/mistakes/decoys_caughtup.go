package mistakes

import (
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// This file holds the decoys for the caught-up rule, which decides whether a fetch updates the follower's
// lastCaughtUpTime, and for the values that the rule remembers from the previous fetch. In the correct rule, a fetch at
// the leader's LEO stores the current time (first branch). Otherwise, one that reaches lastFetchLeaderLEO stores the
// time of the previous fetch (second branch).

// fetchTime computes a time that a fetch by f at time t may store in lastCaughtUpTime.
type fetchTime func(f *isr.Replica, t int64) int64

func thisFetchTime(_ *isr.Replica, t int64) int64     { return t }
func previousFetchTime(f *isr.Replica, _ int64) int64 { return f.LastFetchTime }
func midwayFetchTime(f *isr.Replica, t int64) int64   { return f.LastFetchTime + (t-f.LastFetchTime)/2 }

// wrongCaughtUpRules returns variants of the caught-up rule. They vary the offset that its second
// branch compares with, and the time that each branch stores in lastCaughtUpTime.
func wrongCaughtUpRules() []mutator {
	var variants []mutator
	correct := func(_ *isr.State, f *isr.Replica) int64 { return f.LastFetchLeaderLEO }
	for _, minOffset := range append(thresholds(), correct) {
		for _, secondBranchTime := range []fetchTime{thisFetchTime, previousFetchTime, midwayFetchTime} {
			for _, firstBranchTime := range []fetchTime{thisFetchTime, previousFetchTime} {
				rule := func(s *isr.State, follower int, t, offset int64) int64 {
					f := &s.Replicas[follower]
					switch {
					case offset >= s.LeaderLEO():
						return max(f.LastCaughtUpTime, firstBranchTime(f, t))
					case offset >= minOffset(s, f):
						return max(f.LastCaughtUpTime, secondBranchTime(f, t))
					default:
						return f.LastCaughtUpTime
					}
				}
				variants = append(variants, func(r *isr.Rules) { r.CaughtUp = rule })
			}
		}
	}
	return variants
}

// conditionalCaughtUpRules returns decoys that apply the caught-up rule only if a condition holds.
// Otherwise they keep lastCaughtUpTime or reset it to 0.
func conditionalCaughtUpRules() []mutator {
	var variants []mutator
	for _, holds := range fetchConditions() {
		for _, reset := range []bool{false, true} {
			variants = append(variants, func(r *isr.Rules) {
				caughtUp := r.CaughtUp
				r.CaughtUp = func(s *isr.State, follower int, t, offset int64) int64 {
					switch {
					case holds(s, follower, t, offset):
						return caughtUp(s, follower, t, offset)
					case reset:
						return 0
					default:
						return s.Replicas[follower].LastCaughtUpTime
					}
				}
			})
		}
	}
	return variants
}

// wrongLastFetchLEOs returns decoys that store another offset than the leader's LEO in lastFetchLeaderLEO.
func wrongLastFetchLEOs() []mutator {
	return reference.VariantPer(thresholds(), func(r *isr.Rules, wrongOffset threshold) {
		r.Remember = func(s *isr.State, follower int, t, _ int64) {
			f := &s.Replicas[follower]
			f.LastFetchLeaderLEO, f.LastFetchTime = wrongOffset(s, f), t
		}
	})
}

// conditionalLastFetchUpdates returns decoys that store lastFetchLeaderLEO and lastFetchTime only if
// a condition holds.
func conditionalLastFetchUpdates() []mutator {
	return reference.VariantPer(fetchConditions(), func(r *isr.Rules, holds fetchCondition) {
		remember := r.Remember
		r.Remember = func(s *isr.State, follower int, t, offset int64) {
			if holds(s, follower, t, offset) {
				remember(s, follower, t, offset)
			}
		}
	})
}

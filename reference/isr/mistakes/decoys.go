package mistakes

import (
	"slices"

	frame "isrgrade/reference"
	reference "isrgrade/reference/isr"
	"isrgrade/reference/isr/internal/edits"
)

// A decoy is a wrong rule without a name. The diagnosis needs decoys to distinguish a catalogued
// mistake from a rule that only resembles it. Package edits provides decoys that are small changes
// to the correct rules and have descriptions. The decoys in the files decoys*.go add a condition or
// a measure that the correct rules do not have, and are never shown to students.

type (
	edit   = func(*reference.Rules)
	leader = reference.State
	peer   = reference.Replica
)

// described returns the decoys that have a description.
func described() []frame.Mistake[reference.Rules] {
	var all []frame.Mistake[reference.Rules]
	for _, group := range edits.Groups() {
		entry := decoy(group.Field, group.Wraps, group.Variants)
		entry.Describe = group.Describe
		all = append(all, entry)
	}
	return all
}

func decoy(replaces string, bends bool, variants []edit) frame.Mistake[reference.Rules] {
	return frame.Mistake[reference.Rules]{
		Words: frame.Metadata{Topic: string(topicOf[replaces]), Replaces: replaces, Bends: bends, Nameless: true, Unlisted: true},
		Apply: variants[0], Variants: variants[1:],
	}
}

// decoys returns up to two entries per rule: one whose variants replace the rule, and one
// whose variants add a condition to it.
func decoys() []frame.Mistake[reference.Rules] {
	return []frame.Mistake[reference.Rules]{
		decoy("CaughtUp", false, otherCredits()),
		decoy("CaughtUp", true, creditConditions()),
		decoy("Remember", false, otherMemories()),
		decoy("Remember", true, memoryConditions()),
		decoy("Leaves", false, slices.Concat(otherLimits(), otherMeasures(), otherClocks(), furtherLeavers(), []edit{silentSinceLastCheck})),
		decoy("Leaves", true, slices.Concat(leaveConditions(), leaveHistories(), earlierClocks())),
		decoy("Joins", false, slices.Concat(otherJoins(), furtherJoiners())),
		decoy("Joins", true, slices.Concat(joinConditions(), joinHistories(), joinPauses())),
		decoy("HighWatermark", false, append(otherWatermarks(), heldByMinISR()...)),
		decoy("HighWatermark", true, append(watermarkConditions(), oneBehind, wholeBatches)),
		decoy("Advance", false, otherAdvances()),
		decoy("ReportedHW", false, otherReports()),
		decoy("FollowerLEO", false, otherOffsets()),
		decoy("FollowerLEO", true, slices.Concat(offsetConditions(), ignoredFetches())),
		decoy("AcceptsWrites", false, otherAcceptances()),
		decoy("JudgedISR", false, earlierSizes()),
		decoy("Grow", false, otherGrowths()),
	}
}

// topicOf maps a field of the rules to the topic of its decoys. It omits the field Steps, because a
// different order of steps can resemble a mistake of any topic.
var topicOf = map[string]Topic{
	"CaughtUp": CaughtUpRule, "Remember": CaughtUpRule,
	"Leaves": ShrinkRule, "Joins": JoinRule, "Admit": JoinRule,
	"HighWatermark": HighWatermarkRule, "Advance": HighWatermarkRule, "ReportedHW": HighWatermarkRule,
	"FollowerLEO": LogAndOffsets, "Grow": LogAndOffsets,
	"AcceptsWrites": StartAndMinISR, "JudgedISR": StartAndMinISR, "Start": StartAndMinISR,
}

// threshold computes an offset that a follower's offset can be compared with.
type threshold func(s *leader, f *peer) int64

// thresholds returns thresholds that the correct rules do not use.
func thresholds() []threshold {
	return []threshold{
		func(s *leader, f *peer) int64 { return smallest(s, f, false) },
		func(s *leader, f *peer) int64 { return largest(s, f, false) },
		func(s *leader, f *peer) int64 { return smallest(s, f, true) },
		func(s *leader, f *peer) int64 { return largest(s, f, true) },
		func(s *leader, _ *peer) int64 { return s.LeaderLEO() / 2 },
		func(s *leader, _ *peer) int64 { return s.LeaderLEO() - s.LeaderLEO()/10 },
		func(s *leader, _ *peer) int64 { return s.HW + (s.LeaderLEO()-s.HW+1)/2 },
		func(s *leader, _ *peer) int64 { return s.LeaderLEO() - 10 },
		func(s *leader, _ *peer) int64 { return s.LeaderLEO() - 2 },
		func(s *leader, _ *peer) int64 { return s.LeaderLEO() - 1 },
		func(s *leader, _ *peer) int64 { return s.HW - 2 },
		func(s *leader, _ *peer) int64 { return s.HW + 1 },
		func(_ *leader, f *peer) int64 { return f.LEO + 1 },
		func(_ *leader, f *peer) int64 { return f.LastFetchLeaderLEO - 2 },
	}
}

// smallest returns the smallest LEO among the followers, or the leader's LEO if no follower counts.
// It skips the follower that the parameter but points to. If members is set, it also skips
// followers outside the ISR.
func smallest(s *leader, but *peer, members bool) int64 {
	least := s.LeaderLEO()
	for i := reference.Leader + 1; i < len(s.Replicas); i++ {
		if r := &s.Replicas[i]; r != but && (r.InISR || !members) {
			least = min(least, r.LEO)
		}
	}
	return least
}

func largest(s *leader, but *peer, members bool) int64 {
	most, any := int64(0), false
	for i := reference.Leader + 1; i < len(s.Replicas); i++ {
		if r := &s.Replicas[i]; r != but && (r.InISR || !members) {
			most, any = max(most, r.LEO), true
		}
	}
	if !any {
		return s.LeaderLEO()
	}
	return most
}

// moments compute the times that a fetch at time t may store in lastCaughtUpTime: t itself, the
// time of the previous fetch, or the midpoint of the two.
var moments = []func(f *peer, t int64) int64{
	func(_ *peer, t int64) int64 { return t },
	func(f *peer, _ int64) int64 { return f.LastFetchTime },
	func(f *peer, t int64) int64 { return f.LastFetchTime + (t-f.LastFetchTime)/2 },
}

// otherCredits returns variants of the caught-up rule. They vary the offset that its second branch
// compares with, and the time that each branch stores in lastCaughtUpTime.
func otherCredits() []edit {
	var variants []edit
	previous := func(_ *leader, f *peer) int64 { return f.LastFetchLeaderLEO }
	for _, from := range append(thresholds(), previous) {
		for _, moment := range moments {
			for _, atEnd := range moments[:2] {
				variants = append(variants, func(r *reference.Rules) {
					r.CaughtUp = func(s *leader, follower int, t, offset int64) int64 {
						f := &s.Replicas[follower]
						switch {
						case offset >= s.LeaderLEO():
							return max(f.LastCaughtUpTime, atEnd(f, t))
						case offset >= from(s, f):
							return max(f.LastCaughtUpTime, moment(f, t))
						default:
							return f.LastCaughtUpTime
						}
					}
				})
			}
		}
	}
	return variants
}

// creditConditions returns decoys that apply the caught-up rule only if a condition holds.
// Otherwise they keep lastCaughtUpTime or reset it to 0.
func creditConditions() []edit {
	var variants []edit
	for _, holds := range fetchConditions() {
		for _, lost := range []bool{false, true} {
			variants = append(variants, func(r *reference.Rules) {
				caughtUp := r.CaughtUp
				r.CaughtUp = func(s *leader, follower int, t, offset int64) int64 {
					switch {
					case holds(s, follower, t, offset):
						return caughtUp(s, follower, t, offset)
					case lost:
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

// otherMemories returns decoys that store a different offset as lastFetchLeaderLEO.
func otherMemories() []edit {
	var variants []edit
	for _, what := range thresholds() {
		variants = append(variants, func(r *reference.Rules) {
			r.Remember = func(s *leader, follower int, t, _ int64) {
				f := &s.Replicas[follower]
				f.LastFetchLeaderLEO, f.LastFetchTime = what(s, f), t
			}
		})
	}
	return variants
}

// memoryConditions returns decoys that store lastFetchLeaderLEO and lastFetchTime only if a
// condition holds.
func memoryConditions() []edit {
	var variants []edit
	for _, holds := range fetchConditions() {
		variants = append(variants, func(r *reference.Rules) {
			remember := r.Remember
			r.Remember = func(s *leader, follower int, t, offset int64) {
				if holds(s, follower, t, offset) {
					remember(s, follower, t, offset)
				}
			}
		})
	}
	return variants
}

// members returns the sorted LEOs of the replicas for which counts returns true.
func members(s *leader, counts func(i int, r *peer) bool) []int64 {
	all := make([]int64, 0, len(s.Replicas))
	for i := range s.Replicas {
		if counts(i, &s.Replicas[i]) {
			all = append(all, s.Replicas[i].LEO)
		}
	}
	slices.Sort(all)
	return all
}

package mistakes

import (
	"slices"

	frame "isrgrade/reference"
	reference "isrgrade/reference/isr"
	"isrgrade/reference/isr/internal/edits"
)

// A decoy is a wrong rule without a name. The diagnosis needs decoys to tell a mistake of the
// catalogue from a rule that only resembles it. Small changes of the lesson come from package
// edits, with words. Those in these files add a condition or a measure that the lesson does not
// have; no program is told that it has one.

type (
	edit   = func(*reference.Rules)
	leader = reference.State
	peer   = reference.Replica
)

// described returns the decoys that can be put into words.
func described() []frame.Mistake[reference.Rules] {
	var all []frame.Mistake[reference.Rules]
	for _, group := range edits.Groups() {
		entry := decoy(group.Field, group.Wraps, group.Ways)
		entry.Describe = group.Describe
		all = append(all, entry)
	}
	return all
}

func decoy(replaces string, bends bool, ways []edit) frame.Mistake[reference.Rules] {
	return frame.Mistake[reference.Rules]{
		Words: frame.Words{Topic: string(topicOf[replaces]), Replaces: replaces, Bends: bends, Nameless: true, Unlisted: true},
		Apply: ways[0], Variants: ways[1:],
	}
}

// unlisted gives, for each rule, an entry whose ways are the other rules that could
// stand in its place, and one with the conditions that could be added to it.
func unlisted() []frame.Mistake[reference.Rules] {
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

// topicOf has none for the steps: another order can resemble a mistake of any topic.
var topicOf = map[string]Topic{
	"CaughtUp": CaughtUpRule, "Remember": CaughtUpRule,
	"Leaves": ShrinkRule, "Joins": JoinRule, "Admit": JoinRule,
	"HighWatermark": HighWatermarkRule, "Advance": HighWatermarkRule, "ReportedHW": HighWatermarkRule,
	"FollowerLEO": LogAndOffsets, "Grow": LogAndOffsets,
	"AcceptsWrites": StartAndMinISR, "JudgedISR": StartAndMinISR, "Start": StartAndMinISR,
}

// place is an offset that another one can be compared with.
type place func(s *leader, f *peer) int64

// places returns offsets that the lesson does not name.
func places() []place {
	return []place{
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

// smallest gives the smallest LEO of the other followers, members alone if so wanted;
// the leader's when there is none.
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

// moments are the times that a fetch can be credited with.
var moments = []func(f *peer, t int64) int64{
	func(_ *peer, t int64) int64 { return t },
	func(f *peer, _ int64) int64 { return f.LastFetchTime },
	func(f *peer, t int64) int64 { return f.LastFetchTime + (t-f.LastFetchTime)/2 },
}

// otherCredits: the second branch with each place and moment, and the first branch with
// the previous fetch's.
func otherCredits() []edit {
	var ways []edit
	previous := func(_ *leader, f *peer) int64 { return f.LastFetchLeaderLEO }
	for _, from := range append(places(), previous) {
		for _, moment := range moments {
			for _, atEnd := range moments[:2] {
				ways = append(ways, func(r *reference.Rules) {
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
	return ways
}

// creditConditions: no credit without them; and a credit that is lost.
func creditConditions() []edit {
	var ways []edit
	for _, holds := range fetchConditions() {
		for _, lost := range []bool{false, true} {
			ways = append(ways, func(r *reference.Rules) {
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
	return ways
}

// otherMemories: another offset is remembered of a fetch.
func otherMemories() []edit {
	var ways []edit
	for _, what := range places() {
		ways = append(ways, func(r *reference.Rules) {
			r.Remember = func(s *leader, follower int, t, _ int64) {
				f := &s.Replicas[follower]
				f.LastFetchLeaderLEO, f.LastFetchTime = what(s, f), t
			}
		})
	}
	return ways
}

// memoryConditions: only some fetches are remembered.
func memoryConditions() []edit {
	var ways []edit
	for _, holds := range fetchConditions() {
		ways = append(ways, func(r *reference.Rules) {
			remember := r.Remember
			r.Remember = func(s *leader, follower int, t, offset int64) {
				if holds(s, follower, t, offset) {
					remember(s, follower, t, offset)
				}
			}
		})
	}
	return ways
}

// members lists the LEOs of replicas, the smallest first; those that the filter wants.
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

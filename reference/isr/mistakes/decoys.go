package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/internal/edits"
)

// A decoy is a wrong rule without a name. The diagnosis needs decoys to distinguish a catalogued
// mistake from a rule that only resembles it. Package edits provides decoys that are small changes
// to the correct rules and have descriptions. The decoys in the files decoys_*.go add a condition or
// a measure that the correct rules do not have, and are never shown to students.

// mutator changes a set of rules in place.
type mutator = func(*isr.Rules)

// catalogueEntry is a mistake in the generic form that [reference.NewModel] takes.
type catalogueEntry = reference.Mistake[isr.Rules]

// editDecoys returns the decoys that package edits generates. Each has a description, which a report can print to say
// what a program does.
func editDecoys() []catalogueEntry {
	var entries []catalogueEntry
	for _, group := range edits.Groups() {
		entry := reference.Decoy(group.Field, group.Variants...)
		entry.Wraps, entry.Describe = group.Wraps, group.Describe
		entries = append(entries, entry)
	}
	return entries
}

// decoys returns the decoys that have no description, and that reports therefore never mention. A field of isr.Rules
// has up to two entries: one whose variants replace the rule, and one whose variants wrap it.
func decoys() []catalogueEntry {
	return []catalogueEntry{
		reference.Decoy("CaughtUp", wrongCaughtUpRules()...),
		reference.WrappingDecoy("CaughtUp", conditionalCaughtUpRules()...),
		reference.Decoy("Remember", wrongLastFetchLEOs()...),
		reference.WrappingDecoy("Remember", conditionalLastFetchUpdates()...),
		reference.Decoy("Leaves",
			slices.Concat(wrongLagLimits(), mixedLagMeasures(), wrongLagClocks(), extraRemovals(),
				[]mutator{removeIfSilent})...),
		reference.WrappingDecoy("Leaves",
			slices.Concat(conditionalRemovals(), delayedRemovals(), staleCheckTimes())...),
		reference.Decoy("Joins", slices.Concat(wrongJoinThresholds(), extraJoins())...),
		reference.WrappingDecoy("Joins",
			slices.Concat(conditionalJoins(), joinsAfterSeveralFetches(), joinsAfterCooldown())...),
		reference.Decoy("HighWatermark", slices.Concat(wrongHWStatistics(), hwAtMinISRCopies())...),
		reference.WrappingDecoy("HighWatermark", append(conditionalHWs(), hwOneUpdateLate, hwAtBatchEnd)...),
		reference.Decoy("Advance", wrongAdvances()...),
		reference.Decoy("ReportedHW", wrongReportedHWs()...),
		reference.Decoy("FollowerLEO", wrongFollowerLEOs()...),
		reference.WrappingDecoy("FollowerLEO", slices.Concat(conditionalFollowerLEOs(), ignoredFetches())...),
		reference.Decoy("AcceptsWrites", wrongWriteTests()...),
		reference.Decoy("JudgedISR", staleISRSizes()...),
		reference.Decoy("Grow", wrongLogGrowths()...),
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

// threshold computes an offset that a decoy uses in place of the correct one, for example as the offset that follower f
// must reach to join the ISR.
type threshold func(s *isr.State, f *isr.Replica) int64

// thresholds returns thresholds that the correct rules do not use: the LEOs of other followers,
// fractions of the log, and offsets near the correct ones. The constants are arbitrary.
func thresholds() []threshold {
	return []threshold{
		func(s *isr.State, f *isr.Replica) int64 { return minOtherLEO(s, f, allFollowers) },
		func(s *isr.State, f *isr.Replica) int64 { return maxOtherLEO(s, f, allFollowers) },
		func(s *isr.State, f *isr.Replica) int64 { return minOtherLEO(s, f, isrFollowers) },
		func(s *isr.State, f *isr.Replica) int64 { return maxOtherLEO(s, f, isrFollowers) },
		func(s *isr.State, _ *isr.Replica) int64 { return s.LeaderLEO() / 2 },
		func(s *isr.State, _ *isr.Replica) int64 { return s.LeaderLEO() - s.LeaderLEO()/10 },
		func(s *isr.State, _ *isr.Replica) int64 { return s.HW + (s.LeaderLEO()-s.HW+1)/2 },
		func(s *isr.State, _ *isr.Replica) int64 { return s.LeaderLEO() - 10 },
		func(s *isr.State, _ *isr.Replica) int64 { return s.LeaderLEO() - 2 },
		func(s *isr.State, _ *isr.Replica) int64 { return s.LeaderLEO() - 1 },
		func(s *isr.State, _ *isr.Replica) int64 { return s.HW - 2 },
		func(s *isr.State, _ *isr.Replica) int64 { return s.HW + 1 },
		func(_ *isr.State, f *isr.Replica) int64 { return f.LEO + 1 },
		func(_ *isr.State, f *isr.Replica) int64 { return f.LastFetchLeaderLEO - 2 },
	}
}

// followerSet selects all followers, or only those in the ISR.
type followerSet uint8

const (
	allFollowers followerSet = iota
	isrFollowers
)

func (set followerSet) contains(f *isr.Replica) bool { return set == allFollowers || f.InISR }

// minOtherLEO returns the smallest of the leader's LEO and those of the followers in set. It skips
// the follower except, which may be nil.
func minOtherLEO(s *isr.State, except *isr.Replica, set followerSet) int64 {
	smallest := s.LeaderLEO()
	for i := isr.Leader + 1; i < len(s.Replicas); i++ {
		if f := &s.Replicas[i]; f != except && set.contains(f) {
			smallest = min(smallest, f.LEO)
		}
	}
	return smallest
}

// maxOtherLEO returns the largest LEO among the followers in set, or the leader's LEO if there are
// none. It skips the follower except, which may be nil.
func maxOtherLEO(s *isr.State, except *isr.Replica, set followerSet) int64 {
	largest, found := int64(0), false
	for i := isr.Leader + 1; i < len(s.Replicas); i++ {
		if f := &s.Replicas[i]; f != except && set.contains(f) {
			largest, found = max(largest, f.LEO), true
		}
	}
	if !found {
		return s.LeaderLEO()
	}
	return largest
}

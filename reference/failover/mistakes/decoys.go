package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/failover"
)

// This file defines the decoys (see [reference.Metadata.IsDecoy]): rules that no student is known to write, such as
// one with a different bound or a different order of steps.

// A mutation changes the correct rules into wrong ones.
type mutation = func(*rules)

func decoys() []Mistake {
	return slices.Concat([]Mistake{
		reference.Decoy("AcceptsWrites", minSizeVariants(func(r *rules) *sizeRule { return &r.AcceptsWrites })...),
		reference.Decoy("MovesHW", minSizeVariants(func(r *rules) *sizeRule { return &r.MovesHW })...),
		reference.Decoy("Counts", hwMemberVariants()...),
		reference.Decoy("CopiedEpoch", func(r *rules) {
			r.CopiedEpoch = func(_ failover.Entry, current int) int32 { return int32(max(0, current-1)) }
		}),
		reference.Decoy("KnownAfterFetch", knownLEOVariants()...),
		reference.Decoy("FollowerHW", followerHWVariants()...),
		reference.Decoy("HWOnStart", func(r *rules) { r.HWOnStart = func(hw int) int { return max(0, hw-1) } }),
		reference.Decoy("LeavesISR", leavingVariants()...),
		reference.Decoy("LeavesOnRestart",
			func(r *rules) { r.LeavesOnRestart = func(*failover.Config) bool { return true } },
			// c.ELR is true if eligible leader replicas are enabled, so this variant is the opposite of the correct
			// rule.
			func(r *rules) { r.LeavesOnRestart = func(c *failover.Config) bool { return !c.ELR } }),
		reference.Decoy("Joins", joinVariants()...),
	}, electionDecoys(), truncationDecoys(), []Mistake{
		reference.Decoy("Steps", stepVariants()...),
	})
}

// A sizeRule reports whether the ISR is large enough. It is the type of the rules AcceptsWrites and MovesHW.
type sizeRule = func(c *failover.Config, isrSize int) bool

// minSizeVariants returns wrong rules that compare the size of the ISR with some other minimum than MIN_ISR. The
// function field returns a pointer to the rule that they replace.
func minSizeVariants(field func(*rules) *sizeRule) []mutation {
	type rule = func(c *failover.Config) int
	return reference.VariantPer([]rule{
		func(c *failover.Config) int { return c.MinISR - 1 },
		func(c *failover.Config) int { return c.MinISR + 1 },
		func(c *failover.Config) int { return min(c.MinISR+1, len(c.Replicas)) },
		func(c *failover.Config) int { return len(c.Replicas) },
		func(c *failover.Config) int { return len(c.Replicas) - 1 },
		func(c *failover.Config) int { return len(c.Replicas)/2 + 1 },
		func(c *failover.Config) int { return max(c.MinISR, len(c.Replicas)/2+1) },
		func(*failover.Config) int { return 2 },
	}, func(r *rules, bound rule) {
		*field(r) = func(c *failover.Config, isrSize int) bool { return isrSize >= bound(c) }
	})
}

// hwMemberVariants returns wrong rules for which followers limit the high watermark. In them, b.Known is follower b's
// log end offset as the leader knows it.
func hwMemberVariants() []mutation {
	type rule = func(b *failover.Broker) bool
	return reference.VariantPer([]rule{
		func(b *failover.Broker) bool { return b.Up },
		func(b *failover.Broker) bool { return b.Up || b.InISR },
		func(b *failover.Broker) bool { return b.InISR && b.Known != failover.Unknown },
		func(b *failover.Broker) bool { return b.InISR && b.Known > 0 },
		func(*failover.Broker) bool { return false },
	}, func(r *rules, counts rule) { r.Counts = counts })
}

// knownLEOVariants returns wrong rules for the follower's LEO that the leader records at a fetch.
func knownLEOVariants() []mutation {
	type rule = func(offset, leaderLEO int) int
	return reference.VariantPer([]rule{
		func(offset, leaderLEO int) int { return min(offset+1, leaderLEO) },
		func(offset, leaderLEO int) int { return min(offset+2, leaderLEO) },
		func(offset, _ int) int { return max(0, offset-1) },
		func(offset, leaderLEO int) int { return (offset + leaderLEO) / 2 },
		func(offset, leaderLEO int) int { return min(offset, max(0, leaderLEO-1)) },
	}, func(r *rules, known rule) { r.KnownAfterFetch = known })
}

func followerHWVariants() []mutation {
	type rule = func(hw, replyHW, leo int) int
	return reference.VariantPer([]rule{
		func(_, replyHW, leo int) int { return min(replyHW, max(0, leo-1)) },
		func(_, replyHW, leo int) int { return max(0, min(replyHW, leo)-1) },
		func(hw, replyHW, leo int) int { return min(replyHW, leo, hw+1) },
		func(hw, replyHW, leo int) int { return max(hw-1, min(replyHW, leo)) },
		func(hw, _, _ int) int { return hw },
		func(_, replyHW, leo int) int { return (replyHW + leo) / 2 },
		func(int, int, int) int { return 0 },
	}, func(r *rules, hw rule) { r.FollowerHW = hw })
}

// leavingVariants returns wrong rules for whether a broker that goes down leaves the ISR.
func leavingVariants() []mutation {
	type rule = func(c *failover.Config, s *failover.State) bool
	return reference.VariantPer([]rule{
		func(c *failover.Config, s *failover.State) bool { return s.ISRSize() > c.MinISR },
		func(c *failover.Config, s *failover.State) bool { return c.ELR || s.ISRSize() > c.MinISR },
		func(_ *failover.Config, s *failover.State) bool { return s.ISRSize() > 1 },
		func(_ *failover.Config, s *failover.State) bool { return s.ISRSize() > 2 },
		func(c *failover.Config, s *failover.State) bool { return 2*(s.ISRSize()-1) > len(c.Replicas) },
	}, func(r *rules, leaves rule) { r.LeavesISR = leaves })
}

// joinVariants returns wrong rules for when a follower joins the ISR. They differ in the offset that the follower must
// reach, and in whether the follower must also reach s.Start, the offset at which the leader's epoch began.
func joinVariants() []mutation {
	var variants []mutation
	for _, required := range []func(s *failover.State) int{
		func(s *failover.State) int { return s.Brokers[s.Leader].HW + 1 },
		func(s *failover.State) int { return s.Brokers[s.Leader].HW - 1 },
		func(s *failover.State) int { return s.Brokers[s.Leader].LEO() - 1 },
		func(s *failover.State) int { return s.Brokers[s.Leader].LEO() / 2 },
		func(*failover.State) int { return 1 },
		func(*failover.State) int { return 0 },
	} {
		for _, needsEpochStart := range []bool{true, false} {
			variants = append(variants, func(r *rules) {
				r.Joins = func(s *failover.State, offset int) bool {
					return offset >= required(s) && (!needsEpochStart || offset >= s.Start)
				}
			})
		}
	}
	return append(variants, func(r *rules) { r.Joins = func(*failover.State, int) bool { return false } })
}

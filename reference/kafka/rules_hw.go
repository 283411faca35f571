package kafka

// This file implements the correct rules for min.insync.replicas and the high watermark (HW). Each comment cites, in
// parentheses, the Kafka source file and method that the rule models.

// effectiveMinISR implements Rules.MinISR. The effective min.insync.replicas is at most the number of
// replicas (Partition.scala, effectiveMinIsr).
func effectiveMinISR(c *Config, s *State) int64 { return min(c.MinISR, s.Replicas.Size()) }

// committedISRSize implements Rules.InSync. A joining follower counts toward min.insync.replicas only
// once the controller has accepted it (Partition.scala, isUnderMinIsr and inSyncReplicaIds:
// partitionState.isr).
func committedISRSize(s *State) int64 { return s.ISR.Size() }

// belowMinISR implements Rules.HWStands. The HW does not move while the ISR is smaller than
// min.insync.replicas (Partition.scala, maybeIncrementLeaderHW: isUnderMinIsr).
func belowMinISR(r *Rules, c *Config, s *State) bool { return r.InSync(s) < r.MinISR(c, s) }

// maximalISR implements Rules.MaximalISR. The controller may accept or refuse a proposed change of the
// ISR, and the HW must be right in both cases. So the HW waits both for a follower that is joining and
// for one that is leaving. Kafka calls this set the maximal ISR (PendingExpandIsr.java and
// PendingShrinkIsr.java, maximalIsr).
func maximalISR(s *State) Set {
	if s.Pending.Kind == Expand {
		return s.ISR | s.Pending.Brokers
	}
	return s.ISR
}

// isCaughtUpAndEligible implements Rules.WaitsFor. The HW also waits for a follower outside the ISR that
// is caught up and allowed to join. Otherwise that follower might never reach the HW, which it must do
// to join (Partition.scala, maybeIncrementLeaderHW: shouldWaitForReplicaToJoinIsr).
func isCaughtUpAndEligible(r *Rules, c *Config, s *State, follower int, t int64) bool {
	return r.IsCaughtUp(c, s, follower, t) && r.Eligible(s, follower)
}

// hwLimit returns the offset to which the HW could rise. That is the smallest log end offset (LEO) among the leader,
// the replicas that Rules.MaximalISR returns, and the other followers for which Rules.WaitsFor is true. An unknown LEO
// is less than any other, so it keeps the HW from rising (Partition.scala, maybeIncrementLeaderHW).
func (r *Rules) hwLimit(c *Config, s *State, t int64) int64 {
	smallest, maximal := s.LEO, r.MaximalISR(s)
	for follower := range s.Replicas.followers() {
		if leo := s.Followers[follower].LEO; leo < smallest && (maximal.Has(follower) || r.WaitsFor(r, c, s, follower, t)) {
			smallest = leo
		}
	}
	return smallest
}

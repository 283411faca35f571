package kafka

// The rules of min.insync.replicas and of the high watermark.

// See Partition.scala, effectiveMinIsr.
func cappedByReplicas(c *Config, s *State) int64 { return min(c.MinISR, s.Replicas.Size()) }

// A joining follower counts only once the controller has accepted it (Partition.scala,
// isUnderMinIsr and inSyncReplicaIds: partitionState.isr).
func committedISR(s *State) int64 { return s.ISR.Size() }

// See Partition.scala, maybeIncrementLeaderHW: isUnderMinIsr.
func belowMinISR(r *Rules, c *Config, s *State) bool { return r.InSync(s) < r.MinISR(c, s) }

// An unconfirmed change must not advance the HW, so both joining and leaving followers
// count (PendingExpandIsr.java and PendingShrinkIsr.java, maximalIsr).
func committedAndNewcomer(s *State) Set {
	if s.Pending.Kind == Expand {
		return s.ISR | s.Pending.Brokers
	}
	return s.ISR
}

// The HW waits for a follower that is about to join, which might otherwise never reach
// it (Partition.scala, maybeIncrementLeaderHW: shouldWaitForReplicaToJoinIsr).
func caughtUpAndEligible(r *Rules, c *Config, s *State, follower int, t int64) bool {
	return r.IsCaughtUp(c, s, follower, t) && r.Eligible(s, follower)
}

// candidate returns the smallest LEO among the leader, the maximal ISR and the other
// followers that the HW waits for. An unknown LEO is less than any other
// (Partition.scala, maybeIncrementLeaderHW).
func (r *Rules) candidate(c *Config, s *State, t int64) int64 {
	smallest, maximal := s.LEO, r.MaximalISR(s)
	for follower := range s.Replicas.Without(SetOf(Leader)).Each() {
		if leo := s.Followers[follower].LEO; leo < smallest && (maximal.Has(follower) || r.WaitsFor(r, c, s, follower, t)) {
			smallest = leo
		}
	}
	return smallest
}

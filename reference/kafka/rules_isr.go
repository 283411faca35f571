package kafka

// This file implements the correct rules for joining and leaving the ISR, and for the controller's
// answers. The comments cite the Kafka source file and method that each rule models.

// Only one change of the ISR can be pending (waiting for the controller) at a time (Partition.scala,
// needsExpandIsr and getOutOfSyncReplicas: isInflight).
func nothingPending(s *State) bool { return s.Pending.Kind == NoChange }

// To join, a follower needs every record below the high watermark (HW). It also needs every record from
// before this leader epoch, because an earlier leader may have committed those (Partition.scala,
// isFollowerInSync).
func atHWAndEpochStart(_ *Config, s *State, follower int, _ int64) bool {
	leo := s.Followers[follower].LEO
	return leo >= s.HW && leo >= s.Start
}

// To join, a follower must be alive and must have fetched with the broker epoch in the
// metadata (Partition.scala, isReplicaIsrEligible and isBrokerEpochIsrEligible).
func aliveWithTheSameEpoch(s *State, follower int) bool {
	known, fetched := s.Metadata[follower], s.Followers[follower].BrokerEpoch
	return fetched != Unknown && known.Health == Alive && fetched == known.Epoch
}

// A follower is caught up if it has all of the leader's records, or if it was last caught up at most
// LAG_MAX ago (ReplicaState.java, isCaughtUp).
func leaderLEOOrWithinLagMax(c *Config, s *State, follower int, t int64) bool {
	f := &s.Followers[follower]
	return f.LEO == s.LEO || t-f.LastCaughtUpTime <= c.LagMax
}

// A single request removes all members that are not caught up (Partition.scala, maybeShrinkIsr).
func allOfThem(_ *Config, late Set) Set { return late }

// requestOfACancelledChange reports whether a request to the controller is still unanswered although a
// LEADER command has cancelled its change. Until the answer arrives, new changes are dropped without
// being sent (DefaultAlterPartitionManager.java, submit: OperationNotAttemptedException).
func requestOfACancelledChange(s *State) bool { return s.Request.Open && !s.Request.Current }

// A proposal leaves the committed ISR unchanged (Partition.scala, prepareIsrExpand and
// prepareIsrShrink).
func pendingOnly(s *State, change Change) { s.Pending = change }

// An answer to a cancelled change is ignored (Partition.scala, submitAlterPartition).
func changeNoLongerPending(s *State, _ Answer) bool { return !s.Request.Current }

// The kind of error decides whether the change is undone, requested again or left pending
// (Partition.scala, handleAlterPartitionError).
func byKindOfError(answer Answer) Outcome {
	switch answer {
	case OK:
		return Commit
	case IneligibleReplica, OperationNotAttempted:
		return Undo
	case UnknownServerError:
		return Retry
	default:
		return Stay
	}
}

// The controller increments the version with each change
// (ReplicationControlManager.java, alterPartition; Partition.scala,
// handleAlterPartitionUpdate).
func oneMore(version int64) int64 { return version + 1 }

// The HW is recomputed when the controller accepts, but not when it refuses
// (Partition.scala, handleAlterPartitionUpdate: maybeIncrementLeaderHW).
func commitOnly(outcome Outcome) bool { return outcome == Commit }

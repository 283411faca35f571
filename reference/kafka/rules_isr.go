package kafka

// This file implements the correct rules for joining and leaving the ISR, and for the controller's
// answers. The comments cite the Kafka source file and method that each rule models.

// nothingPending implements Rules.Expands and Rules.Shrinks. Only one change of the ISR can be pending
// (waiting for the controller) at a time (Partition.scala, needsExpandIsr and getOutOfSyncReplicas:
// isInflight).
func nothingPending(s *State) bool { return s.Pending.Kind == NoChange }

// reachedHWAndEpochStart implements Rules.Reached. To join, a follower needs every record below the high
// watermark (HW). It also needs every record from before this leader epoch, because an earlier leader
// may have committed those (Partition.scala, isFollowerInSync).
func reachedHWAndEpochStart(_ *Config, s *State, follower int, _ int64) bool {
	leo := s.Followers[follower].LEO
	return leo >= s.HW && leo >= s.Start // s.Start is the offset at which the current leader epoch began
}

// isEligible implements Rules.Eligible. To join, a follower must be alive and must have fetched with the
// broker epoch in the metadata (Partition.scala, isReplicaIsrEligible and isBrokerEpochIsrEligible).
func isEligible(s *State, follower int) bool {
	metadata, fetchEpoch := s.Metadata[follower], s.Followers[follower].BrokerEpoch
	return fetchEpoch != Unknown && metadata.Health == Alive && fetchEpoch == metadata.Epoch
}

// isCaughtUp implements Rules.IsCaughtUp. A follower is caught up if it has all of the leader's records,
// or if it was last caught up at most LAG_MAX ago (ReplicaState.java, isCaughtUp).
func isCaughtUp(c *Config, s *State, follower int, t int64) bool {
	f := &s.Followers[follower]
	return f.LEO == s.LEO || t-f.LastCaughtUpTime <= c.LagMax
}

// allLateMembers implements Rules.Leaving. late holds the ISR members that are not caught up, and the leader asks the
// controller to remove all of them in a single request (Partition.scala, maybeShrinkIsr).
func allLateMembers(_ *Config, late Set) Set { return late }

// hasCancelledRequest implements Rules.Blocked. It reports whether a request to the controller is still
// unanswered although a LEADER command has cancelled its change. Until the answer arrives, new changes
// are dropped without being sent (DefaultAlterPartitionManager.java, submit:
// OperationNotAttemptedException).
func hasCancelledRequest(s *State) bool { return s.Request.Open && !s.Request.Current }

// setPending implements Rules.Propose. It only records the proposed change; the ISR itself stays as it is until the
// controller accepts the change (Partition.scala, prepareIsrExpand and prepareIsrShrink).
func setPending(s *State, change Change) { s.Pending = change }

// isAnswerVoid implements Rules.Void. The controller's answer is ignored if a LEADER command has cancelled the
// requested change, which clears Request.Current (Partition.scala, submitAlterPartition).
func isAnswerVoid(s *State, _ Answer) bool { return !s.Request.Current }

// outcomeOf implements Rules.OutcomeOf. The answer OK commits the pending change of the ISR. After any other answer,
// the kind of error decides whether the change is undone, requested again or left pending (Partition.scala,
// handleAlterPartitionError).
func outcomeOf(answer Answer) Outcome {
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

// nextVersion implements Rules.VersionAfter. The controller increments the version with each change
// (ReplicationControlManager.java, alterPartition; Partition.scala, handleAlterPartitionUpdate).
func nextVersion(version int64) int64 { return version + 1 }

// isCommit implements Rules.RaisesAfter. The HW is recomputed when the controller accepts a change of the ISR, but not
// when it answers with an error (Partition.scala, handleAlterPartitionUpdate: maybeIncrementLeaderHW).
func isCommit(outcome Outcome) bool { return outcome == Commit }

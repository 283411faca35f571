package kafka

// This file implements the correct rules for the commands LEADER, BROKER and APPEND. Each comment cites, in
// parentheses, the Kafka source file and method that the rule models.

// isSameOrNewerVersion implements Rules.Applies. The version, which Kafka calls the partition epoch, counts the
// controller's changes to the partition. A LEADER command with an older version than the leader's is ignored, but one
// with an equal version is applied (Partition.scala, makeLeader: partitionEpoch).
func isSameOrNewerVersion(s *State, version int64) bool { return version >= s.Version }

// listedReplicas implements Rules.ReplicasAfter. The replicas are exactly those that the LEADER command lists, so the
// leader forgets any follower that the command omits (Partition.scala, updateAssignmentAndIsr: removedReplicas).
func listedReplicas(_ *State, listed Set) Set { return listed }

// alwaysCancels implements Rules.Cancels. The ISR in a LEADER command is already committed by the controller, so the
// command cancels any change of the ISR that the leader has proposed (Partition.scala, updateAssignmentAndIsr:
// CommittedPartitionState).
func alwaysCancels(*State, int64) bool { return true }

// isNewerEpoch implements Rules.Resets. The followers' state is reset only when a new leader epoch
// begins (Partition.scala, makeLeader: isNewLeaderEpoch).
func isNewerEpoch(s *State, epoch int64) bool { return epoch > s.Epoch }

// resetFollower implements Rules.Reset. At a new leader epoch, ISR members count as caught up now, and other followers
// as never caught up (time 0). A leader that is re-elected keeps the followers' log end offsets and broker epochs
// (Replica.java, resetReplicaState).
//
// The value given to LastFetchLeaderLEO does not affect any reply. That field only decides whether the next fetch
// raises LastCaughtUpTime to LastFetchTime, and after a reset LastFetchTime is never the later of the two.
func resetFollower(r *Rules, s *State, follower int, t int64) {
	f := &s.Followers[follower]
	caughtUp := int64(0)
	if s.ISR.Has(follower) {
		caughtUp = t
	}
	if s.Version == Unknown { // the first LEADER command
		*f = Follower{LEO: r.UnknownLEO, LastCaughtUpTime: caughtUp, BrokerEpoch: Unknown}
		return
	}
	f.LastCaughtUpTime, f.LastFetchTime, f.LastFetchLeaderLEO = caughtUp, caughtUp, s.LEO
}

// appendEpoch implements Rules.EpochsAfter. Before the new epoch is added to the list in State.Epochs, any epoch that
// began at or after the leader's log end offset is removed, because it has no records (LeaderEpochFileCache.java,
// assign: maybeTruncateNonMonotonicEntries).
func appendEpoch(s *State, epoch int64) []EpochStart {
	kept := s.Epochs
	for len(kept) > 0 && kept[len(kept)-1].Offset >= s.LEO {
		kept = kept[:len(kept)-1]
	}
	return append(kept, EpochStart{epoch, s.LEO})
}

// storeMetadata implements Rules.TakeMetadata. A BROKER command updates only the metadata. If the ISR
// must change as a result, the controller sends a LEADER command (KRaftMetadataCache.java, setImage).
func storeMetadata(s *State, broker int, metadata Broker) { s.Metadata[broker] = metadata }

// refusesAppend implements Rules.Refuses. While the ISR is smaller than min.insync.replicas, an append
// with acks=all is refused, but one with acks=1 is still written (Partition.scala,
// appendRecordsToLeader: NotEnoughReplicasException).
func refusesAppend(r *Rules, c *Config, s *State, acksAll bool) bool {
	return acksAll && r.InSync(s) < r.MinISR(c, s)
}

// canAcknowledge implements Rules.Answered. An append with acks=1 is answered at once. One with acks=all
// is answered when the high watermark passes its last record (DelayedProduce.java, tryComplete;
// Partition.scala, checkEnoughReplicasReachOffset).
func canAcknowledge(s *State, p Produced) bool { return !p.All || s.HW > p.Last }

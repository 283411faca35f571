package kafka

// This file implements the correct rules for the commands LEADER, BROKER and APPEND. The comments cite
// the Kafka source file and method that each rule models. The version, Kafka's partition epoch, counts the
// controller's changes to the partition.

// isSameOrNewerVersion implements Rules.Applies. A LEADER command with an older version is ignored, but
// one with an equal version is applied (Partition.scala, makeLeader: partitionEpoch).
func isSameOrNewerVersion(s *State, version int64) bool { return version >= s.Version }

// listedReplicas implements Rules.ReplicasAfter. Followers that are no longer listed are forgotten
// (Partition.scala, updateAssignmentAndIsr: removedReplicas).
func listedReplicas(_ *State, listed Set) Set { return listed }

// alwaysCancels implements Rules.Cancels. LEADER commits the ISR that it names, which cancels any
// pending change (Partition.scala, updateAssignmentAndIsr: CommittedPartitionState).
func alwaysCancels(*State, int64) bool { return true }

// isNewerEpoch implements Rules.Resets. The followers' state is reset only when a new leader epoch
// begins (Partition.scala, makeLeader: isNewLeaderEpoch).
func isNewerEpoch(s *State, epoch int64) bool { return epoch > s.Epoch }

// resetFollower implements Rules.Reset. At a new leader epoch, ISR members count as caught up now, and other
// followers as never caught up (time 0). A leader that is re-elected keeps the followers' LEOs and broker
// epochs (Replica.java, resetReplicaState). LastFetchLeaderLEO could have any value: it only lets the next
// fetch raise LastCaughtUpTime to LastFetchTime, and here the two are equal.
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

// appendEpoch implements Rules.EpochsAfter. Before the new epoch is added to the list, any epoch that
// began at or after the LEO is removed, because it has no records (LeaderEpochFileCache.java, assign:
// maybeTruncateNonMonotonicEntries).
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

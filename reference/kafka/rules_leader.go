package kafka

// This file implements the correct rules for the commands LEADER, BROKER and APPEND. The comments cite
// the Kafka source file and method that each rule models. LEO is the log end offset.

// A LEADER command with an older version is ignored, but one with an equal version is applied
// (Partition.scala, makeLeader: partitionEpoch).
func sameOrNewerVersion(s *State, version int64) bool { return version >= s.Version }

// Followers that are no longer listed are forgotten (Partition.scala,
// updateAssignmentAndIsr: removedReplicas).
func onlyThoseListed(_ *State, listed Set) Set { return listed }

// LEADER commits the ISR that it names, which cancels any pending change
// (Partition.scala, updateAssignmentAndIsr: CommittedPartitionState).
func always(*State, int64) bool { return true }

// The followers' state is reset only when a new leader epoch begins (Partition.scala, makeLeader:
// isNewLeaderEpoch).
func newerEpoch(s *State, epoch int64) bool { return epoch > s.Epoch }

// At a new leader epoch, ISR members count as caught up now, and other followers count as never caught
// up. A leader that is re-elected keeps the followers' LEOs and broker epochs (Replica.java,
// resetReplicaState). The value given to lastFetchLeaderLEO does not matter here: it only decides
// whether the next fetch raises lastCaughtUpTime to lastFetchTime, and lastFetchTime is not the later
// of the two.
func membersNowOutsidersNever(r *Rules, s *State, follower int, t int64) {
	f := &s.Followers[follower]
	now := int64(0)
	if s.ISR.Has(follower) {
		now = t
	}
	if s.Version == Unknown {
		*f = Follower{LEO: r.UnknownLEO, LastCaughtUpTime: now, BrokerEpoch: Unknown}
		return
	}
	f.LastCaughtUpTime, f.LastFetchTime, f.LastFetchLeaderLEO = now, now, s.LEO
}

// Before the new epoch is added to the list, any epoch that began at or after the LEO is removed,
// because it has no records (LeaderEpochFileCache.java, assign: maybeTruncateNonMonotonicEntries).
func withoutEmptyEpochs(s *State, epoch int64) []EpochStart {
	kept := s.Epochs
	for len(kept) > 0 && kept[len(kept)-1].Offset >= s.LEO {
		kept = kept[:len(kept)-1]
	}
	return append(kept, EpochStart{epoch, s.LEO})
}

// A BROKER command updates only the metadata. If the ISR must change as a result, the controller sends
// a LEADER command (KRaftMetadataCache.java, setImage).
func metadataOnly(s *State, broker int, metadata Broker) { s.Metadata[broker] = metadata }

// While the ISR is smaller than min.insync.replicas, an append with acks=all is refused, but one with
// acks=1 is still written (Partition.scala, appendRecordsToLeader: NotEnoughReplicasException).
func acksAllBelowMinISR(r *Rules, c *Config, s *State, all bool) bool {
	return all && r.InSync(s) < r.MinISR(c, s)
}

// An append with acks=1 is answered at once. One with acks=all is answered when the high watermark
// passes its last record (DelayedProduce.java, tryComplete; Partition.scala,
// checkEnoughReplicasReachOffset).
func acksOneOrBelowHW(s *State, p Produced) bool { return !p.All || s.HW > p.Last }

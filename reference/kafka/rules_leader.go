package kafka

// The rules of LEADER, BROKER and APPEND.

// An older version is ignored, but an equal one is applied (Partition.scala,
// makeLeader: partitionEpoch).
func sameOrNewerVersion(s *State, version int64) bool { return version >= s.Version }

// Followers that are no longer listed are forgotten (Partition.scala,
// updateAssignmentAndIsr: removedReplicas).
func onlyThoseListed(_ *State, listed Set) Set { return listed }

// LEADER commits the ISR that it names, which cancels any pending change
// (Partition.scala, updateAssignmentAndIsr: CommittedPartitionState).
func always(*State, int64) bool { return true }

// See Partition.scala, makeLeader: isNewLeaderEpoch.
func newerEpoch(s *State, epoch int64) bool { return epoch > s.Epoch }

// At a new leader epoch, ISR members count as caught up now and other followers as
// never caught up. A re-elected leader keeps their LEOs and broker epochs
// (Replica.java, resetReplicaState). lastFetchLeaderLEO has no effect at that point,
// because lastCaughtUpTime and lastFetchTime are equal or 0.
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

// An epoch that began at or after the LEO has no records and is removed first
// (LeaderEpochFileCache.java, assign: maybeTruncateNonMonotonicEntries).
func withoutEmptyEpochs(s *State, epoch int64) []EpochStart {
	kept := s.Epochs
	for len(kept) > 0 && kept[len(kept)-1].Offset >= s.LEO {
		kept = kept[:len(kept)-1]
	}
	return append(kept, EpochStart{epoch, s.LEO})
}

// BROKER recomputes nothing and leaves the ISR alone; the controller sends a LEADER to
// change it (KRaftMetadataCache.java, setImage).
func metadataOnly(s *State, broker int, metadata Broker) { s.Metadata[broker] = metadata }

// Below min ISR, acks all is refused but acks 1 is still written (Partition.scala,
// appendRecordsToLeader: NotEnoughReplicasException).
func acksAllBelowMinISR(r *Rules, c *Config, s *State, all bool) bool {
	return all && r.InSync(s) < r.MinISR(c, s)
}

// acks 1 is answered at once, and acks all when the HW passes the last offset
// (DelayedProduce.java, tryComplete; Partition.scala, checkEnoughReplicasReachOffset).
func acksOneOrBelowHW(s *State, p Produced) bool { return !p.All || s.HW > p.Last }

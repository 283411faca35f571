package kafka

// The rules of FETCH.

func asAsked(_ *State, offset int64) int64 { return offset }

// See Partition.scala, checkCurrentLeaderEpoch.
func fencedIfOlderUnknownIfNewer(s *State, epoch int64) FetchError {
	switch {
	case epoch < s.Epoch:
		return FencedEpoch
	case epoch > s.Epoch:
		return UnknownEpoch
	default:
		return Served
	}
}

// The logs diverge if the leader does not know the follower's last epoch, or if that
// epoch ended before the fetch offset (Partition.scala, readRecords).
func foundOlderOrEndedBefore(r *Rules, s *State, last, offset int64) bool {
	found := r.EpochEnd(s, last)
	return found.Epoch < last || found.Offset < offset
}

// whereTheEpochEnded returns the greatest known epoch up to last, and its end: the
// start of the next epoch, or the LEO (LeaderEpochFileCache.java, endOffsetFor).
func whereTheEpochEnded(s *State, last int64) EpochStart {
	found := last
	for i, known := range s.Epochs {
		if known.Epoch > last {
			return EpochStart{found, s.Epochs[i].Offset}
		}
		found = known.Epoch
	}
	return EpochStart{found, s.LEO}
}

// The reply names the epoch that endOffsetFor found (Partition.scala, readRecords).
func asFound(found EpochStart, _ int64) EpochStart { return found }

// A fetch with an older broker epoch is refused unless the broker is fenced. A newer
// one is served, because the metadata may lag (Replica.java, updateFetchStateOrThrow:
// getAliveBrokerEpoch).
func olderAndNotFenced(s *State, broker int, epoch int64) bool {
	known := s.Metadata[broker]
	return known.Health != Fenced && epoch < known.Epoch
}

// nowOrAtPreviousFetch is the caught-up rule. Its second branch keeps a follower in
// sync under constant load (Replica.java, updateFetchStateOrThrow).
func nowOrAtPreviousFetch(s *State, follower int, t, offset int64) int64 {
	f := &s.Followers[follower]
	if offset >= s.LEO {
		return max(f.LastCaughtUpTime, t)
	}
	if offset >= f.LastFetchLeaderLEO {
		return max(f.LastCaughtUpTime, f.LastFetchTime)
	}
	return f.LastCaughtUpTime
}

// The follower's LEO is its fetch offset, even if that is less than before
// (Replica.java, updateFetchStateOrThrow).
func fetchOffset(_ *State, _ int, offset int64) int64 { return offset }

// See Replica.java, updateFetchStateOrThrow.
func everyFetch(_ *State, _ int, t, _ int64) int64 { return t }

// Kafka reads the log before it updates the follower's state (Partition.scala,
// readRecords: initialHighWatermark).
func fromBeforeTheFetch(before, _ int64) int64 { return before }

package kafka

// This file implements the correct rules for the FETCH command. Each comment cites, in parentheses, the Kafka source
// file and method that the rule models. A FETCH carries two epochs: the follower's broker epoch, which increases when
// that broker restarts, and the leader epoch, which increases at each election.

// requestedOffset implements Rules.Believes. The leader uses the offset of a FETCH exactly as the follower sent it.
func requestedOffset(_ *State, offset int64) int64 { return offset }

// leaderEpochError implements Rules.WrongEpoch. A fetch is served only if it carries the current leader
// epoch (Partition.scala, checkCurrentLeaderEpoch).
func leaderEpochError(s *State, epoch int64) FetchError {
	switch {
	case epoch < s.Epoch:
		return FencedEpoch
	case epoch > s.Epoch:
		return UnknownEpoch
	default:
		return Served
	}
}

// logsDiverge implements Rules.Diverges. lastEpoch is the leader epoch of the follower's last record. The two logs
// diverge if the leader does not know that epoch, or if in the leader's log that epoch ends before the fetch offset
// (Partition.scala, readRecords).
func logsDiverge(r *Rules, s *State, lastEpoch, offset int64) bool {
	found := r.EpochEnd(s, lastEpoch)
	return found.Epoch < lastEpoch || found.Offset < offset
}

// endOfEpoch implements Rules.EpochEnd. It returns the greatest epoch that the leader knows and that is
// not above the given one. It also returns where that epoch ends: at the start of the next epoch, or
// else at the leader's LEO (LeaderEpochFileCache.java, endOffsetFor).
func endOfEpoch(s *State, lastEpoch int64) EpochStart {
	found := lastEpoch
	for _, entry := range s.Epochs { // entry.Offset is the first offset of entry.Epoch
		if entry.Epoch > lastEpoch {
			return EpochStart{found, entry.Offset}
		}
		found = entry.Epoch
	}
	return EpochStart{found, s.LEO}
}

// reportFoundEpoch implements Rules.Names. A DIVERGING reply prints the epoch that the leader found in its own log (see
// endOfEpoch), not the epoch that the follower sent (Partition.scala, readRecords).
func reportFoundEpoch(found EpochStart, _ int64) EpochStart { return found }

// isStaleBrokerEpoch implements Rules.OldLife. A fetch whose broker epoch is older than the one in the
// metadata is refused, unless the broker is fenced. A fetch with a newer broker epoch is served, because
// the leader's metadata may be out of date (Replica.java, updateFetchStateOrThrow: getAliveBrokerEpoch).
func isStaleBrokerEpoch(s *State, broker int, epoch int64) bool {
	metadata := s.Metadata[broker]
	return metadata.Health != Fenced && epoch < metadata.Epoch
}

// caughtUpTime implements Rules.CaughtUpTime. It returns the follower's new lastCaughtUpTime. A follower that asks for
// the leader's log end offset (LEO) is caught up now. A follower that has only reached the LEO that the leader had at
// the follower's previous fetch counts as caught up at the time of that fetch. Without this second case, a leader that
// receives writes constantly would drop every follower from the ISR (Replica.java, updateFetchStateOrThrow).
func caughtUpTime(s *State, follower int, t, offset int64) int64 {
	f := &s.Followers[follower]
	if offset >= s.LEO {
		return max(f.LastCaughtUpTime, t)
	}
	if offset >= f.LastFetchLeaderLEO {
		return max(f.LastCaughtUpTime, f.LastFetchTime)
	}
	return f.LastCaughtUpTime
}

// leoAfterFetch implements Rules.LEOAfter. The follower's LEO is its fetch offset, even if that is less
// than before (Replica.java, updateFetchStateOrThrow).
func leoAfterFetch(_ *State, _ int, offset int64) int64 { return offset }

// fetchTime implements Rules.FetchTime. Every fetch that is served updates lastFetchTime (Replica.java,
// updateFetchStateOrThrow).
func fetchTime(_ *State, _ int, t, _ int64) int64 { return t }

// hwBeforeFetch implements Rules.ReportedHW. The reply carries the high watermark from before the fetch,
// because Kafka reads the log before it updates the follower's state (Partition.scala, readRecords:
// initialHighWatermark).
func hwBeforeFetch(before, _ int64) int64 { return before }

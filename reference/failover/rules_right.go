package failover

import (
	"slices"
	"sort"
)

// The correct rules, with the Kafka code that they model.

// Writes and the HW both need MIN_ISR members
// (Partition.maybeIncrementLeaderHW, KAFKA-15583).
func atLeastMinISR(c *Config, isrSize int) bool { return isrSize >= c.MinISR }

// The HW is the smallest LEO in the ISR.
func membersOfISR(b *Broker) bool { return b.InISR }

// A follower appends batches unchanged (UnifiedLog.appendAsFollower).
func epochOfItsLeader(record Entry, _ int) int32 { return record.Epoch }

// A follower that asks for offset 7 has records 0 to 6.
func fetchOffset(offset, _ int) int { return offset }

// A follower's HW can fall as well as rise
// (UnifiedLog.maybeUpdateHighWatermark).
func asTold(_, told, leo int) int { return min(told, leo) }

// The ISR can become empty only with ELR (PartitionChangeBuilder.build).
func unlessItIsTheLast(c *Config, s *State) bool { return c.ELR || s.ISRSize() > 1 }

// A RESTART is an unclean shutdown, which removes a broker from the ISR and the
// ELR (setUncleanShutdownReplicas). Without ELR it goes unnoticed.
func withELR(c *Config) bool { return c.ELR }

// Both conditions of Partition.isFollowerInSync.
func atHWAndEpochStart(s *State, offset int) bool {
	return offset >= s.Brokers[s.Leader].HW && offset >= s.Start
}

// With MIN_ISR members the ELR is empty. Below that, it keeps its brokers and
// gains those that leave the ISR (maybePopulateTargetElr).
func leftBelowMinISR(c *Config, m Membership) bool {
	if m.After >= c.MinISR {
		return false
	}
	return (m.WasMember || m.WasEligible) && !m.IsMember && !m.Unclean
}

// A broker that shut down cleanly has lost no records.
func afterACrash(clean bool) bool { return !clean }

// The HW is written to disk immediately.
func fromDisk(hw int) int { return hw }

// The first live ISR member in REPLICAS leads (electAnyLeader).
func firstLiveMember(_ *Config, s *State) int { return s.First((*Broker).IsLiveMember) }

// A preferred election must not lose records (electPreferredLeader).
func aliveAndInSync(b *Broker) bool { return b.IsLiveMember() }

// See canElectLastKnownLeader and KAFKA-19522.
func lastLeaderIfAlive(s *State) int {
	if s.Last == Nobody || !s.Brokers[s.Last].Up {
		return Nobody
	}
	return s.Last
}

// The ISR and the ELR are disjoint.
func never() bool { return false }

// Only a change of leader, including to no leader, increments the epoch
// (PartitionRegistration.merge).
func withEachChangeOfLeader(epoch int, change Change) int {
	if change == ISRChanged {
		return epoch
	}
	return epoch + 1
}

// A new leader keeps its own HW.
func itsOwn(b *Broker) int { return b.HW }

// An acknowledged record is lost, permanently, when a broker becomes leader
// without it.
func acknowledgedAndMissing(s *State, leader *Broker) []Record {
	var lost []Record
	were, holds := setOf(s.Lost), leader.Log.Records()
	for _, record := range s.Acknowledged {
		if were.Has(record) || !holds.Has(record) {
			lost = append(lost, record)
		}
	}
	return lost
}

// An unclean election happens only when there is no leader.
func onlyWithoutLeader(s *State) bool { return !s.HasLeader() }

// After an unclean election the ISR is just the new leader
// (PartitionChangeBuilder.tryElection).
func theElectedAlone(_ *Broker, elected bool) bool { return elected }

// The leader knows its own epoch even before that epoch has a record
// (Partition.readRecords, LeaderEpochFileCache.endOffsetFor).
func largestEpochUpTo(s *State, leader *Broker, epoch int32) EpochEnd {
	end := leader.EndOf(epoch)
	if own := int32(s.Epoch); own <= epoch {
		end.Epoch = own
	}
	return end
}

// EndOf returns the largest epoch in the log that is at most epoch (or epoch itself if
// there is none), and its end: the offset of the first record of a later epoch.
func (b *Broker) EndOf(epoch int32) EpochEnd {
	end := EpochEnd{Epoch: epoch, End: b.firstAfter(epoch)}
	if end.End > 0 {
		end.Epoch = b.Log[end.End-1].Epoch
	}
	return end
}

// firstAfter returns the offset of the first record of a later epoch, or the LEO.
func (b *Broker) firstAfter(epoch int32) int {
	if !b.Mixed {
		return sort.Search(b.LEO(), func(offset int) bool { return b.Log[offset].Epoch > epoch })
	}
	if offset := slices.IndexFunc(b.Log, func(e Entry) bool { return e.Epoch > epoch }); offset >= 0 {
		return offset
	}
	return b.LEO()
}

// Both halves of the condition in Partition.readRecords.
func earlierEpochOrEnd(asked, answered EpochEnd) bool {
	return answered.Epoch < asked.Epoch || answered.End < asked.End
}

// Truncate to the end that the leader names, unless the follower's own end of
// that epoch is smaller or belongs to an earlier epoch
// (AbstractFetcherThread.getOffsetTruncationState, KIP-279).
func whereBothKnowTheEpoch(b *Broker, answered EpochEnd) int {
	own := b.EndOf(answered.Epoch)
	if own.Epoch == answered.Epoch {
		return min(own.End, answered.End)
	}
	return own.End
}

// Truncation lowers the HW to at most the new LEO.
func notAboveTheLog(hw, leo int) int { return min(hw, leo) }

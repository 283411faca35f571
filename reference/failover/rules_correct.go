package failover

import (
	"slices"
	"sort"
)

// This file implements the correct rules, which CorrectRules assigns to the fields of Rules. The names in parentheses
// are the Kafka methods and issues that each rule models.

// hasMinISR implements Rules.AcceptsWrites and Rules.MovesHW. The leader accepts writes and moves the HW
// only while the ISR has at least MIN_ISR members (Partition.maybeIncrementLeaderHW, KAFKA-15583).
func hasMinISR(c *Config, isrSize int) bool { return isrSize >= c.MinISR }

// countsForHW implements Rules.Counts. The HW waits only for the members of the ISR, so it rises to the smallest LEO
// among them.
func countsForHW(b *Broker) bool { return b.InISR }

// originalEpoch implements Rules.CopiedEpoch. A copied record keeps the epoch of the leader that wrote
// it (UnifiedLog.appendAsFollower).
func originalEpoch(record Entry, _ int) int32 { return record.Epoch }

// leoFromFetch implements Rules.KnownAfterFetch. The leader takes the offset of a fetch as the
// follower's LEO: a follower that asks for offset 7 has records 0 to 6.
func leoFromFetch(offset, _ int) int { return offset }

// followerHW implements Rules.FollowerHW. A follower adopts the HW that the leader sends, up to its own
// LEO. Its HW can therefore fall as well as rise (UnifiedLog.maybeUpdateHighWatermark).
func followerHW(_, replyHW, leo int) int { return min(replyHW, leo) }

// leavesISR implements Rules.LeavesISR. A member that goes down leaves the ISR. If the ELR is disabled,
// the last member stays, so that the ISR never becomes empty (PartitionChangeBuilder.build).
func leavesISR(c *Config, s *State) bool { return c.ELR || s.ISRSize() > 1 }

// leavesOnRestart implements Rules.LeavesOnRestart. A RESTART is an unclean shutdown, which removes a
// broker from the ISR and the ELR (setUncleanShutdownReplicas). If the ELR is disabled, the controller
// does not notice the restart.
func leavesOnRestart(c *Config) bool { return c.ELR }

// reachedHWAndEpochStart implements Rules.Joins. To join the ISR, a follower must have reached both the
// leader's HW and the start of the leader's epoch (Partition.isFollowerInSync).
func reachedHWAndEpochStart(s *State, offset int) bool {
	return offset >= s.Brokers[s.Leader].HW && offset >= s.Start
}

// staysEligible implements Rules.StaysEligible. While the ISR has at least MIN_ISR members, the list of eligible leader
// replicas (ELR) is empty. While the ISR is smaller, the ELR keeps its brokers and gains those that leave the ISR. The
// exceptions are a broker that joins the ISR, and one that restarts after an unclean shutdown (maybePopulateTargetElr).
func staysEligible(c *Config, m Membership) bool {
	if m.After >= c.MinISR { // m.After is the size of the ISR after the change
		return false
	}
	return (m.WasMember || m.WasEligible) && !m.IsMember && !m.Unclean
}

// wasUnclean implements Rules.Unclean. Only a broker that crashed loses its place in the ELR. One that
// shut down cleanly has lost no records.
func wasUnclean(clean bool) bool { return !clean }

// checkpointedHW implements Rules.HWOnStart. A broker starts with the HW that it had before, because the
// model writes every change of the HW to disk immediately.
func checkpointedHW(hw int) int { return hw }

// firstLiveMember implements Rules.MemberToLead. The new leader is the first broker of the REPLICAS header line that is
// up and in the ISR (electAnyLeader).
func firstLiveMember(_ *Config, s *State) int { return s.First((*Broker).IsLiveMember) }

// preferredMayLead implements Rules.PreferredMayLead. A preferred election must not lose records, so the
// broker must be up and in the ISR (electPreferredLeader).
func preferredMayLead(b *Broker) bool { return b.IsLiveMember() }

// lastLeaderIfAlive implements Rules.LastToLead. The last known leader, s.Last, can be elected only while
// it is up (canElectLastKnownLeader, KAFKA-19522).
func lastLeaderIfAlive(s *State) int {
	if s.Last == Nobody || !s.Brokers[s.Last].Up {
		return Nobody
	}
	return s.Last
}

// leaderStaysEligible implements Rules.StaysEligibleAsLeader. A leader elected from the ELR never stays
// in the ELR, because the ISR and the ELR are disjoint.
func leaderStaysEligible() bool { return false }

// nextEpoch implements Rules.NextEpoch. Only a change of leader, including to no leader, increments the
// epoch (PartitionRegistration.merge).
func nextEpoch(epoch int, change Change) int {
	if change == ISRChanged {
		return epoch
	}
	return epoch + 1
}

// newLeaderHW implements Rules.LeaderHW. A new leader keeps its own HW.
func newLeaderHW(b *Broker) int { return b.HW }

// lostRecords implements Rules.LostTo. An acknowledged record is lost, permanently, when a broker
// becomes leader without it.
func lostRecords(s *State, leader *Broker) []Record {
	var lost []Record
	alreadyLost, inLog := recordSetOf(s.Lost), leader.Log.Records()
	for _, record := range s.Acknowledged {
		if alreadyLost.Has(record) || !inLog.Has(record) {
			lost = append(lost, record)
		}
	}
	return lost
}

// uncleanMayLead implements Rules.UncleanMayLead. An unclean election happens only when there is no
// leader.
func uncleanMayLead(s *State) bool { return !s.HasLeader() }

// isrAfterUnclean implements Rules.ISRAfterUnclean. After an unclean election the ISR is just the new
// leader (PartitionChangeBuilder.tryElection).
func isrAfterUnclean(_ *Broker, elected bool) bool { return elected }

// leaderEpochEnd implements Rules.EndOf. The leader looks up the follower's epoch among the epochs of the records in
// its own log. It also knows its current epoch, even if that epoch has no record yet (Partition.readRecords,
// LeaderEpochFileCache.endOffsetFor).
func leaderEpochEnd(s *State, leader *Broker, epoch int32) EpochEnd {
	end := leader.EndOf(epoch)
	if current := int32(s.Epoch); current <= epoch {
		end.Epoch = current
	}
	return end
}

// EndOf returns the largest epoch in the log that is not above the given epoch, and the offset at which
// that epoch ends. If the log has no such epoch, EndOf returns the given epoch with offset 0.
func (b *Broker) EndOf(epoch int32) EpochEnd {
	end := EpochEnd{Epoch: epoch, End: b.firstAfter(epoch)}
	if end.End > 0 {
		end.Epoch = b.Log[end.End-1].Epoch
	}
	return end
}

// firstAfter returns the offset of the first record whose epoch is greater than the given one. If the log has no such
// record, it returns the log end offset.
func (b *Broker) firstAfter(epoch int32) int {
	if !b.Mixed { // the epochs in the log are in order
		return sort.Search(b.LEO(), func(offset int) bool { return b.Log[offset].Epoch > epoch })
	}
	if offset := slices.IndexFunc(b.Log, func(e Entry) bool { return e.Epoch > epoch }); offset >= 0 {
		return offset
	}
	return b.LEO()
}

// logsDiverge implements Rules.Diverges. The logs diverge if the leader does not know the epoch of the follower's last
// record, or if that epoch ends earlier in the leader's log than in the follower's (Partition.readRecords).
func logsDiverge(followerEnd, leaderEnd EpochEnd) bool {
	return leaderEnd.Epoch < followerEnd.Epoch || leaderEnd.End < followerEnd.End
}

// truncationOffset implements Rules.TruncatesTo. The leader's answer, leaderEnd, names an epoch and the offset at which
// that epoch ends in the leader's log. If the follower also has records of that epoch, it truncates to the smaller of
// the leader's end offset and its own. Otherwise it truncates to the end of the latest earlier epoch in its own log
// (AbstractFetcherThread.getOffsetTruncationState, KIP-279).
func truncationOffset(b *Broker, leaderEnd EpochEnd) int {
	ownEnd := b.EndOf(leaderEnd.Epoch)
	if ownEnd.Epoch == leaderEnd.Epoch {
		return min(ownEnd.End, leaderEnd.End)
	}
	return ownEnd.End
}

// hwAfterTruncation implements Rules.HWAfterCut. Truncation lowers the HW to at most the new LEO.
func hwAfterTruncation(hw, leo int) int { return min(hw, leo) }

package faults

import (
	"slices"

	"isrgrade/reference/failover"
)

// heldOutFailoverFaults returns the failover track's held-out faults. Do not tune the diagnosis on them.
//
// Each fault replaces one field of [failover.Rules]. State.Start is the offset at which the leader's epoch began.
func heldOutFailoverFaults() []failoverFault {
	return slices.Concat(heldOutFailoverLeaderFaults(), heldOutFailoverReplicationFaults())
}

// heldOutFailoverLeaderFaults are faults in elections and in the leader's decisions.
func heldOutFailoverLeaderFaults() []failoverFault {
	return []failoverFault{
		{name: "with three or more replicas, writes need an ISR of two or more", rule: "AcceptsWrites", apply: func(r *failover.Rules) {
			r.AcceptsWrites = func(c *failover.Config, isrSize int) bool {
				return isrSize >= c.MinISR && (len(c.Replicas) < 3 || isrSize >= 2)
			}
		}},
		{name: "a follower needs the whole log to join, unless the leader is alone in the ISR", rule: "Joins", apply: func(r *failover.Rules) {
			r.Joins = func(s *failover.State, offset int) bool {
				leader := &s.Brokers[s.Leader]
				reachedEpochStart := offset >= s.Start
				return reachedEpochStart && (offset >= leader.LEO() || s.ISRSize() == 1 && offset >= leader.HW)
			}
		}},
		{name: "the member whose last record has the highest epoch is elected", rule: "MemberToLead", apply: func(r *failover.Rules) {
			r.MemberToLead = func(_ *failover.Config, s *failover.State) int {
				best := failover.Nobody
				for i := range s.Brokers {
					b := &s.Brokers[i]
					if b.IsLiveMember() && (best == failover.Nobody || lastEpoch(b) > lastEpoch(&s.Brokers[best])) {
						best = i
					}
				}
				return best
			}
		}},
		{name: "the second replica is elected if it is a live member", rule: "MemberToLead", apply: func(r *failover.Rules) {
			correct := r.MemberToLead
			r.MemberToLead = func(c *failover.Config, s *failover.State) int {
				if len(s.Brokers) > 1 && s.Brokers[1].IsLiveMember() {
					return 1
				}
				return correct(c, s)
			}
		}},
		{name: "a new leader's HW covers at least its first record", rule: "LeaderHW", apply: func(r *failover.Rules) {
			r.LeaderHW = func(b *failover.Broker) int { return max(b.HW, min(1, b.LEO())) }
		}},
		{name: "only the last of the lost records is reported", rule: "LostTo", apply: func(r *failover.Rules) {
			correct := r.LostTo
			// LostTo returns all records that count as lost once the given broker has been elected leader.
			r.LostTo = func(s *failover.State, leader *failover.Broker) []failover.Record {
				lost := correct(s, leader)
				return slices.Clone(lost[max(0, len(lost)-1):])
			}
		}},
		{name: "ELECT preferred requires an HW above 0", rule: "PreferredMayLead", apply: func(r *failover.Rules) {
			r.PreferredMayLead = func(b *failover.Broker) bool { return b.IsLiveMember() && b.HW > 0 }
		}},
		{name: "an ISR of two never shrinks, unless there are only two replicas", rule: "LeavesISR", apply: func(r *failover.Rules) {
			correct := r.LeavesISR
			r.LeavesISR = func(c *failover.Config, s *failover.State) bool {
				return correct(c, s) && (s.ISRSize() != 2 || len(c.Replicas) == 2)
			}
		}},
	}
}

// heldOutFailoverReplicationFaults are faults in how followers truncate and copy the log, and in the HW.
func heldOutFailoverReplicationFaults() []failoverFault {
	return []failoverFault{
		{name: "truncation removes at most two records", rule: "TruncatesTo", apply: func(r *failover.Rules) {
			correct := r.TruncatesTo
			r.TruncatesTo = func(b *failover.Broker, leaderEnd failover.EpochEnd) int {
				return max(correct(b, leaderEnd), b.LEO()-2)
			}
		}},
		{name: "truncation in epoch 0 goes down to the HW", rule: "TruncatesTo", apply: func(r *failover.Rules) {
			correct := r.TruncatesTo
			r.TruncatesTo = func(b *failover.Broker, leaderEnd failover.EpochEnd) int {
				if leaderEnd.Epoch == 0 {
					return min(b.HW, correct(b, leaderEnd))
				}
				return correct(b, leaderEnd)
			}
		}},
		{name: "a follower with at most one record never diverges", rule: "Diverges", apply: func(r *failover.Rules) {
			correct := r.Diverges
			r.Diverges = func(followerEnd, leaderEnd failover.EpochEnd) bool {
				return correct(followerEnd, leaderEnd) && followerEnd.End > 1
			}
		}},
		{name: "a follower's HW does not rise by one, unless that reaches its LEO", rule: "FollowerHW", apply: func(r *failover.Rules) {
			r.FollowerHW = func(hw, leaderHW, leo int) int {
				if leaderHW == hw+1 && leaderHW < leo {
					return hw
				}
				return min(leaderHW, leo)
			}
		}},
		{name: "a copied record of the previous epoch gets the current epoch", rule: "CopiedEpoch", apply: func(r *failover.Rules) {
			r.CopiedEpoch = func(record failover.Entry, currentEpoch int) int32 {
				if int(record.Epoch) == currentEpoch-1 {
					return int32(currentEpoch)
				}
				return record.Epoch
			}
		}},
		{name: "the HW ignores ISR members whose log is empty", rule: "Counts", apply: func(r *failover.Rules) {
			// Counts reports whether the HW must wait for broker b.
			r.Counts = func(b *failover.Broker) bool { return b.InISR && b.LEO() > 0 }
		}},
	}
}

// lastEpoch returns the epoch of a broker's last record, or -1 if its log is empty.
func lastEpoch(b *failover.Broker) int32 {
	if b.LEO() == 0 {
		return -1
	}
	return b.Log[b.LEO()-1].Epoch
}

package faults

import (
	"slices"

	"isrgrade/reference/failover"
)

type failoverFault = definition[failover.Rules]

// tuningFailoverFaults returns the failover track's faults that may be used to tune the diagnosis.
//
// Each fault replaces one field of [failover.Rules]. State.Start is the offset at which the leader's epoch began.
func tuningFailoverFaults() []failoverFault {
	return slices.Concat(failoverWriteFaults(), failoverMembershipFaults(), failoverElectionFaults(), failoverTruncationFaults())
}

func failoverWriteFaults() []failoverFault {
	acceptsWritesIf := func(name string, condition func(c *failover.Config, isrSize int) bool) failoverFault {
		return failoverFault{name: name, rule: "AcceptsWrites", apply: func(r *failover.Rules) { r.AcceptsWrites = condition }}
	}
	return []failoverFault{
		acceptsWritesIf("writes need more than MIN_ISR members", func(c *failover.Config, isrSize int) bool { return isrSize > c.MinISR }),
		acceptsWritesIf("writes need a majority of the replicas in the ISR", func(c *failover.Config, isrSize int) bool { return 2*isrSize > len(c.Replicas) }),
		{name: "the HW waits for every live broker", rule: "Counts", apply: func(r *failover.Rules) {
			// Counts reports whether the HW must wait for broker b.
			r.Counts = func(b *failover.Broker) bool { return b.Up }
		}},
		{name: "the leader takes a follower's LEO to be its fetch offset plus one", rule: "KnownAfterFetch", apply: func(r *failover.Rules) {
			r.KnownAfterFetch = func(offset, leaderLEO int) int { return min(offset+1, leaderLEO) }
		}},
		{name: "a follower's HW stays below its last record", rule: "FollowerHW", apply: func(r *failover.Rules) {
			r.FollowerHW = func(_, leaderHW, leo int) int { return min(leaderHW, max(0, leo-1)) }
		}},
		{name: "a follower's HW rises by at most one", rule: "FollowerHW", apply: func(r *failover.Rules) {
			r.FollowerHW = func(hw, leaderHW, leo int) int { return min(leaderHW, leo, hw+1) }
		}},
		{name: "PRODUCE only appends the record", rule: "Steps", apply: func(r *failover.Rules) {
			r.Steps.Produce = []failover.Action{failover.AppendRecord}
		}},
	}
}

func failoverMembershipFaults() []failoverFault {
	return []failoverFault{
		{name: "the ISR never shrinks below MIN_ISR", rule: "LeavesISR", apply: func(r *failover.Rules) {
			r.LeavesISR = func(c *failover.Config, s *failover.State) bool { return s.ISRSize() > c.MinISR }
		}},
		{name: "RESTART always removes the broker from the ISR", rule: "LeavesOnRestart", apply: func(r *failover.Rules) {
			r.LeavesOnRestart = func(*failover.Config) bool { return true }
		}},
		{name: "a follower must be above the HW to join", rule: "Joins", apply: func(r *failover.Rules) {
			r.Joins = func(s *failover.State, offset int) bool { return offset > s.Brokers[s.Leader].HW && offset >= s.Start }
		}},
		{name: "every follower that fetches joins", rule: "Joins", apply: func(r *failover.Rules) {
			r.Joins = func(*failover.State, int) bool { return true }
		}},
		{name: "only the broker that last left the ISR stays eligible to lead", rule: "StaysEligible", apply: func(r *failover.Rules) {
			r.StaysEligible = func(c *failover.Config, m failover.Membership) bool {
				return m.After < c.MinISR && m.WasMember && !m.IsMember && !m.Unclean // m.After is the size of the ISR after the change
			}
		}},
		{name: "a clean STOP is treated like a CRASH", rule: "Unclean", apply: func(r *failover.Rules) {
			// The rule Unclean reports whether a broker's shutdown counts as unclean.
			r.Unclean = func(bool) bool { return true }
		}},
		{name: "a fetch raises the HW before the follower joins", rule: "Steps", apply: func(r *failover.Rules) {
			r.Steps.Fetch = []failover.Action{
				failover.CompareLogs, failover.TellHW, failover.CountFetch, failover.RaiseHW, failover.JoinISR, failover.CopyRecords,
			}
		}},
	}
}

func failoverElectionFaults() []failoverFault {
	elects := func(name string, choose func(s *failover.State) int) failoverFault {
		return failoverFault{name: name, rule: "MemberToLead", apply: func(r *failover.Rules) {
			r.MemberToLead = func(_ *failover.Config, s *failover.State) int { return choose(s) }
		}}
	}
	return []failoverFault{
		elects("the last live member is elected", func(s *failover.State) int {
			for i := len(s.Brokers) - 1; i >= 0; i-- {
				if s.Brokers[i].IsLiveMember() {
					return i
				}
			}
			return failover.Nobody
		}),
		elects("the next live member after the old leader is elected", func(s *failover.State) int {
			for n := range s.Brokers {
				if i := (s.Leader + 1 + n) % len(s.Brokers); s.Brokers[i].IsLiveMember() {
					return i
				}
			}
			return failover.Nobody
		}),
		{name: "a new leader's HW is 0", rule: "LeaderHW", apply: func(r *failover.Rules) {
			r.LeaderHW = func(*failover.Broker) int { return 0 }
		}},
		{name: "a record is lost only if no live broker has it", rule: "LostTo", apply: func(r *failover.Rules) {
			// LostTo returns all records that count as lost after an election.
			r.LostTo = func(s *failover.State, _ *failover.Broker) []failover.Record {
				lost := s.Lost[:0:0] // an empty slice without capacity, so that appending leaves s.Lost unchanged
				for _, record := range s.Acknowledged {
					onLiveBroker := s.First(func(b *failover.Broker) bool { return b.Up && b.Log.Records().Has(record) }) != failover.Nobody
					if slices.Contains(s.Lost, record) || !onLiveBroker {
						lost = append(lost, record)
					}
				}
				return lost
			}
		}},
		{name: "ELECT unclean replaces a live leader", rule: "UncleanMayLead", apply: func(r *failover.Rules) {
			r.UncleanMayLead = func(*failover.State) bool { return true }
		}},
		{name: "ELECT unclean puts every live broker into the ISR", rule: "ISRAfterUnclean", apply: func(r *failover.Rules) {
			r.ISRAfterUnclean = func(b *failover.Broker, _ bool) bool { return b.Up }
		}},
		{name: "a change to no leader raises the epoch by two", rule: "NextEpoch", apply: func(r *failover.Rules) {
			correct := r.NextEpoch
			r.NextEpoch = func(epoch int, change failover.Change) int {
				if change == failover.NoLeader {
					return epoch + 2
				}
				return correct(epoch, change)
			}
		}},
	}
}

func failoverTruncationFaults() []failoverFault {
	truncatesTo := func(name string, newLEO func(b *failover.Broker, correct int) int) failoverFault {
		return failoverFault{name: name, rule: "TruncatesTo", apply: func(r *failover.Rules) {
			correct := r.TruncatesTo
			r.TruncatesTo = func(b *failover.Broker, leaderEnd failover.EpochEnd) int {
				return newLEO(b, correct(b, leaderEnd))
			}
		}}
	}
	return []failoverFault{
		truncatesTo("truncation removes one record too many", func(_ *failover.Broker, correct int) int { return max(0, correct-1) }),
		truncatesTo("truncation stops at the HW", func(b *failover.Broker, correct int) int { return max(b.HW, correct) }),
		truncatesTo("truncation removes only half of the diverging records", func(b *failover.Broker, correct int) int { return correct + (b.LEO()-correct)/2 }),
		{name: "a difference of one epoch does not count as divergence", rule: "Diverges", apply: func(r *failover.Rules) {
			r.Diverges = func(followerEnd, leaderEnd failover.EpochEnd) bool {
				return leaderEnd.Epoch+1 < followerEnd.Epoch || leaderEnd.End < followerEnd.End
			}
		}},
		{name: "truncation resets the HW to 0", rule: "HWAfterCut", apply: func(r *failover.Rules) {
			r.HWAfterCut = func(int, int) int { return 0 }
		}},
	}
}

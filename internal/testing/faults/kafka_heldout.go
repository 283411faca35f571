package faults

import (
	"slices"

	"isrgrade/reference/kafka"
)

// heldOutKafkaFaults returns the kafka track's held-out faults. Do not tune the diagnosis on them.
//
// Each fault replaces one field of [kafka.Rules]. State.Pending is a change of the ISR that waits for the controller.
// Produced is an append, with its First and Last offsets and whether it has acks=All.
func heldOutKafkaFaults() []kafkaFault {
	return slices.Concat(heldOutKafkaMembershipFaults(), heldOutKafkaOtherFaults())
}

func heldOutKafkaMembershipFaults() []kafkaFault {
	return []kafkaFault{
		{name: "a follower that is three records behind is not caught up", rule: "IsCaughtUp", apply: func(r *kafka.Rules) {
			correct := r.IsCaughtUp
			r.IsCaughtUp = func(c *kafka.Config, s *kafka.State, i int, now int64) bool {
				return correct(c, s, i, now) && s.LEO-s.Followers[i].LEO < 3
			}
		}},
		{name: "a follower with an empty log is always caught up", rule: "IsCaughtUp", apply: func(r *kafka.Rules) {
			correct := r.IsCaughtUp
			r.IsCaughtUp = func(c *kafka.Config, s *kafka.State, i int, now int64) bool {
				return correct(c, s, i, now) || s.Followers[i].LEO == 0
			}
		}},
		{name: "a follower that was behind needs two fetches at the LEO to be caught up", rule: "CaughtUpTime", apply: func(r *kafka.Rules) {
			correct := r.CaughtUpTime
			r.CaughtUpTime = func(s *kafka.State, i int, now, offset int64) int64 {
				if f := &s.Followers[i]; offset >= s.LEO && f.LEO < f.LastFetchLeaderLEO {
					return max(f.LastCaughtUpTime, f.LastFetchTime)
				}
				return correct(s, i, now, offset)
			}
		}},
		{name: "a follower needs the whole log to join a leader that is alone in the ISR", rule: "Reached", apply: func(r *kafka.Rules) {
			// Reached reports whether follower i has enough records to join the ISR.
			correct := r.Reached
			r.Reached = func(c *kafka.Config, s *kafka.State, i int, now int64) bool {
				return correct(c, s, i, now) && (s.ISR.Size() > 1 || s.Followers[i].LEO >= s.LEO)
			}
		}},
		{name: "a fetch below the follower's LEO lowers it only half of the way", rule: "LEOAfter", apply: func(r *kafka.Rules) {
			r.LEOAfter = func(s *kafka.State, i int, offset int64) int64 {
				if old := s.Followers[i].LEO; offset < old {
					return (old + offset) / 2
				}
				return offset
			}
		}},
		{name: "CHECK keeps the first follower if all of several are late", rule: "Leaving", apply: func(r *kafka.Rules) {
			r.Leaving = func(c *kafka.Config, late kafka.Set) kafka.Set {
				if late.Size() == int64(len(c.Brokers)-1) && late.Size() > 1 {
					return late & (late - 1) // removes the first follower from the set by clearing its lowest bit
				}
				return late
			}
		}},
	}
}

func heldOutKafkaOtherFaults() []kafkaFault {
	return []kafkaFault{
		{name: "the HW waits for all replicas while it is more than three records behind", rule: "MaximalISR", apply: func(r *kafka.Rules) {
			// MaximalISR returns the replicas whose LEOs limit the HW.
			correct := r.MaximalISR
			r.MaximalISR = func(s *kafka.State) kafka.Set {
				if s.LEO-s.HW > 3 {
					return s.Replicas
				}
				return correct(s)
			}
		}},
		{name: "the HW waits for an eligible follower that is at most one record behind", rule: "WaitsFor", apply: func(r *kafka.Rules) {
			r.WaitsFor = func(r *kafka.Rules, _ *kafka.Config, s *kafka.State, i int, _ int64) bool {
				return r.Eligible(s, i) && s.Followers[i].LEO >= s.LEO-1
			}
		}},
		{name: "an append of three or more records waits until the HW reaches the LEO", rule: "Answered", apply: func(r *kafka.Rules) {
			r.Answered = func(s *kafka.State, p kafka.Produced) bool {
				return !p.All || s.HW > p.Last && (p.Last-p.First < 2 || s.HW == s.LEO)
			}
		}},
		{name: "the HW does not move while a shrink is pending", rule: "HWStands", apply: func(r *kafka.Rules) {
			// HWStands reports whether the HW must stay where it is.
			correct := r.HWStands
			r.HWStands = func(r *kafka.Rules, c *kafka.Config, s *kafka.State) bool {
				return correct(r, c, s) || s.Pending.Kind == kafka.Shrink
			}
		}},
		{name: "a fetch with the next epoch is served, and so is one with epoch 1 in epoch 2", rule: "WrongEpoch", apply: func(r *kafka.Rules) {
			correct := r.WrongEpoch
			r.WrongEpoch = func(s *kafka.State, epoch int64) kafka.FetchError {
				if epoch == s.Epoch+1 || epoch == s.Epoch-1 && epoch == 1 {
					return kafka.Served
				}
				return correct(s, epoch)
			}
		}},
		{name: "a DIVERGING reply names an epoch at most one below the follower's", rule: "Names", apply: func(r *kafka.Rules) {
			// The rule Names returns the epoch and the end offset that a DIVERGING reply prints.
			r.Names = func(found kafka.EpochStart, lastEpoch int64) kafka.EpochStart {
				return kafka.EpochStart{Epoch: max(found.Epoch, lastEpoch-1), Offset: found.Offset}
			}
		}},
		{name: "min ISR is at least 2 with three or more replicas, and 1 otherwise", rule: "MinISR", apply: func(r *kafka.Rules) {
			r.MinISR = func(c *kafka.Config, s *kafka.State) int64 {
				if s.Replicas.Size() >= 3 {
					return min(max(2, c.MinISR), s.Replicas.Size())
				}
				return 1
			}
		}},
	}
}

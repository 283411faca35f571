package faults

import (
	"slices"

	"isrgrade/reference/isr"
	"isrgrade/reference/produce"
)

// heldOutProduceFaults returns the produce track's held-out faults. Do not tune the diagnosis on them.
//
// Each fault replaces one field of [produce.Rules]. Producer.Need is the HW that a request waits for, and Producer.Base the
// offset of its first record. Consumer.Min is the number of records that a consumer waits for.
func heldOutProduceFaults() []produceFault {
	return slices.Concat(heldOutProducerFaults(), heldOutConsumerFaults(), heldOutProduceReplicationFaults())
}

func heldOutProducerFaults() []produceFault {
	return []produceFault{
		{name: "a request of more than two records waits for one record more", rule: "Need", apply: func(r *produce.Rules) {
			r.Need = func(leo, n int64) int64 {
				if n > 2 {
					return leo + n + 1
				}
				return leo + n
			}
		}},
		{name: "a request does not wait for the slowest member", rule: "Reached", apply: func(r *produce.Rules) {
			// Reached reports whether the producer can stop waiting.
			r.Reached = func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
				leos := sortedLEOs(&s.State, func(i int) bool { return s.Replicas[i].InISR })
				return len(leos) == 0 || leos[min(1, len(leos)-1)] >= p.Need
			}
		}},
		{name: "a request waits for one record more, if there is one", rule: "Reached", apply: func(r *produce.Rules) {
			r.Reached = func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
				return s.HW >= p.Need && (s.HW > p.Need || s.HW == s.LeaderLEO())
			}
		}},
		{name: "acks all is refused if all followers have left the ISR", rule: "Refuses", apply: func(r *produce.Rules) {
			r.Refuses = func(c *produce.Config, s *produce.State, acks produce.Acks) bool {
				return acks == produce.AcksAll && (s.ISRSize() < c.MinISR || s.ISRSize() == 1 && len(c.Replicas) > 1)
			}
		}},
		{name: "only every second waiting producer is answered", rule: "ProducersTurn", apply: func(r *produce.Rules) {
			// ProducersTurn appends the indices of the producers to answer now to the slice order.
			r.ProducersTurn = func(order []int, ready []bool) []int {
				for i := 0; i < len(ready); i += 2 {
					if ready[i] {
						order = append(order, i)
					}
				}
				return order
			}
		}},
		{name: "a timeout of 300 ms or more is rounded down to 100 ms", rule: "Deadline", apply: func(r *produce.Rules) {
			r.Deadline = func(arrival, timeout int64) int64 {
				if timeout >= 300 {
					return arrival + timeout/100*100
				}
				return arrival + timeout
			}
		}},
		{name: "the time of expiry is rounded down to 10 ms", rule: "ExpiryTime", apply: func(r *produce.Rules) {
			r.ExpiryTime = func(deadline, _ int64) int64 { return deadline - deadline%10 }
		}},
		{name: "a request that times out succeeds if its first record is committed", rule: "TimeoutError", apply: func(r *produce.Rules) {
			r.TimeoutError = func(_ *produce.Config, s *produce.State, p *produce.Producer) produce.Error {
				if s.HW > p.Base {
					return produce.None
				}
				return produce.RequestTimedOut
			}
		}},
	}
}

func heldOutConsumerFaults() []produceFault {
	return []produceFault{
		{name: "consumers read what two replicas have", rule: "Readable", apply: func(r *produce.Rules) {
			r.Readable = func(s *produce.State) int64 {
				leos := sortedLEOs(&s.State, func(int) bool { return true })
				return max(s.HW, leos[max(0, len(leos)-2)])
			}
		}},
		{name: "a consumer at the end of the log waits for a record even if min is 0", rule: "Enough", apply: func(r *produce.Rules) {
			// Enough reports whether so many records are readable that the consumer c can stop waiting.
			r.Enough = func(s *produce.State, readable int64, c *produce.Consumer) bool {
				return readable-c.Offset >= c.Min && (readable < s.LeaderLEO() || readable-c.Offset > 0)
			}
		}},
		{name: "a consumer gets three records at most", rule: "Served", apply: func(r *produce.Rules) {
			r.Served = func(readable int64, c *produce.Consumer) int64 { return min(readable-c.Offset, 3) }
		}},
		{name: "a consumer whose wait ends gets one record too few", rule: "AtEndOfWait", apply: func(r *produce.Rules) {
			r.AtEndOfWait = func(records int64) (served int64, answered bool) { return max(0, records-1), true }
		}},
	}
}

// heldOutProduceReplicationFaults returns faults in replication, and in the actions that a command performs. The produce
// track takes its rules of replication from the isr track, and keeps them in the field Lesson of [produce.Rules].
func heldOutProduceReplicationFaults() []produceFault {
	return []produceFault{
		{name: "to join, a follower must also reach the leader's LEO at its last fetch", rule: "Lesson", apply: func(r *produce.Rules) {
			r.Lesson.Joins = func(_ *isr.Config, s *isr.State, i int, _ int64) bool {
				return s.Replicas[i].LEO >= s.HW && s.Replicas[i].LEO >= s.Replicas[i].LastFetchLeaderLEO
			}
		}},
		{name: "the HW rises by at most four", rule: "Lesson", apply: func(r *produce.Rules) {
			r.Lesson.Advance = func(hw, candidate int64) int64 { return max(hw, min(candidate, hw+4)) }
		}},
		{name: "FETCH is still served after RESIGN", rule: "Steps", apply: func(r *produce.Rules) {
			r.Steps.Fetch = slices.DeleteFunc(slices.Clone(r.Steps.Fetch), func(a produce.Action) bool { return a == produce.EndIfResigned })
		}},
	}
}

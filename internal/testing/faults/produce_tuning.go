package faults

import (
	"slices"

	"isrgrade/reference/isr"
	"isrgrade/reference/produce"
)

type produceFault = definition[produce.Rules]

// tuningProduceFaults returns the produce track's faults that may be used to tune the diagnosis.
//
// Each fault replaces one field of [produce.Rules]. Producer.Need is the HW that a request waits for. Consumer.Min is the
// number of records that a consumer waits for.
func tuningProduceFaults() []produceFault {
	return slices.Concat(
		appendFaults(), waitingProducerFaults(), deadlineFaults(), consumerFaults(), produceReplicationFaults(),
	)
}

func appendFaults() []produceFault {
	return []produceFault{
		{name: "offsets begin at 1", rule: "Base", apply: func(r *produce.Rules) {
			// Base returns the offset that the reply to a producer reports for the appended records.
			r.Base = func(leo, _ int64) int64 { return leo + 1 }
		}},
		{name: "acks all needs a majority of the replicas in sync", rule: "Refuses", apply: func(r *produce.Rules) {
			r.Refuses = func(c *produce.Config, s *produce.State, acks produce.Acks) bool {
				return acks == produce.AcksAll && 2*s.ISRSize() <= len(c.Replicas)
			}
		}},
		{name: "acks all needs every replica in sync", rule: "Refuses", apply: func(r *produce.Rules) {
			r.Refuses = func(c *produce.Config, s *produce.State, acks produce.Acks) bool {
				return acks == produce.AcksAll && s.ISRSize() < len(c.Replicas)
			}
		}},
	}
}

func waitingProducerFaults() []produceFault {
	return []produceFault{
		{name: "a request waits for only half of the ISR", rule: "Reached", apply: func(r *produce.Rules) {
			// Reached reports whether the producer can stop waiting.
			r.Reached = func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
				return 2*membersWithRecords(s, p) >= s.ISRSize()
			}
		}},
		{name: "a request waits for only the first follower", rule: "Reached", apply: func(r *produce.Rules) {
			r.Reached = func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
				return len(s.Replicas) == 1 || s.Replicas[1].LEO >= p.Need
			}
		}},
		{name: "at most two producers are answered per command", rule: "ProducersTurn", apply: func(r *produce.Rules) {
			// ProducersTurn appends the indices of the producers to answer now to the slice order.
			correct := r.ProducersTurn
			r.ProducersTurn = func(order []int, ready []bool) []int {
				order = correct(order, ready)
				return order[:min(2, len(order))]
			}
		}},
		{name: "only the last of the ready producers is answered", rule: "ProducersTurn", apply: func(r *produce.Rules) {
			correct := r.ProducersTurn
			r.ProducersTurn = func(order []int, ready []bool) []int {
				order = correct(order, ready)
				return order[max(0, len(order)-1):]
			}
		}},
		{name: "an ISR of exactly MIN_ISR is too small after the append", rule: "ErrorAtHW", apply: func(r *produce.Rules) {
			// ErrorAtHW returns the error code for a waiting producer once the HW has reached the end of its records.
			r.ErrorAtHW = func(c *produce.Config, s *produce.State) produce.Error {
				if s.ISRSize() <= c.MinISR {
					return produce.NotEnoughReplicasAfterAppend
				}
				return produce.None
			}
		}},
		{name: "a request fails after the append unless every replica is in sync", rule: "ErrorAtHW", apply: func(r *produce.Rules) {
			r.ErrorAtHW = func(c *produce.Config, s *produce.State) produce.Error {
				if s.ISRSize() < len(c.Replicas) {
					return produce.NotEnoughReplicasAfterAppend
				}
				return produce.None
			}
		}},
		{name: "a refused request takes an offset", rule: "AfterRefusal", apply: func(r *produce.Rules) {
			r.AfterRefusal = func(s *produce.State, _ int64) { s.Replicas[produce.Leader].LEO++ }
		}},
	}
}

// membersWithRecords counts the members of the ISR that have all of a producer's records.
func membersWithRecords(s *produce.State, p *produce.Producer) int {
	n := 0
	for i := range s.Replicas {
		if s.Replicas[i].InISR && s.Replicas[i].LEO >= p.Need {
			n++
		}
	}
	return n
}

func deadlineFaults() []produceFault {
	return []produceFault{
		{name: "a timeout is rounded up to whole seconds", rule: "Deadline", apply: func(r *produce.Rules) {
			r.Deadline = func(arrival, timeout int64) int64 { return arrival + (timeout+999)/1000*1000 }
		}},
		{name: "a timeout is at most 500 ms", rule: "Deadline", apply: func(r *produce.Rules) {
			r.Deadline = func(arrival, timeout int64) int64 { return arrival + min(timeout, 500) }
		}},
		{name: "a deadline passes a millisecond early", rule: "Due", apply: func(r *produce.Rules) {
			r.Due = func(deadline, now int64) bool { return deadline-1 <= now }
		}},
		{name: "of equal deadlines, that of the latest request expires first", rule: "Earlier", apply: func(r *produce.Rules) {
			r.Earlier = func(a, b produce.Timer) bool {
				return a.Deadline < b.Deadline || a.Deadline == b.Deadline && a.Arrival > b.Arrival
			}
		}},
		{name: "the latest deadline expires first", rule: "Earlier", apply: func(r *produce.Rules) {
			r.Earlier = func(a, b produce.Timer) bool { return a.Deadline > b.Deadline }
		}},
		{name: "the time of expiry is a millisecond after the deadline", rule: "ExpiryTime", apply: func(r *produce.Rules) {
			r.ExpiryTime = func(deadline, _ int64) int64 { return deadline + 1 }
		}},
		{name: "a timeout has OFFSET=0", rule: "OffsetAtTimeout", apply: func(r *produce.Rules) {
			r.OffsetAtTimeout = func(int64) int64 { return 0 }
		}},
	}
}

func consumerFaults() []produceFault {
	return []produceFault{
		{name: "consumers read to one below the HW", rule: "Readable", apply: func(r *produce.Rules) {
			r.Readable = func(s *produce.State) int64 { return max(0, s.HW-1) }
		}},
		{name: "min is counted from the beginning of the log", rule: "Enough", apply: func(r *produce.Rules) {
			r.Enough = func(_ *produce.State, readable int64, c *produce.Consumer) bool { return readable >= c.Min }
		}},
		{name: "half of min is enough", rule: "Enough", apply: func(r *produce.Rules) {
			r.Enough = func(_ *produce.State, readable int64, c *produce.Consumer) bool {
				return 2*(readable-c.Offset) >= c.Min
			}
		}},
		{name: "no consumer gets more than min", rule: "Served", apply: func(r *produce.Rules) {
			r.Served = func(readable int64, c *produce.Consumer) int64 { return min(readable-c.Offset, c.Min) }
		}},
		{name: "at most one consumer is answered per command", rule: "ConsumersTurn", apply: func(r *produce.Rules) {
			correct := r.ConsumersTurn
			r.ConsumersTurn = func(order []int, ready []bool) []int {
				order = correct(order, ready)
				return order[:min(1, len(order))]
			}
		}},
		{name: "the latest consumer is answered first", rule: "ConsumersTurn", apply: func(r *produce.Rules) {
			correct := r.ConsumersTurn
			r.ConsumersTurn = func(order []int, ready []bool) []int {
				order = correct(order, ready)
				slices.Reverse(order)
				return order
			}
		}},
		{name: "an empty answer is not sent", rule: "AtEndOfWait", apply: func(r *produce.Rules) {
			r.AtEndOfWait = func(records int64) (served int64, answered bool) { return records, records > 0 }
		}},
		{name: "waiting consumers get no error at RESIGN", rule: "AtResign", apply: func(r *produce.Rules) {
			r.AtResign = func(toConsumer bool) produce.ResignOutcome {
				if toConsumer {
					return produce.ResignOutcome{Error: produce.None}
				}
				return produce.ResignOutcome{Error: produce.NotLeaderOrFollower}
			}
		}},
	}
}

// produceReplicationFaults returns faults in replication, and in the actions that a command performs. The produce track takes
// its rules of replication from the isr track, and keeps them in the field Lesson of [produce.Rules].
func produceReplicationFaults() []produceFault {
	inISRRules := func(name string, edit func(*isr.Rules)) produceFault {
		return produceFault{name: name, rule: "Lesson", apply: func(r *produce.Rules) { edit(&r.Lesson) }}
	}
	return []produceFault{
		inISRRules("the HW waits for all replicas", func(r *isr.Rules) {
			r.HighWatermark = func(_ *isr.Config, s *isr.State, _ int64) int64 {
				return sortedLEOs(s, func(int) bool { return true })[0]
			}
		}),
		inISRRules("a follower leaves when its lag equals the limit", func(r *isr.Rules) {
			r.Leaves = func(c *isr.Config, s *isr.State, i int, now int64) bool {
				return i != isr.Leader && now-s.Replicas[i].LastCaughtUpTime >= c.LagMax
			}
		}),
		inISRRules("no follower ever rejoins", func(r *isr.Rules) {
			r.Joins = func(*isr.Config, *isr.State, int, int64) bool { return false }
		}),
		inISRRules("a follower needs the whole log to join", func(r *isr.Rules) {
			r.Joins = func(_ *isr.Config, s *isr.State, i int, _ int64) bool { return s.Replicas[i].LEO >= s.LeaderLEO() }
		}),
		{name: "FETCH runs the check", rule: "Steps", apply: func(r *produce.Rules) {
			r.Steps.Fetch = slices.Insert(slices.Clone(r.Steps.Fetch), 1, produce.ShrinkISR)
		}},
		{name: "PRODUCE wakes no consumer", rule: "Steps", apply: func(r *produce.Rules) {
			r.Steps.Produce = slices.DeleteFunc(slices.Clone(r.Steps.Produce), func(a produce.Action) bool { return a == produce.WakeConsumers })
		}},
	}
}

package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// This file holds the decoys for when and in which order requests are answered, for timeouts, and for consumers. The
// constants in the wrong rules are arbitrary.

// extraWaitConditions returns decoys that combine Rules.Reached, which decides whether a producer
// can stop waiting, with another condition, using either && or ||.
func extraWaitConditions() []mutator {
	var variants []mutator
	for _, holds := range []func(c *produce.Config, s *produce.State, p *produce.Producer) bool{
		func(_ *produce.Config, s *produce.State, _ *produce.Producer) bool { return s.ISRSize() > 1 },
		func(_ *produce.Config, s *produce.State, _ *produce.Producer) bool { return s.ISRSize() == 1 },
		func(c *produce.Config, s *produce.State, _ *produce.Producer) bool {
			return s.ISRSize() == len(c.Replicas)
		},
		func(c *produce.Config, s *produce.State, _ *produce.Producer) bool { return s.ISRSize() >= c.MinISR },
		func(c *produce.Config, s *produce.State, _ *produce.Producer) bool { return s.ISRSize() < c.MinISR },
		func(_ *produce.Config, s *produce.State, _ *produce.Producer) bool { return s.HW == s.LeaderLEO() },
		func(_ *produce.Config, s *produce.State, p *produce.Producer) bool { return s.HW > p.Base }, // the HW has passed the first record
	} {
		for _, useAnd := range []bool{true, false} {
			variants = append(variants, func(r *produce.Rules) {
				reached := r.Reached
				r.Reached = func(c *produce.Config, s *produce.State, p *produce.Producer) bool {
					if useAnd {
						return reached(c, s, p) && holds(c, s, p)
					}
					return reached(c, s, p) || holds(c, s, p)
				}
			})
		}
	}
	return variants
}

// wrongAnswerOrders returns decoys that answer only the first or last few of the requests that are
// ready, in either order, and one that answers all of them in reverse. field selects the rule to
// replace: ProducersTurn or ConsumersTurn.
func wrongAnswerOrders(field func(*produce.Rules) *orderRule) []mutator {
	correct := produce.CorrectRules().ProducersTurn
	var rules []orderRule
	for _, limit := range []int{1, 2, 3} {
		first := func(order []int, ready []bool) []int {
			order = correct(order, ready)
			return order[:min(limit, len(order))]
		}
		last := func(order []int, ready []bool) []int {
			order = correct(order, ready)
			return order[max(0, len(order)-limit):]
		}
		rules = append(rules, first, last, reversed(first), reversed(last))
	}
	var variants []mutator
	for _, rule := range append(rules, reversed(correct)) {
		variants = append(variants, func(r *produce.Rules) { *field(r) = rule })
	}
	return variants
}

// timeDecoys returns the decoys for deadlines, and for the error and the offset in an answer.
// Rules.Due reports whether a deadline has passed, and Rules.Earlier which of two requests expires
// first.
func timeDecoys() []Mistake {
	var deadlines, dueTests, expiryTimes []mutator
	for _, adjust := range []func(timeout int64) int64{
		func(timeout int64) int64 { return timeout + 1 },
		func(timeout int64) int64 { return max(0, timeout-1) },
		func(timeout int64) int64 { return 2 * timeout },
		func(timeout int64) int64 { return timeout / 2 },
		func(timeout int64) int64 { return timeout / 1000 },
		func(timeout int64) int64 { return timeout / 1000 * 1000 },
		func(timeout int64) int64 { return (timeout + 999) / 1000 * 1000 },
		func(timeout int64) int64 { return (timeout + 9) / 10 * 10 },
		func(timeout int64) int64 { return max(timeout, 1) },
		func(timeout int64) int64 { return max(timeout, 100) },
		func(timeout int64) int64 { return min(timeout, 100) },
		func(timeout int64) int64 { return min(timeout, 500) },
		func(timeout int64) int64 { return min(timeout, 1000) },
	} {
		deadlines = append(deadlines, func(r *produce.Rules) {
			r.Deadline = func(arrival, timeout int64) int64 { return arrival + adjust(timeout) }
		})
	}
	for _, early := range []int64{-10, -2, 1, 2, 10} {
		dueTests = append(dueTests, func(r *produce.Rules) {
			r.Due = func(deadline, t int64) bool { return deadline-early <= t }
		})
	}
	for _, delay := range []int64{-1, 1} {
		expiryTimes = append(expiryTimes, func(r *produce.Rules) { r.ExpiryTime = func(deadline, _ int64) int64 { return deadline + delay } })
	}
	return []Mistake{
		reference.Decoy("Deadline", deadlines...),
		reference.Decoy("Due", dueTests...),
		reference.Decoy("ExpiryTime", expiryTimes...),
		reference.Decoy("Earlier", wrongExpiryOrders()...),
		reference.Decoy("TimeoutError", reference.Except(wrongTimeoutErrors(), 2, 3, 16, 17)...),
		reference.Decoy("OffsetOnSuccess",
			wrongOffsets(func(r *produce.Rules) *offsetRule { return &r.OffsetOnSuccess })...),
		reference.Decoy("OffsetAfterAppend",
			wrongOffsets(func(r *produce.Rules) *offsetRule { return &r.OffsetAfterAppend })...),
		reference.Decoy("OffsetAtTimeout",
			wrongOffsets(func(r *produce.Rules) *offsetRule { return &r.OffsetAtTimeout })...),
		reference.Decoy("OffsetAtResign",
			wrongOffsets(func(r *produce.Rules) *offsetRule { return &r.OffsetAtResign })...),
	}
}

// offsetRule is the type of the rules that compute the OFFSET field of a producer's answer.
type offsetRule = func(base int64) int64

// wrongOffsets returns two decoys for one of the rules that compute the OFFSET in a producer's answer: one always
// reports 0, and one reports an offset that is one too high. field selects the rule.
func wrongOffsets(field func(*produce.Rules) *offsetRule) []mutator {
	return []mutator{
		func(r *produce.Rules) { *field(r) = func(int64) int64 { return 0 } },
		func(r *produce.Rules) { *field(r) = func(base int64) int64 { return base + 1 } },
	}
}

// wrongExpiryOrders returns decoys that expire requests in a wrong order of deadline or of arrival.
func wrongExpiryOrders() []mutator {
	type rule = func(a, b produce.Timer) bool
	return reference.VariantPer([]rule{
		func(a, b produce.Timer) bool {
			return a.Deadline < b.Deadline || a.Deadline == b.Deadline && a.Arrival > b.Arrival
		},
		func(a, b produce.Timer) bool {
			return a.Deadline > b.Deadline || a.Deadline == b.Deadline && a.Arrival < b.Arrival
		},
		func(a, b produce.Timer) bool { return a.Deadline > b.Deadline },
		func(a, b produce.Timer) bool { return a.Arrival > b.Arrival },
	}, func(r *produce.Rules, earlier rule) { r.Earlier = earlier })
}

// wrongTimeoutErrors returns decoys that answer a timeout with another error, always or if the ISR
// is small.
func wrongTimeoutErrors() []mutator {
	var variants []mutator
	for _, bound := range sizeBounds {
		for _, err := range errorsAfterAppend {
			variants = append(variants, func(r *produce.Rules) {
				r.TimeoutError = func(c *produce.Config, s *produce.State, _ *produce.Producer) produce.Error {
					if s.ISRSize() < bound(c) {
						return err
					}
					return produce.RequestTimedOut
				}
			})
		}
	}
	for _, err := range []produce.Error{produce.None, produce.NotEnoughReplicasAfterAppend} {
		variants = append(variants, func(r *produce.Rules) {
			r.TimeoutError = func(*produce.Config, *produce.State, *produce.Producer) produce.Error { return err }
		})
	}
	return variants
}

// consumerDecoys returns the decoys for consumers and for RESIGN. The decoys for consumers replace four rules: up to
// which offset a consumer reads (Readable), when it stops waiting (Enough), how many records it gets (Served), and how
// it is answered at its deadline (AtEndOfWait).
func consumerDecoys() []Mistake {
	var readLimits, enough, served []mutator
	for _, limit := range []func(s *produce.State) int64{
		func(s *produce.State) int64 { return max(0, s.HW-1) },
		func(s *produce.State) int64 { return min(s.HW+1, s.LeaderLEO()) },
		func(s *produce.State) int64 { return (s.HW + s.LeaderLEO()) / 2 },
		func(s *produce.State) int64 { return s.Replicas[len(s.Replicas)-1].LEO },
		func(s *produce.State) int64 { return s.Replicas[min(1, len(s.Replicas)-1)].LEO },
	} {
		readLimits = append(readLimits, func(r *produce.Rules) { r.Readable = limit })
	}
	for _, isEnough := range []func(records int64, c *produce.Consumer) bool{
		func(records int64, c *produce.Consumer) bool { return records+c.Offset >= c.Min },
		func(records int64, c *produce.Consumer) bool { return 2*records >= c.Min },
		func(records int64, c *produce.Consumer) bool { return records >= c.Min-1 },
		func(records int64, c *produce.Consumer) bool { return records >= c.Min+2 },
		func(records int64, c *produce.Consumer) bool { return records >= max(c.Min, 1) },
		func(records int64, c *produce.Consumer) bool { return records >= min(c.Min, 2) },
		func(records int64, c *produce.Consumer) bool { return records == c.Min },
		func(int64, *produce.Consumer) bool { return false },
	} {
		enough = append(enough, func(r *produce.Rules) {
			r.Enough = func(_ *produce.State, readable int64, c *produce.Consumer) bool {
				return isEnough(readable-c.Offset, c)
			}
		})
	}
	for _, recordsServed := range []func(records int64, c *produce.Consumer) int64{
		func(records int64, c *produce.Consumer) int64 { return min(records, c.Min) },
		func(records int64, c *produce.Consumer) int64 { return min(records, max(c.Min, 1)) },
		func(_ int64, c *produce.Consumer) int64 { return c.Min },
		func(records int64, _ *produce.Consumer) int64 { return min(records, 1) },
		func(records int64, _ *produce.Consumer) int64 { return max(0, records-1) },
		func(records int64, _ *produce.Consumer) int64 { return records + 1 },
		func(records int64, c *produce.Consumer) int64 { return records + c.Offset },
	} {
		served = append(served, func(r *produce.Rules) {
			r.Served = func(readable int64, c *produce.Consumer) int64 { return recordsServed(readable-c.Offset, c) }
		})
	}
	return []Mistake{
		reference.Decoy("Readable", readLimits...),
		reference.Decoy("Enough", enough...),
		reference.Decoy("Served", served...),
		reference.Decoy("AtEndOfWait",
			func(r *produce.Rules) { r.AtEndOfWait = func(n int64) (int64, bool) { return n, n > 0 } },
			func(r *produce.Rules) { r.AtEndOfWait = func(n int64) (int64, bool) { return min(n, 1), true } },
			func(r *produce.Rules) { r.AtEndOfWait = func(n int64) (int64, bool) { return n, n == 0 } },
		),
		reference.Decoy("AtResign", reference.Except(mixedResignOutcomes(), 0, 1, 2, 3, 5)...),
	}
}

// mixedResignOutcomes returns decoys that treat waiting consumers and waiting producers differently
// at RESIGN.
func mixedResignOutcomes() []mutator {
	outcomes := []produce.ResignOutcome{
		{Error: produce.NotLeaderOrFollower}, {Error: produce.None}, {Error: produce.RequestTimedOut}, {Silent: true}, {Waits: true},
	}
	var variants []mutator
	for i, forConsumers := range outcomes {
		for k, forProducers := range outcomes {
			if i == k {
				continue
			}
			variants = append(variants, func(r *produce.Rules) {
				r.AtResign = func(toConsumer bool) produce.ResignOutcome {
					if toConsumer {
						return forConsumers
					}
					return forProducers
				}
			})
		}
	}
	return variants
}

// wrongStepOrders returns decoys that remove, add or move a step of one command.
func wrongStepOrders() []mutator {
	lists := []func(*produce.Steps) *[]produce.Action{
		func(s *produce.Steps) *[]produce.Action { return &s.Append },
		func(s *produce.Steps) *[]produce.Action { return &s.Fetch },
		func(s *produce.Steps) *[]produce.Action { return &s.Status },
		func(s *produce.Steps) *[]produce.Action { return &s.Produce },
		func(s *produce.Steps) *[]produce.Action { return &s.Consume },
	}
	var variants []mutator
	correct := produce.CorrectRules().Steps
	for _, list := range lists {
		for _, action := range []produce.Action{produce.RaiseHW, produce.WakeConsumers, produce.WakeProducers} {
			if slices.Contains(*list(&correct), action) {
				variants = append(variants, func(r *produce.Rules) { steps := list(&r.Steps); *steps = steplist.Without(*steps, action) })
			}
		}
		for _, raiseAndWake := range []bool{false, true} {
			variants = append(variants, func(r *produce.Rules) {
				steps := list(&r.Steps)
				*steps = steplist.Prepend(*steps, produce.ShrinkISR)
				if raiseAndWake {
					*steps = steplist.Prepend(steplist.Without(*steps, produce.ShrinkISR), produce.ShrinkISR, produce.RaiseHW, produce.WakeConsumers, produce.WakeProducers)
				}
			})
		}
	}
	return append(variants,
		func(r *produce.Rules) {
			r.Steps.Fetch = moveBeforeOrDrop(r.Steps.Fetch, produce.RaiseHW, produce.RecordFetch)
		},
		func(r *produce.Rules) {
			r.Steps.Fetch = moveBeforeOrDrop(r.Steps.Fetch, produce.RaiseHW, produce.JoinFetcher)
		},
		func(r *produce.Rules) {
			r.Steps.Fetch = moveBeforeOrDrop(r.Steps.Fetch, produce.RecordFetch, produce.CreditCaughtUp)
		},
		func(r *produce.Rules) {
			r.Steps.Status = moveBeforeOrDrop(r.Steps.Status, produce.Print, produce.ShrinkISR)
		},
	)
}

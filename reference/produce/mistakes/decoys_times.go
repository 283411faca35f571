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
	type rule = func(c *produce.Config, isrSize int, reached bool) bool
	return reference.VariantPer([]rule{
		func(_ *produce.Config, isrSize int, reached bool) bool { return reached && isrSize > 1 },
		func(_ *produce.Config, isrSize int, reached bool) bool { return reached && isrSize == 1 },
		func(c *produce.Config, isrSize int, reached bool) bool { return reached && isrSize == len(c.Replicas) },
		func(c *produce.Config, isrSize int, reached bool) bool { return reached || isrSize == len(c.Replicas) },
		func(c *produce.Config, isrSize int, reached bool) bool { return reached && isrSize < c.MinISR },
	}, func(r *produce.Rules, combined rule) {
		reached := r.Reached
		r.Reached = func(c *produce.Config, s *produce.State, p *produce.Producer) bool {
			return combined(c, s.ISRSize(), reached(c, s, p))
		}
	})
}

func wrongProducerOrders() []mutator {
	rules := append([]orderRule{lastReady(1), reversed(lastReady(1))}, partialOrders(2, 3)...)
	return reference.VariantPer(rules, func(r *produce.Rules, rule orderRule) { r.ProducersTurn = rule })
}

func wrongConsumerOrders() []mutator {
	rules := append(partialOrders(1, 2, 3), reversed(produce.CorrectRules().ProducersTurn))
	return reference.VariantPer(rules, func(r *produce.Rules, rule orderRule) { r.ConsumersTurn = rule })
}

// partialOrders returns rules that answer only the first or last few of the requests that are ready, in either order.
func partialOrders(limits ...int) (rules []orderRule) {
	for _, limit := range limits {
		first, last := firstReady(limit), lastReady(limit)
		rules = append(rules, first, last, reversed(first), reversed(last))
	}
	return rules
}

func firstReady(limit int) orderRule {
	correct := produce.CorrectRules().ProducersTurn
	return func(order []int, ready []bool) []int {
		order = correct(order, ready)
		return order[:min(limit, len(order))]
	}
}

func lastReady(limit int) orderRule {
	correct := produce.CorrectRules().ProducersTurn
	return func(order []int, ready []bool) []int {
		order = correct(order, ready)
		return order[max(0, len(order)-limit):]
	}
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
		reference.Decoy("TimeoutError", wrongTimeoutErrors()...),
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
	for bound := range numSizeBounds {
		if bound == belowMinISR || bound == two {
			continue
		}
		for _, err := range errorsAfterAppend {
			variants = append(variants, func(r *produce.Rules) {
				r.TimeoutError = func(c *produce.Config, s *produce.State, _ *produce.Producer) produce.Error {
					if bound.exceeds(c, s) {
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
		reference.Decoy("AtResign", mixedResignOutcomes()...),
	}
}

// mixedResignOutcomes returns decoys that treat waiting consumers and waiting producers differently
// at RESIGN.
func mixedResignOutcomes() []mutator {
	correct := produce.ResignOutcome{Error: produce.NotLeaderOrFollower}
	served := produce.ResignOutcome{Error: produce.None}
	timedOut := produce.ResignOutcome{Error: produce.RequestTimedOut}
	wrong := []produce.ResignOutcome{served, timedOut, {Silent: true}, {Waits: true}}
	var variants []mutator
	for _, forConsumers := range wrong {
		for _, forProducers := range append([]produce.ResignOutcome{correct}, wrong...) {
			if forConsumers == forProducers || forConsumers == served && forProducers == timedOut {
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
	type steps = []produce.Action
	type edit = steplist.Edit[produce.Action]
	noRaise := steplist.Removing(produce.RaiseHW)
	noConsumers, noProducers := steplist.Removing(produce.WakeConsumers), steplist.Removing(produce.WakeProducers)
	shrinkFirst := func(s steps) steps { return steplist.Prepend(s, produce.ShrinkISR) }
	checkFirst := func(s steps) steps {
		rest := steplist.Without(s, produce.ShrinkISR)
		return steplist.Prepend(rest, produce.ShrinkISR, produce.RaiseHW, produce.WakeConsumers, produce.WakeProducers)
	}
	variants := slices.Concat(
		reference.VariantPer([]edit{noRaise, noConsumers, shrinkFirst, checkFirst},
			func(r *produce.Rules, e edit) { r.Steps.Append = e(r.Steps.Append) }),
		reference.VariantPer([]edit{noRaise, noConsumers, noProducers, shrinkFirst, checkFirst},
			func(r *produce.Rules, e edit) { r.Steps.Fetch = e(r.Steps.Fetch) }),
		reference.VariantPer([]edit{noRaise, checkFirst},
			func(r *produce.Rules, e edit) { r.Steps.Status = e(r.Steps.Status) }),
		reference.VariantPer([]edit{noRaise, noConsumers, checkFirst},
			func(r *produce.Rules, e edit) { r.Steps.Produce = e(r.Steps.Produce) }),
		reference.VariantPer([]edit{shrinkFirst, checkFirst},
			func(r *produce.Rules, e edit) { r.Steps.Consume = e(r.Steps.Consume) }),
	)
	return append(variants,
		func(r *produce.Rules) {
			r.Steps.Fetch = moveBeforeOrDrop(r.Steps.Fetch, produce.RaiseHW, produce.RecordFetch)
		},
		func(r *produce.Rules) {
			r.Steps.Fetch = moveBeforeOrDrop(r.Steps.Fetch, produce.RecordFetch, produce.CreditCaughtUp)
		},
		func(r *produce.Rules) {
			r.Steps.Status = moveBeforeOrDrop(r.Steps.Status, produce.Print, produce.ShrinkISR)
		},
	)
}

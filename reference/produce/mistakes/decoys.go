package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
	isrmistakes "isrgrade/reference/isr/mistakes"
	"isrgrade/reference/produce"
)

// This file defines the decoys (see [reference.Metadata.IsDecoy]): rules with a different bound, order or constant.

// mutator changes a set of rules in place.
type mutator = func(*produce.Rules)

func decoys() []Mistake {
	return slices.Concat([]Mistake{
		reference.WrappingDecoy("Lesson", isrMistakes()...), // Lesson holds the rules of the isr track
		reference.Decoy("Base", wrongBaseOffsets()...),
		reference.Decoy("Need", wrongRequiredOffsets()...),
		reference.Decoy("Refuses", reference.Except(wrongRefusals(), 0, 1, 7)...),
		reference.Decoy("AfterRefusal", func(r *produce.Rules) {
			r.AfterRefusal = func(s *produce.State, _ int64) { s.Replicas[produce.Leader].LEO++ }
		}),
		reference.Decoy("ErrorAtOnce", reference.Except(wrongImmediateErrors(), 0, 1)...),
		reference.Decoy("Reached", reference.Except(wrongQuorums(), 0, 4, 9, 11, 13, 15, 18, 27, 30, 34)...),
		reference.WrappingDecoy("Reached", reference.Except(extraWaitConditions(), 1, 3, 6, 7, 9, 10, 11, 12, 13)...),
		reference.Decoy("ProducersTurn",
			reference.Except(wrongAnswerOrders(func(r *produce.Rules) *orderRule { return &r.ProducersTurn }),
				0, 2, 12)...),
		reference.Decoy("ConsumersTurn",
			wrongAnswerOrders(func(r *produce.Rules) *orderRule { return &r.ConsumersTurn })...),
		reference.Decoy("ErrorAtHW", wrongErrorsAtHW()...),
	}, timeDecoys(), consumerDecoys(), []Mistake{
		reference.Decoy(stepsField, reference.Except(wrongStepOrders(), 2, 11, 12, 13, 17, 18, 23)...),
	})
}

// isrMistakes returns the isr track's mistakes for use as decoys in this track, and one more decoy that doubles
// LAG_MAX. It skips the mistakes in the list omitted, and those that change isr.Rules.Steps, which this track does not
// use.
func isrMistakes() []mutator {
	omitted := []string{
		"never-shrinks", "lag-in-time-and-records/2", "lag-by-record-age", "never-caught-up-exempt",
		"hw-frozen-below-min-isr", "hw-waits-for-joiners", "offsets-in-32-bits",
	}
	var variants []mutator
	for _, m := range isrmistakes.All() {
		if m.Replaces == "Steps" {
			continue
		}
		for variant, apply := range slices.Insert(m.Variants, 0, m.Apply) {
			if !slices.Contains(omitted, reference.NameOf(m.ID, variant)) {
				variants = append(variants, func(r *produce.Rules) { apply(&r.Lesson) })
			}
		}
	}
	return append(variants, func(r *produce.Rules) {
		r.Lesson.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
			return i != isr.Leader && t-s.Replicas[i].LastCaughtUpTime > 2*c.LagMax
		}
	})
}

// wrongBaseOffsets returns decoys that report a wrong OFFSET for a request whose n records were appended at offset leo.
func wrongBaseOffsets() []mutator {
	type rule = func(leo, n int64) int64
	return reference.VariantPer([]rule{
		func(leo, _ int64) int64 { return leo + 1 },
		func(leo, _ int64) int64 { return leo - 1 },
		func(leo, n int64) int64 { return leo + n + 1 },
		func(_, n int64) int64 { return n },
		func(int64, int64) int64 { return 0 },
	}, func(r *produce.Rules, base rule) { r.Base = base })
}

// wrongRequiredOffsets returns decoys that vary the offset that the HW must reach before a waiting producer is answered.
func wrongRequiredOffsets() []mutator {
	type rule = func(leo, n int64) int64
	return reference.VariantPer([]rule{
		func(leo, _ int64) int64 { return leo },
		func(leo, _ int64) int64 { return leo + 2 },
		func(leo, n int64) int64 { return leo + (n+1)/2 },
		func(leo, n int64) int64 { return leo + 2*n },
		func(leo, n int64) int64 { return leo + n + 2 },
		func(_, n int64) int64 { return n },
	}, func(r *produce.Rules, need rule) { r.Need = need })
}

// sizeBound computes a number that the size of the ISR can be compared with.
type sizeBound func(c *produce.Config) int

// sizeBounds holds the numbers that decoys compare the size of the ISR with. The first is the correct one, MIN_ISR.
var sizeBounds = []sizeBound{
	func(c *produce.Config) int { return c.MinISR },
	func(c *produce.Config) int { return c.MinISR - 1 },
	func(c *produce.Config) int { return c.MinISR + 1 },
	func(c *produce.Config) int { return len(c.Replicas) },
	func(c *produce.Config) int { return len(c.Replicas) - 1 },
	func(c *produce.Config) int { return len(c.Replicas)/2 + 1 },
	func(c *produce.Config) int { return min(c.MinISR+1, len(c.Replicas)) },
	func(c *produce.Config) int { return max(c.MinISR, len(c.Replicas)/2+1) },
	func(*produce.Config) int { return 2 },
	func(c *produce.Config) int { return max(c.MinISR, 2) },
}

// wrongRefusals returns decoys that vary which requests are refused, and below which size of the
// ISR.
func wrongRefusals() []mutator {
	var variants []mutator
	for i, bound := range sizeBounds {
		for _, minAcks := range []produce.Acks{produce.AcksNone, produce.AcksOne, produce.AcksAll} {
			if i == 0 && minAcks == produce.AcksAll {
				continue // this combination is the correct rule, not a decoy
			}
			variants = append(variants, func(r *produce.Rules) {
				r.Refuses = func(c *produce.Config, s *produce.State, acks produce.Acks) bool {
					return acks >= minAcks && s.ISRSize() < bound(c)
				}
			})
		}
	}
	return variants
}

var errorsAfterAppend = []produce.Error{produce.NotEnoughReplicasAfterAppend, produce.NotEnoughReplicas}

// wrongImmediateErrors returns decoys for an acks=all request that does not have to wait for the HW. They answer it with
// an error if the ISR is smaller than some bound.
func wrongImmediateErrors() []mutator {
	var variants []mutator
	for _, bound := range sizeBounds[1:] {
		for _, err := range errorsAfterAppend {
			variants = append(variants, func(r *produce.Rules) { r.ErrorAtOnce = errorBelow(bound, err) })
		}
	}
	return variants
}

// wrongErrorsAtHW returns decoys that give a request that has waited for the HW an error if the ISR is smaller than
// some bound. They combine each of sizeBounds with each of three errors. Two combinations with the correct bound,
// sizeBounds[0], are skipped: NOT_ENOUGH_REPLICAS_AFTER_APPEND is the correct rule, and NOT_ENOUGH_REPLICAS is the
// mistake after-append-before-name.
func wrongErrorsAtHW() []mutator {
	var variants []mutator
	for i, bound := range sizeBounds {
		for _, err := range append(slices.Clone(errorsAfterAppend), produce.RequestTimedOut) {
			if i > 0 || err == produce.RequestTimedOut {
				variants = append(variants, func(r *produce.Rules) { r.ErrorAtHW = errorBelow(bound, err) })
			}
		}
	}
	return variants
}

// errorBelow returns a rule that returns err if the ISR is smaller than bound.
func errorBelow(bound sizeBound, err produce.Error) func(*produce.Config, *produce.State) produce.Error {
	return func(c *produce.Config, s *produce.State) produce.Error {
		if s.ISRSize() < bound(c) {
			return err
		}
		return produce.None
	}
}

// wrongQuorums returns decoys that vary which replicas must have a producer's records before it is
// answered, and how many of them. The records end at the offset p.Need.
func wrongQuorums() []mutator {
	var variants []mutator
	for _, isVoter := range []func(s *produce.State, i int) bool{
		func(s *produce.State, i int) bool { return s.Replicas[i].InISR },
		func(*produce.State, int) bool { return true },
		func(s *produce.State, i int) bool { return i != produce.Leader && s.Replicas[i].InISR },
		func(_ *produce.State, i int) bool { return i != produce.Leader },
	} {
		for _, enough := range []func(c *produce.Config, have, total int) bool{
			func(_ *produce.Config, have, total int) bool { return have >= total },
			func(_ *produce.Config, have, total int) bool { return have >= total-1 },
			func(_ *produce.Config, have, total int) bool { return 2*have > total },
			func(_ *produce.Config, have, total int) bool { return 2*have >= total },
			func(_ *produce.Config, have, total int) bool { return have >= min(1, total) },
			func(_ *produce.Config, have, total int) bool { return have >= min(2, total) },
			func(c *produce.Config, have, _ int) bool { return have >= c.MinISR },
			func(c *produce.Config, have, _ int) bool { return have >= c.MinISR-1 },
			func(c *produce.Config, have, total int) bool { return have >= min(c.MinISR+1, total) },
		} {
			variants = append(variants, func(r *produce.Rules) {
				r.Reached = func(c *produce.Config, s *produce.State, p *produce.Producer) bool {
					total := countReplicas(s, func(i int) bool { return isVoter(s, i) })
					have := countReplicas(s, func(i int) bool { return isVoter(s, i) && s.Replicas[i].LEO >= p.Need })
					return enough(c, have, total)
				}
			})
		}
	}
	const firstFollower, lastReplica = 1, -1
	return append(variants, waitForOneReplica(firstFollower), waitForOneReplica(lastReplica))
}

// waitForOneReplica returns a decoy that answers a producer as soon as one particular replica has
// its records. A negative index counts from the end of the list of replicas.
func waitForOneReplica(index int) mutator {
	return func(r *produce.Rules) {
		r.Reached = func(_ *produce.Config, s *produce.State, p *produce.Producer) bool {
			i := (index + len(s.Replicas)) % len(s.Replicas)
			return s.Replicas[i].LEO >= p.Need
		}
	}
}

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
		reference.Decoy("Refuses", wrongRefusals()...),
		reference.Decoy("AfterRefusal", func(r *produce.Rules) {
			r.AfterRefusal = func(s *produce.State, _ int64) { s.Replicas[produce.Leader].LEO++ }
		}),
		reference.Decoy("ErrorAtOnce", wrongImmediateErrors()...),
		reference.Decoy("Reached", wrongQuorums()...),
		reference.WrappingDecoy("Reached", extraWaitConditions()...),
		reference.Decoy("ProducersTurn", wrongProducerOrders()...),
		reference.Decoy("ConsumersTurn", wrongConsumerOrders()...),
		reference.Decoy("ErrorAtHW", wrongErrorsAtHW()...),
	}, timeDecoys(), consumerDecoys(), []Mistake{
		reference.Decoy(stepsField, wrongStepOrders()...),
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

// A sizeBound is a number that decoys compare the size of the ISR with.
type sizeBound int

const (
	atMinISR sizeBound = iota // the correct one
	belowMinISR
	aboveMinISR
	allReplicas
	allButOneReplica
	majority
	aboveMinISRIfPossible
	minISRAndMajority
	two
	minISRAndTwo
	numSizeBounds
)

// exceeds reports whether the ISR is smaller than the bound.
func (b sizeBound) exceeds(c *produce.Config, s *produce.State) bool {
	n := len(c.Replicas)
	values := [numSizeBounds]int{
		atMinISR: c.MinISR, belowMinISR: c.MinISR - 1, aboveMinISR: c.MinISR + 1,
		allReplicas: n, allButOneReplica: n - 1, majority: n/2 + 1,
		aboveMinISRIfPossible: min(c.MinISR+1, n), minISRAndMajority: max(c.MinISR, n/2+1),
		two: 2, minISRAndTwo: max(c.MinISR, 2),
	}
	return s.ISRSize() < values[b]
}

// wrongRefusals returns decoys that vary which requests are refused, and below which size of the
// ISR.
func wrongRefusals() []mutator {
	var variants []mutator
	for bound := range numSizeBounds {
		for _, minAcks := range []produce.Acks{produce.AcksNone, produce.AcksOne, produce.AcksAll} {
			if bound == atMinISR || bound == aboveMinISR && minAcks == produce.AcksAll {
				continue
			}
			variants = append(variants, func(r *produce.Rules) {
				r.Refuses = func(c *produce.Config, s *produce.State, acks produce.Acks) bool {
					return acks >= minAcks && bound.exceeds(c, s)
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
	for bound := aboveMinISR; bound < numSizeBounds; bound++ {
		for _, err := range errorsAfterAppend {
			variants = append(variants, func(r *produce.Rules) { r.ErrorAtOnce = errorBelow(bound, err) })
		}
	}
	return variants
}

// wrongErrorsAtHW returns decoys that give a request that has waited for the HW an error if the ISR is smaller than
// some bound. They combine each bound with each of three errors. Two combinations with the correct bound are skipped:
// NOT_ENOUGH_REPLICAS_AFTER_APPEND is the correct rule, and NOT_ENOUGH_REPLICAS is the mistake
// after-append-before-name.
func wrongErrorsAtHW() []mutator {
	var variants []mutator
	for bound := range numSizeBounds {
		for _, err := range append(slices.Clone(errorsAfterAppend), produce.RequestTimedOut) {
			if bound != atMinISR || err == produce.RequestTimedOut {
				variants = append(variants, func(r *produce.Rules) { r.ErrorAtHW = errorBelow(bound, err) })
			}
		}
	}
	return variants
}

// errorBelow returns a rule that returns err if the ISR is smaller than bound.
func errorBelow(bound sizeBound, err produce.Error) func(*produce.Config, *produce.State) produce.Error {
	return func(c *produce.Config, s *produce.State) produce.Error {
		if bound.exceeds(c, s) {
			return err
		}
		return produce.None
	}
}

// wrongQuorums returns decoys that vary which replicas must have a producer's records before it is
// answered, and how many of them. The records end at the offset p.Need.
func wrongQuorums() []mutator {
	allButOne := func(_ *produce.Config, have, total int) bool { return have >= total-1 }
	most := func(_ *produce.Config, have, total int) bool { return 2*have > total }
	half := func(_ *produce.Config, have, total int) bool { return 2*have >= total }
	anyOne := func(_ *produce.Config, have, total int) bool { return have >= min(1, total) }
	anyTwo := func(_ *produce.Config, have, total int) bool { return have >= min(2, total) }
	atMin := func(c *produce.Config, have, _ int) bool { return have >= c.MinISR }
	belowMin := func(c *produce.Config, have, _ int) bool { return have >= c.MinISR-1 }
	aboveMin := func(c *produce.Config, have, total int) bool { return have >= min(c.MinISR+1, total) }
	const firstFollower, lastReplica = 1, -1
	return slices.Concat(
		quorumsOf(func(s *produce.State, i int) bool { return s.Replicas[i].InISR },
			allButOne, most, half, anyTwo, atMin, belowMin, aboveMin),
		quorumsOf(func(*produce.State, int) bool { return true },
			allButOne, half, anyTwo, belowMin, aboveMin),
		quorumsOf(func(s *produce.State, i int) bool { return i != produce.Leader && s.Replicas[i].InISR },
			allButOne, most, half, anyOne, anyTwo, atMin, belowMin, aboveMin),
		quorumsOf(func(_ *produce.State, i int) bool { return i != produce.Leader },
			allButOne, most, anyOne, anyTwo, atMin, aboveMin),
		[]mutator{waitForOneReplica(firstFollower), waitForOneReplica(lastReplica)},
	)
}

// A quorum reports whether enough of the voters have a producer's records.
type quorum = func(c *produce.Config, have, total int) bool

func quorumsOf(isVoter func(s *produce.State, i int) bool, quorums ...quorum) []mutator {
	return reference.VariantPer(quorums, func(r *produce.Rules, enough quorum) {
		r.Reached = func(c *produce.Config, s *produce.State, p *produce.Producer) bool {
			total := countReplicas(s, func(i int) bool { return isVoter(s, i) })
			have := countReplicas(s, func(i int) bool { return isVoter(s, i) && s.Replicas[i].LEO >= p.Need })
			return enough(c, have, total)
		}
	})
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

// Package faults holds wrong rules that are in no catalogue. Programs simulated with them
// measure how often the diagnosis names a mistake that a program does not make.
//
// Each track has two sets of faults. The tuning faults may be used to improve the diagnosis. The held-out
// faults were written after the diagnosis's decoys (its unnamed wrong rules), and nothing may be tuned on
// them, so that they estimate the accuracy on unfamiliar programs.
package faults

import (
	"math/rand/v2"
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/failover"
	failovermistakes "isrgrade/reference/failover/mistakes"
	"isrgrade/reference/isr"
	isrmistakes "isrgrade/reference/isr/mistakes"
	"isrgrade/reference/kafka"
	kafkamistakes "isrgrade/reference/kafka/mistakes"
	"isrgrade/reference/produce"
	producemistakes "isrgrade/reference/produce/mistakes"
)

// Fault is a wrong rule that is not in the catalogue. The Fault that [None] returns changes no rule.
type Fault struct {
	Name string
	// Also lists the mistakes of the catalogue that are part of the fault. A diagnosis that names one of
	// them is not wrong.
	Also []string
	// HeldOut is set if the fault was written after the decoys and not used for tuning.
	HeldOut bool

	field string // the field of the rules that it replaces
	// model simulates programs. Its list of mutations has the track's faults first, then the catalogue.
	model *reference.Model
	// own holds the mutation in model that applies this fault.
	own []reference.Mutation
	// shifted is the number of faults in model. Adding it to an index in the catalogue gives the index in
	// model.
	shifted int
}

// None returns the Fault for programs that have only catalogued mistakes.
func None(exercise *gen.Exercise) Fault { return Fault{Name: "no fault", model: exercise.Model} }

// Simulator returns a simulated program that has the fault and, in addition, the given mistakes.
func (f Fault) Simulator(made ...reference.Mutation) reference.Simulator {
	made = slices.Clone(made)
	for i := range made {
		made[i].Entry += f.shifted
	}
	return f.model.NewPlayer(append(made, f.own...)...)
}

// Draw returns count random mistakes that are compatible with each other and the fault.
func (f Fault) Draw(random *rand.Rand, exercise *gen.Exercise, count int) []reference.Mutation {
	var drawn []reference.Mutation
	for len(drawn) < count {
		entry := random.IntN(len(exercise.Catalogue))
		conflicts := slices.ContainsFunc(drawn, func(m reference.Mutation) bool { return !exercise.Compatible(m.Entry, entry) })
		if !conflicts && exercise.Catalogue[entry].Replaces != f.field {
			drawn = append(drawn, reference.Mutation{Entry: entry, Variant: random.IntN(exercise.Ways[entry])})
		}
	}
	slices.SortFunc(drawn, func(a, b reference.Mutation) int { return a.Entry - b.Entry })
	return drawn
}

// Of returns the faults of a track.
func Of(exercise *gen.Exercise) []Fault {
	switch exercise.ID {
	case "produce":
		return erased(exercise, produce.Machine(), producemistakes.All(), produceFaults(), heldOutProduceFaults())
	case "kafka":
		return erased(exercise, kafka.Machine(), kafkamistakes.All(), kafkaFaults(), heldOutKafkaFaults())
	case "failover":
		return erased(exercise, failover.Machine(), failovermistakes.All(), failoverFaults(), heldOutFailoverFaults())
	}
	var catalogue []reference.Mistake[isr.Rules]
	for _, m := range isrmistakes.All() {
		words := reference.Metadata{ID: m.ID, Replaces: m.Replaces, Bends: m.Bends}
		catalogue = append(catalogue, reference.Mistake[isr.Rules]{Words: words, Apply: m.Apply, Variants: m.Variants})
	}
	return erased(exercise, isr.Machine(), catalogue, slices.Concat(isrFaults(), laterISRFaults()), heldOutISRFaults())
}

// faultOf is a fault of a track whose rules are R.
type faultOf[R any] struct {
	name  string
	field string
	apply func(*R)
	also  []string
}

func (f faultOf[R]) asWellAs(ids ...string) faultOf[R] {
	f.also = ids
	return f
}

// erased converts faults of the generic type faultOf[R] to the non-generic type [Fault]. The results share
// one model, which lists the faults before the catalogue so that mistakes are applied on top of a fault.
func erased[C, S, R any](
	exercise *gen.Exercise, machine reference.Machine[C, S, R], catalogue []reference.Mistake[R], tuning, heldOut []faultOf[R],
) []Fault {
	typed := slices.Concat(tuning, heldOut)
	var front []reference.Mistake[R]
	for _, fault := range typed {
		front = append(front, reference.Mistake[R]{Words: reference.Metadata{Replaces: fault.field}, Apply: fault.apply})
	}
	model := reference.NewModel(exercise.Grammar, exercise.NewLedger, machine, slices.Concat(front, catalogue))
	all := make([]Fault, len(typed))
	for i, fault := range typed {
		all[i] = Fault{fault.name, fault.also, i >= len(tuning), fault.field, model, []reference.Mutation{{Entry: i}}, len(typed)}
	}
	return all
}

// Package faults simulates programs with faults: wrong rules that are not in a track's catalogue of mistakes.
// The diagnosis has no name for a fault, so these programs measure how often it names a mistake that a
// program does not make.
//
// Each track has two sets of faults, in the files TRACK_tuning*.go and TRACK_heldout.go. The tuning faults
// may be used to improve the diagnosis. The held-out faults must not, so that they estimate its accuracy on
// unfamiliar programs.
package faults

import (
	"math/rand/v2"
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/reference"
)

// Fault is a wrong rule that is not in the catalogue. [Of] returns the faults of a track.
type Fault struct {
	// Name says what the rule does wrong.
	Name string
	// Includes lists the ids of the catalogue's mistakes that are part of the fault. A diagnosis that names
	// one of them is not wrong.
	Includes []string
	// HeldOut is set if the fault serves only to measure the accuracy of the diagnosis, and must not be used to tune it.
	HeldOut bool

	rule  string           // the name of the rule that the fault replaces
	model *reference.Model // the track's model, in which the fault replaces the correct rule
}

// None returns a Fault that changes no rule, for programs that have only mistakes of the catalogue.
func None(exercise *gen.Exercise) Fault { return Fault{Name: "no fault", model: exercise.Model} }

// Simulator returns a simulated program that has the fault and also the given mistakes of the catalogue.
func (f Fault) Simulator(mistakes ...reference.Mutation) reference.Simulator {
	return f.model.NewSimulator(mistakes...)
}

// Draw returns count random mistakes of the catalogue, in catalogue order. One program can have all of them and the fault f
// at once: the mistakes are compatible with each other, and none replaces the rule that f replaces.
func (f Fault) Draw(random *rand.Rand, exercise *gen.Exercise, count int) []reference.Mutation {
	return f.DrawWith(random, exercise, count, nil)
}

// Allows reports whether a program with the fault can also make a mistake of the catalogue.
func (f Fault) Allows(mistake reference.Metadata) bool { return mistake.Replaces != f.rule }

// DrawWith is like [Fault.Draw], but begins with the given mistakes.
func (f Fault) DrawWith(
	random *rand.Rand, exercise *gen.Exercise, count int, mistakes []reference.Mutation,
) []reference.Mutation {
	for len(mistakes) < count {
		entry := random.IntN(len(exercise.Catalogue))
		conflicts := func(m reference.Mutation) bool { return !exercise.Compatible(m.Entry, entry) }
		if !f.Allows(exercise.Catalogue[entry]) || slices.ContainsFunc(mistakes, conflicts) {
			continue
		}
		variantCount := exercise.Variants[entry]
		mistakes = append(mistakes, reference.Mutation{Entry: entry, Variant: random.IntN(variantCount)})
	}
	slices.SortFunc(mistakes, func(a, b reference.Mutation) int { return a.Entry - b.Entry })
	return mistakes
}

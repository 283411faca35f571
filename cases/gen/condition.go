package gen

import (
	"slices"

	"isrgrade/cases"
)

// Condition is a property of a trace, such as "a broker id is above 127". If a program fails only
// on traces that have the property, the grader reports that. Among several such conditions it
// reports the narrowest, the one that holds for the fewest traces.
type Condition struct {
	ID string
	// Text states the condition as the end of the sentence "Your program goes wrong only when ...".
	Text  string
	Holds func(*cases.Trace) bool
	Slips []Slip // the usual causes of such failures
}

// Slip is a programming error that often causes failures under a condition.
type Slip struct {
	Text      string   // describes the error to the student
	Languages []string // the languages in which it can happen; nil for all
}

// SlipsIn returns the texts of the condition's usual causes (c.Slips) that can occur in the given programming language.
func (c *Condition) SlipsIn(language string) []string {
	var texts []string
	for _, slip := range c.Slips {
		if slip.Languages == nil || slices.Contains(slip.Languages, language) {
			texts = append(texts, slip.Text)
		}
	}
	return texts
}

// PlainCommands is the maximum number of commands in a trace that [PlainTraces] returns.
const PlainCommands = 24

// PlainTraces returns count plain traces: short ones with mostly ordinary numbers, on which conditions
// are tested. They come from the generator Exercise.WritePlain, which must not be nil.
func PlainTraces(exercise *Exercise, seed uint64, count int) []*cases.Trace {
	plain := *exercise
	plain.Write = exercise.WritePlain
	g := newGenerator(&plain, Options{Seed: seed, Commands: PlainCommands})
	traces := make([]*cases.Trace, count)
	for i := range traces {
		traces[i] = g.trace(i)
	}
	return traces
}

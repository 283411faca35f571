package gen

import (
	"slices"

	"isrgrade/cases"
)

// Condition is a property of a trace that the reference can see. The grader looks for the narrowest one
// without which a program does not fail.
type Condition struct {
	ID    string
	Text  string // completes "Your program goes wrong only when"
	Holds func(*cases.Trace) bool
	Slips []Slip
	Words []string // lower-case parts of the source lines that are likely to hold such a slip
}

// Slip is a usual cause of failing under a condition.
type Slip struct {
	Text      string   // a sentence
	Languages []string // the languages in which it can happen; nil for all
}

// SlipsIn returns the usual causes in a language.
func (c *Condition) SlipsIn(language string) []string {
	var texts []string
	for _, slip := range c.Slips {
		if slip.Languages == nil || slices.Contains(slip.Languages, language) {
			texts = append(texts, slip.Text)
		}
	}
	return texts
}

// PlainCommands is the maximum number of commands in a plain trace.
const PlainCommands = 24

// PlainTraces returns count traces from Exercise.WritePlain, which must not be nil.
func PlainTraces(exercise *Exercise, seed uint64, count int) []*cases.Trace {
	plain := *exercise
	plain.Write = exercise.WritePlain
	options, taught := Options{Seed: seed, Commands: PlainCommands}, taughtAt(&exercise.Track, "")
	traces := make([]*cases.Trace, count)
	for i := range traces {
		one := newCandidate(&plain, options, taught, i)
		traces[i] = cases.NewTrace(exercise.Model, one.config, one.commands)
	}
	return traces
}

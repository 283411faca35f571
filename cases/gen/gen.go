// Package gen generates traces that expose mistakes. A trace exposes a mistake if a program with
// that mistake prints wrong output for it. The package chooses suites from random candidate traces,
// finds the shortest trace on which two programs differ, and builds the exam, a set of long traces
// that take every transition of a small model of the exercise. It only simulates the reference and
// the mistakes of the catalogue, and runs no student program.
//
// The three algorithms are:
//   - [Suite] repeatedly picks the random trace that tells the most programs apart (greedy set cover); see candidate.go
//     and selection.go. It then searches for traces for the remaining mistakes; see complete.go.
//   - [Shortest] runs two programs side by side and searches their states breadth first; see search.go.
//   - [NewExam] tries every command in every state (a transition tour), and adds commands that would reveal a wrong
//     internal value; see exam*.go and tour*.go.
//
// Invariants, checked by tests:
//   - Every trace passes the track's input validator.
//   - The same options produce the same bytes on every machine: nothing depends on map
//     order, floating point, a clock or the number of CPUs.
//   - Every claim in a Result, Table, Found or Exam is computed by running the rules,
//     never inferred from how a trace was generated.
package gen

import (
	"fmt"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Version identifies the algorithm that turns a seed into traces. It must change whenever a change
// to the code alters the bytes of any suite.
const Version = "gen/2"

// The default limits of a suite.
const (
	MaxTraces   = 24
	MaxCommands = 80
)

// Options configures a suite.
type Options struct {
	Seed uint64
	// Count is the number of traces. 0 means as few as needed: at most MaxTraces random traces, and
	// one more for each mistake that they do not expose, and for each pair of mistakes that they do not tell apart.
	Count int
	// Stage is the id of the stage that the suite is for. No trace needs a rule of a later stage.
	// The empty string allows all rules.
	Stage string
	// Mistakes holds the catalogue indices of the mistakes to expose. nil means all
	// mistakes up to and including Stage.
	Mistakes []int
	// Variants, if not nil, selects a variant (one of the ways to make a mistake) for each element of Mistakes. The Result
	// then reports which of these variants the suite exposes and tells apart. The choice of traces is not affected: they are
	// always chosen to expose variant 0.
	Variants []int
	// Followers is the number of followers in every trace, from 1 to Exercise.MaxFollowers. If it
	// is 0, the number varies from trace to trace.
	Followers int
	// Commands is the maximum number of commands per trace. 0 means MaxCommands.
	Commands int
	// RandomOnly restricts the suite to random traces. Otherwise Suite also searches for traces for the mistakes that the
	// random ones do not expose or tell apart.
	RandomOnly bool
	// Focused asks for short traces that each expose all of Mistakes if possible, and few other mistakes. They need not
	// tell the mistakes apart.
	Focused bool
	// Progress, if not nil, is called after each random trace with the number of those that were tried.
	Progress func(tried int)
}

// OptionError describes an invalid option and how to fix it.
type OptionError struct{ Option, Got, Want string }

func (e *OptionError) Error() string {
	return fmt.Sprintf("%s is %s; %s", e.Option, e.Got, e.Want)
}

// Result is a generated suite, with a record of the mistakes that it fails to expose or tell apart.
type Result struct {
	Cases []cases.Case // the cases, with their expected replies
	// Aim lists the mistakes that the suite was chosen for.
	Aim []reference.Metadata
	// Survivors are the mistakes in Aim that no case exposes.
	Survivors []reference.Metadata
	// Unseparated are the pairs of exposed mistakes that no case distinguishes.
	Unseparated []Pair
	// Inseparable are the pairs in Unseparated that no trace of the stage can distinguish, as far as a search within the
	// models in Exercise.Search shows.
	Inseparable []Pair
}

// Pair is two mistakes, in the order in which the catalogue lists them.
type Pair [2]reference.Metadata

// Complete reports whether the suite exposes every mistake in Aim and distinguishes every
// pair that can be distinguished.
func (r *Result) Complete() bool {
	return len(r.Survivors) == 0 && len(r.Unseparated) == len(r.Inseparable)
}

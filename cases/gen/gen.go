// Package gen generates traces that expose mistakes: suites chosen from random
// candidates, the shortest trace that distinguishes two programs, and the exam, a
// transition tour of bounded models. It only simulates the rules of the reference and the
// catalogue, and runs no student program.
//
// Invariants, checked by tests:
//   - Every trace passes the track's input validator.
//   - The same options produce the same bytes on every machine: nothing depends on map
//     order, floating point, a clock or the number of CPUs.
//   - Every claim in a Result, Table, Found or Exam is computed by running the rules,
//     never inferred from how a trace was made.
package gen

import (
	"fmt"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Version names the mapping from a seed to traces. It changes with every edit
// that changes the bytes of any suite.
const Version = "gen/2"

// The default limits of a suite.
const (
	MaxTraces   = 24
	MaxCommands = 80
)

// Options configures a suite.
type Options struct {
	Seed uint64
	// Count is the number of traces. 0 means as few as needed, at most MaxTraces.
	Count int
	// Stage is the id of a stage: no trace needs a rule of a later one. "" allows
	// all rules.
	Stage string
	// Mistakes holds the catalogue indices of the mistakes to expose. nil means all
	// mistakes up to and including Stage.
	Mistakes []int
	// Followers is the number of followers in every trace, from 1 to
	// Exercise.MostFollowers. 0 varies it.
	Followers int
	// Commands is the maximum number of commands per trace. 0 means MaxCommands.
	Commands int
}

// OptionError describes an invalid option and how to fix it.
type OptionError struct{ Option, Got, Want string }

func (e *OptionError) Error() string {
	return fmt.Sprintf("%s is %s; %s", e.Option, e.Got, e.Want)
}

// Result is a suite and what it exposes.
type Result struct {
	Cases []cases.Case // replies filled in
	// Aim lists the mistakes that the suite was chosen for.
	Aim []reference.Words
	// Survivors are the mistakes in Aim that no case exposes.
	Survivors []reference.Words
	// Unseparated are the pairs of exposed mistakes that no case distinguishes.
	Unseparated []Pair
	// Candidates is the number of traces that were tried.
	Candidates int
}

// Pair is two entries of the catalogue, in its order.
type Pair [2]reference.Words

// Complete reports whether the suite exposes every mistake in Aim and distinguishes every
// pair.
func (r *Result) Complete() bool { return len(r.Survivors) == 0 && len(r.Unseparated) == 0 }

package gen

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Table records which case exposes which mistake.
type Table struct {
	Cases    []string             // names, in the order of the suite
	Mistakes []reference.Metadata // in the order of the catalogue
	// Exposed[m][c] reports whether case c exposes mistake m.
	Exposed [][]bool
	// Unexposed are the mistakes that no case exposes.
	Unexposed []reference.Metadata
	// Unseparated are the pairs of exposed mistakes that no case distinguishes.
	Unseparated []Pair
}

// Matrix computes the mutation matrix of a suite: it runs every case under the correct rules and
// under every mistake.
func Matrix(model *reference.Model, suite []cases.Case) Table {
	return matrixOf(model, indices(len(model.Catalogue)), suite)
}

// A StageTable is the mutation matrix of the cases and the mistakes up to a stage.
type StageTable struct {
	Table
	// Inseparable lists the pairs in Unseparated for which an exhaustive search found no trace of the stage that
	// distinguishes them. The searches stop at the first pair that is not proved inseparable, so the list may be incomplete.
	Inseparable []Pair
	NeedLater   []string // the names of the cases that need a rule or a command of a later stage
}

// Complete reports whether the cases expose every mistake up to the stage, distinguish every pair of mistakes that can be
// distinguished, and need nothing from a later stage.
func (t StageTable) Complete() bool {
	return len(t.Unexposed)+len(t.NeedLater) == 0 && len(t.Inseparable) == len(t.Unseparated)
}

// StageMatrix is like [Matrix], but includes only the cases and the mistakes of the given stage and the earlier ones.
func StageMatrix(ctx context.Context, exercise *Exercise, stage string, suite []cases.Case) (StageTable, error) {
	suite = slices.DeleteFunc(slices.Clone(suite), func(c cases.Case) bool { return isLater(&exercise.Track, c.Stage, stage) })
	options := Options{Stage: stage}.withDefaults(&exercise.Track)
	table := StageTable{Table: matrixOf(exercise.Model, options.Mistakes, suite)}
	c := completion{generator: newGenerator(exercise, options), statesLeft: maxCompletionStates}
	for _, one := range suite {
		if c.limits.areExceededBy(one.Trace) {
			table.NeedLater = append(table.NeedLater, one.Name)
		}
	}
	program := func(m reference.Metadata) int {
		return programWith(slices.Index(options.Mistakes, exercise.Find(m.ID)))
	}
	for _, pair := range table.Unseparated {
		_, exhausted, err := c.search(ctx, program(pair[0]), program(pair[1]))
		if err != nil || !exhausted {
			return table, err
		}
		table.Inseparable = append(table.Inseparable, pair)
	}
	return table, nil
}

// matrixOf returns the matrix of the mistakes with the given indices in the catalogue.
func matrixOf(model *reference.Model, entries []int, suite []cases.Case) Table {
	numMistakes := len(entries)
	table := Table{Exposed: make([][]bool, numMistakes)}
	for _, entry := range entries {
		table.Mistakes = append(table.Mistakes, model.Catalogue[entry])
	}
	programs, blocks := newPrograms(model, entries), newPartition(numMistakes)
	for _, c := range suite {
		table.Cases = append(table.Cases, c.Name)
		outputs := programs.run(&c.Trace.Config, c.Trace.Commands())
		blocks = blocks.refine(outputs)
		for mistake := range numMistakes {
			table.Exposed[mistake] = append(table.Exposed[mistake], outputs.exposes(mistake))
		}
	}
	table.Unexposed, table.Unseparated = blocks.gaps(table.Mistakes)
	return table
}

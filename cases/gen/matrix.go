package gen

import (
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
	numMistakes := len(model.Catalogue)
	table := Table{Mistakes: model.Catalogue, Exposed: make([][]bool, numMistakes)}
	programs, blocks := newPrograms(model, indices(numMistakes)), newPartition(numMistakes)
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

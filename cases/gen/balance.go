package gen

import (
	"cmp"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/ranking"
	"isrgrade/internal/lists"
)

// The cases of a stage share its points. So further cases leave the cost of a mistake as it is only if it fails the
// same share of them as of the built-in ones. This file chooses traces that do so for the other main mistakes.

// balanceEdition is the edition of the built-in cases that the choice goes by. It must not follow the newest edition,
// because a seed keeps its bytes.
const balanceEdition = 3

// A balance compares the chosen traces with the built-in cases of the stage.
type balance struct {
	programs *programs
	builtIn  int   // the number of those cases
	failed   []int // for each main mistake that is not aimed at, how many of them it fails
	// excess has, for each such mistake, how many more chosen traces it fails than its share, times builtIn.
	excess []int
}

func (c *completion) newBalance() (*balance, error) {
	var entries []int
	for _, mistake := range ranking.Of(&c.exercise.Track)[:ranking.Main] {
		entry := c.exercise.Find(cmp.Or(mistake.Form, mistake.ID))
		if entry >= 0 && !slices.Contains(c.options.Mistakes, entry) {
			entries = append(entries, entry)
		}
	}
	track := c.exercise.InEdition(balanceEdition)
	all, err := track.BuiltIn()
	all = lists.Filter(all, func(one cases.Case) bool { return one.Stage == c.options.Stage })
	b := &balance{programs: newPrograms(c.exercise.Model, entries), builtIn: max(1, len(all))}
	b.failed, b.excess = make([]int, len(entries)), make([]int, len(entries))
	for _, one := range all {
		outputs := b.programs.run(&one.Trace.Config, one.Trace.Commands())
		for i := range entries {
			if outputs.exposes(i) {
				b.failed[i]++
			}
		}
	}
	return b, err
}

// with returns the excess after a trace with these outputs is chosen too, and the sum of its squares.
func (b *balance) with(outputs fingerprints) (excess []int, squares int) {
	for i, before := range b.excess {
		after := before - b.failed[i]
		if outputs.exposes(i) {
			after += b.builtIn
		}
		excess, squares = append(excess, after), squares+after*after
	}
	return excess, squares
}

// balanced chooses count of the traces. It prefers those that expose the most of Options.Mistakes, and among them takes
// the one that keeps the balance best.
func (c *completion) balanced(traces []*candidate, count int) (chosen []*candidate, err error) {
	b, err := c.newBalance()
	if err != nil {
		return nil, err
	}
	aimed, outputs := map[*candidate]int{}, map[*candidate]fingerprints{}
	for _, trace := range traces {
		aimed[trace], outputs[trace] = len(c.exposedBy(trace.outputs)), b.programs.run(&trace.config, trace.commands)
	}
	slices.SortStableFunc(traces, func(x, y *candidate) int { return aimed[y] - aimed[x] })
	const compared = 200 // this keeps a large count fast
	for len(chosen) < count && len(traces) > 0 {
		best := slices.MinFunc(traces[:min(compared, len(traces))], func(x, y *candidate) int {
			_, squaresOfX := b.with(outputs[x])
			_, squaresOfY := b.with(outputs[y])
			return cmp.Or(aimed[y]-aimed[x], squaresOfX-squaresOfY)
		})
		b.excess, _ = b.with(outputs[best])
		chosen = append(chosen, best)
		traces = slices.DeleteFunc(traces, func(trace *candidate) bool { return trace == best })
	}
	return chosen, nil
}

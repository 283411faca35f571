package grader

import (
	"slices"

	"isrgrade/grader/internal/trial"
)

// waves returns the indices of the cases in the order in which they run, in groups that may run concurrently. No group
// has both hidden and visible cases, so that a program cannot pass hidden input to a visible case that is running.
// The hidden cases come last, unless the options pair the variations with their originals.
func waves(all []trial.Case, options Options) [][]int {
	var order []int
	for _, hidden := range []bool{false, true} {
		for i := range all {
			if all[i].Hidden == hidden {
				order = append(order, i)
			}
		}
	}
	if options.PairVariations {
		order = paired(all, order, options.HopelessAfter)
	}
	var groups [][]int
	for k, i := range order {
		if k == 0 || all[i].Hidden != all[order[k-1]].Hidden {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], i)
	}
	return groups
}

// paired returns the order, a list of indices into all, with each hidden variation moved directly behind the visible case that
// it varies. The first cases (fixed says how many) keep their places, and their variations follow them as a group. Grading
// gives up if all of those first cases time out (see Options.HopelessAfter), and pairing must not change that outcome.
func paired(all []trial.Case, order []int, fixed int) []int {
	variations := map[string][]int{} // by the name of the original
	for _, i := range order {
		if isVariation(all[i]) {
			variations[all[i].VariationOf] = append(variations[all[i].VariationOf], i)
		}
	}
	moved := slices.Clone(order[:min(fixed, len(order))])
	for _, i := range order {
		for _, next := range slices.Concat([]int{i}, variations[all[i].Name]) {
			if !slices.Contains(moved, next) {
				moved = append(moved, next)
			}
		}
	}
	return moved
}

func isVariation(c trial.Case) bool { return c.Hidden && c.VariationOf != "" }

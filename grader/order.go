package grader

import (
	"context"
	"slices"
	"time"

	"isrgrade/grader/internal/trial"
)

// visibleFirst returns the indices of the visible cases, and then those of the hidden ones.
func visibleFirst(all []trial.Case) (order []int) {
	for _, hidden := range []bool{false, true} {
		for i := range all {
			if all[i].Hidden == hidden {
				order = append(order, i)
			}
		}
	}
	return order
}

// waves splits an order, a list of indices into all, into groups that may run concurrently. No group has both hidden
// and visible cases, so that a program cannot pass hidden input to a visible case that is running.
func waves(all []trial.Case, order []int) [][]int {
	var groups [][]int
	for k, i := range order {
		if k == 0 || all[i].Hidden != all[order[k-1]].Hidden {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], i)
	}
	return groups
}

// slowAfter returns the time after which a program that is still running the visible cases has proved slow, or the zero
// time if ctx has no deadline. The variations of the cases that have run by then take about as long as those did, so
// most of the time is still left for pairs.
func slowAfter(ctx context.Context) time.Time {
	const share = 10
	deadline, found := ctx.Deadline()
	if !found {
		return time.Time{}
	}
	return time.Now().Add(time.Until(deadline) / share)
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

package size

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/limits"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/lists"
)

// This file decides which sizes of a shrunk run are to blame for its failure.

// Limits returns the limits that could each explain the failure of example, the run that [Search.Shrink] returned. For each
// limit, the program was seen to pass a trace within it and to fail one just beyond it. The argument shrunk holds the runs that
// Shrink made. Limits returns nil if the budget of runs ends before it is done.
func (s *Search) Limits(ctx context.Context, example trial.Run, shrunk []trial.Run) ([]Limit, error) {
	s.settled = len(s.Runs)
	example, err := s.lowerEpochs(ctx, example)
	if err != nil {
		return nil, err
	}
	if example, err = s.lowerValues(ctx, example); err != nil {
		return nil, err
	}
	// needs has one element for each thing that must be large for the program to fail, such as the times or the number of
	// brokers. An element lists the limits that could each account for that.
	var needs [][]Limit
	for _, quantity := range values {
		found, isClear, err := s.valueLimits(ctx, example, quantity)
		if err != nil || !isClear {
			return nil, err
		}
		needs = append(needs, found)
	}
	needs = append(needs, s.countLimits(example, shrunk, limits.Brokers), s.countLimits(example, shrunk, commands, limits.Waiting))
	needs = lists.Filter(needs, func(alternatives []Limit) bool { return len(alternatives) > 0 })
	line, err := s.lineLimit(ctx, example, needs)
	switch {
	case err != nil || s.Spent():
		return nil, err
	case line != nil:
		return []Limit{*line}, nil
	case len(needs) == 0:
		return nil, nil
	case len(needs) == 1:
		return lists.Filter(needs[0], func(l Limit) bool { return !l.IsCount() || s.failsMostCases(l) }), nil
	}
	together := s.Best(needs[0])
	for _, alternatives := range needs[1:] {
		together.With = append(together.With, s.Best(alternatives))
	}
	return []Limit{together}, nil
}

// lowerValues lowers each quantity of the example to an ordinary size if the program then still fails, and otherwise finds its
// smallest failing value by bisection. [Search.Shrink] has usually done that already, but may have used up its budget first.
func (s *Search) lowerValues(ctx context.Context, example trial.Run) (trial.Run, error) {
	for _, quantity := range values {
		ordinary := kinds[quantity].ordinary
		passes, fails := ordinary-1, s.sizes(example.Trace)[whole(quantity)]
		for try := 0; fails > passes+1 && !s.Spent(); try++ {
			target := passes + (fails-passes)/2
			if first := []uint64{ordinary, fails - 1}; try < len(first) {
				target = first[try]
			}
			run, err := s.run(ctx, s.lowered(example.Trace, quantity, target))
			if err != nil {
				return example, err
			}
			if run != nil && s.shows(run) {
				example, fails = *run, s.sizes(run.Trace)[whole(quantity)]
			} else {
				passes = target
			}
		}
	}
	return example, nil
}

// lowerEpochs lowers each field that holds epochs or versions to a small value, one field at a time, if the program then still
// fails. [Search.Shrink] lowers all such fields together, so one that must be large keeps the others large too.
func (s *Search) lowerEpochs(ctx context.Context, example trial.Run) (trial.Run, error) {
	const small = 9
	for _, field := range s.sizes(example.Trace).fields(limits.Epoch) {
		if field.Name == "" || s.sizes(example.Trace)[field] <= kinds[limits.Epoch].ordinary {
			continue
		}
		run, err := s.run(ctx, s.within(example.Trace, Limit{Field: field, Max: small}))
		if err != nil {
			return example, err
		}
		if run != nil && s.shows(run) {
			example = *run
		}
	}
	return example, nil
}

// valueLimits returns a limit for each field of a quantity that is large in the example, if the program passes with slightly
// smaller values. The boolean result is false if the quantity is large, and the runs do not show whether its size matters.
func (s *Search) valueLimits(ctx context.Context, example trial.Run, quantity limits.Quantity) (found []Limit, isClear bool, err error) {
	sizes, ordinary := s.sizes(example.Trace), kinds[quantity].ordinary
	size := sizes[whole(quantity)]
	if size <= ordinary {
		return nil, true, nil
	}
	// If the values cannot be lowered without dropping commands, as with the ids of 100 requests, they are large only because
	// there are many of them. Their size is then not to blame.
	if lower := s.lowered(example.Trace, quantity, size-1); lower == nil || len(lower.Steps) < len(example.Trace.Steps) {
		return nil, true, nil
	}
	limit, err := s.steadyLimit(ctx, example, quantity)
	if err != nil || limit < ordinary {
		return nil, false, err
	}
	run, err := s.run(ctx, s.lowered(example.Trace, quantity, limit))
	if run == nil || run.Failed() {
		return nil, false, err
	}
	for _, field := range sizes.fields(quantity) {
		l := s.newLimit(field, example, run.Trace)
		if l.Max = limitBelow(quantity, l.failing); limit < size-1 {
			l.Max = limit
		}
		if l.failing > max(ordinary, l.Max) && l.below < l.failing {
			found = append(found, l)
		}
	}
	// Blame a sum only if its limit is round, that is, at a power of 2 or 10. If any limit is round, drop those that are not:
	// the limits on the two terms of a sum, for example, would be different for another pair of terms.
	found = slices.DeleteFunc(found, func(l Limit) bool { return isSum(l.Field) && !l.isRound() })
	if slices.ContainsFunc(found, Limit.isRound) {
		return lists.Filter(found, Limit.isRound), true, nil
	}
	// A limit that is not round is trusted only if lowering kept the order of the numbers. Otherwise the program might pass the
	// lowered trace merely because it no longer triggers a wrong rule.
	return found, slices.Equal(s.ranks(example.Trace, quantity), s.ranks(run.Trace, quantity)), nil
}

// widths lists the numbers of bits that the usual types have for a positive integer.
var widths = [...]int{15, 16, 24, 31, 32, 53, 63}

// steadyLimit returns the greatest value of a quantity up to which the program is expected to pass the example's trace. That is
// usually one less than the example's value. But rounding and overflow make a program fail only on some values, and bisection
// may have ended at any of those. So steadyLimit tries some lower values too. If the program fails on one, the result is the
// largest value of the next narrower type (see [widthBelow]), or 0 if there is none.
func (s *Search) steadyLimit(ctx context.Context, example trial.Run, quantity limits.Quantity) (uint64, error) {
	size := s.sizes(example.Trace)[whole(quantity)]
	for _, step := range []uint64{2, 4, 8, 16, 32, 64, 128, 256, 1 << 16, 1 << 32} {
		if isRound(limitBelow(quantity, size)+1) || step > size/2 {
			break
		}
		run, err := s.run(ctx, s.lowered(example.Trace, quantity, size-step))
		if err != nil {
			return 0, err
		}
		if run != nil && s.shows(run) {
			return widthBelow(size - step), nil
		}
	}
	return size - 1, nil
}

// widthBelow returns the largest number that fits the widest type that is too narrow for the given value, such as 2^31-1 for
// 3,000,000,000. It returns 0 if the value fits all the types in widths.
func widthBelow(value uint64) uint64 {
	for _, width := range slices.Backward(widths[:]) {
		if value >= 1<<width {
			return 1<<width - 1
		}
	}
	return 0
}

func (s *Search) newLimit(field limits.Field, example trial.Run, passed *cases.Trace) Limit {
	failing := s.sizes(example.Trace)[field]
	return Limit{Field: field, Max: failing - 1, Example: example, passed: passed, failing: failing, below: s.sizes(passed)[field]}
}

// limitBelow returns the limit to report if value is the smallest value at which the program was seen to fail. That is normally
// value-1. If the largest value of a type, or for ids a round number, is slightly lower, the limit is set there instead,
// because the failure may need several values beyond the true limit, or a value that is rounded in a certain way.
func limitBelow(quantity limits.Quantity, value uint64) uint64 {
	const spread = 10
	if limit := widthBelow(value); limit > 0 && value <= limit+spread {
		return limit
	}
	isID := quantity == limits.BrokerID || quantity == limits.RequestID
	for least := value; isID && !isRound(value-1) && least > value-spread; least-- {
		if isRound(least) {
			return least - 1
		}
	}
	return value - 1
}

// countLimits returns a limit for each count, such as the number of brokers, that is larger than ordinary in the example. It
// requires that among the runs of shrinking (shrunk), the program passed one in which that count is smaller by one.
func (s *Search) countLimits(example trial.Run, shrunk []trial.Run, quantities ...limits.Quantity) []Limit {
	var found []Limit
	sizes := s.sizes(example.Trace)
	for _, field := range sizes.fields(quantities...) {
		size := sizes[field]
		// Blame the number of commands of one kind only if it is round, as the size of an array would be. Otherwise those
		// commands probably just build up some other state that the failure needs.
		isArray := field.Name == "" || isRound(size) || isRound(size-1)
		if size <= kinds[field.Quantity].ordinary || !isArray {
			continue
		}
		for _, run := range slices.Backward(shrunk) { // later runs are more similar to the example
			if !run.Failed() && s.sizes(run.Trace)[field] == size-1 {
				found = append(found, s.newLimit(field, example, run.Trace))
				break
			}
		}
	}
	return found
}

// failsMostCases reports whether the program fails at least half of the cases that exceed a limit. This tells a real limit,
// such as a full array, from a wrong rule that shows only in large traces: with a wrong rule, most large cases still pass.
func (s *Search) failsMostCases(l Limit) bool {
	larger := lists.Filter(s.Runs, func(r trial.Run) bool { return r.Stage != "" && s.Exceeds(r.Trace, l) })
	return 2*trial.CountFailures(larger) >= len(larger)
}

// ranks returns the rank, in ascending order, of each value of a quantity in a trace, and of each sum that a correct program
// forms from them. If two traces have the same ranks, all comparisons of those numbers have the same results in both.
func (s *Search) ranks(trace *cases.Trace, quantity limits.Quantity) []int {
	var points []int64
	for _, sum := range limits.Sums(limits.Numbers(s.Exercise.ID, trace, quantity)) {
		points = append(points, sum[0])
	}
	sorted, ranks := slices.Sorted(slices.Values(points)), make([]int, len(points))
	for i, point := range points {
		ranks[i], _ = slices.BinarySearch(sorted, point)
	}
	return ranks
}

// isRound reports whether a positive number is a power of 2 or of 10.
func isRound(n uint64) bool {
	return n&(n-1) == 0 || strings.TrimRight(strconv.FormatUint(n, 10), "0") == "1"
}

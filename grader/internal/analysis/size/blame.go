package size

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/limits"
)

// This file decides which sizes of a shrunk run are to blame for its failure.

// Limits returns the limits that may each explain the run that [Search.Shrink] returned. The program was seen to pass at each and to fail
// just beyond it. The argument shrunk holds the runs that shrinking took. If the budget ends first, there are no limits.
func (s *Search) Limits(ctx context.Context, example trial.Run, shrunk []trial.Run) ([]Limit, error) {
	example, err := s.lowerEpochs(ctx, example)
	if err != nil {
		return nil, err
	}
	if example, err = s.lowerValues(ctx, example); err != nil {
		return nil, err
	}
	// Each element holds the alternative limits for one thing that the failure needs.
	var needs [][]Limit
	for _, quantity := range values {
		found, isClear, err := s.valueLimits(ctx, example, quantity)
		if err != nil || !isClear {
			return nil, err
		}
		needs = append(needs, found)
	}
	needs = append(needs, s.countLimits(example, shrunk, limits.Brokers), s.countLimits(example, shrunk, commands, limits.Waiting))
	needs = trial.Filter(needs, func(alternatives []Limit) bool { return len(alternatives) > 0 })
	line, err := s.lineLimit(ctx, example, needs)
	switch {
	case err != nil || s.Spent():
		return nil, err
	case line != nil:
		return []Limit{*line}, nil
	case len(needs) == 0:
		return nil, nil
	case len(needs) == 1:
		return trial.Filter(needs[0], func(l Limit) bool { return !l.IsCount() || s.failsMostCases(l) }), nil
	}
	together := s.Best(needs[0])
	for _, alternatives := range needs[1:] {
		together.With = append(together.With, s.Best(alternatives))
	}
	return []Limit{together}, nil
}

// lowerValues makes each quantity ordinary that the failure does not need, and bisects the others for their smallest failing value.
// Shrinking has usually done so, but its budget may have ended first.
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

// lowerEpochs makes each field with epochs or versions ordinary that the failure does not need. Shrinking lowers them only all together.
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
	// Values that cannot be lower, such as the ids of 100 requests, are large only because there are many.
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
	// A sum is to blame only at a round limit. Its terms then are not, because another pair of terms would give other limits.
	isRoundLimit := func(l Limit) bool { return isRound(l.Max) || isRound(l.Max+1) }
	found = slices.DeleteFunc(found, func(l Limit) bool { return isSum(l.Field) && !isRoundLimit(l) })
	if slices.ContainsFunc(found, isRoundLimit) {
		return trial.Filter(found, isRoundLimit), true, nil
	}
	// With its numbers in another order, the lowered trace might merely avoid a wrong rule.
	return found, slices.Equal(s.ranks(example.Trace, quantity), s.ranks(run.Trace, quantity)), nil
}

// widths lists the numbers of bits that the usual types have for a positive integer.
var widths = [...]int{15, 16, 24, 31, 32, 53, 63}

// steadyLimit returns the greatest value of a quantity up to which the program is expected to pass the example. That is usually one less than
// the example has. But rounding and overflow spoil only some values, and bisection ends at any of those. So if the program also fails
// with a slightly lower value, the limit is the next lower width of a type, or 0 if there is none.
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

// widthBelow returns the greatest value of the widest type that cannot store a value, or 0.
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

// limitBelow returns the limit that makes a value the least that fails. That is the value before it, unless the width of a type or a round
// number of ids is slightly lower: the failure may need several values beyond the limit, or one that is rounded in a certain way.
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

// countLimits returns a limit for each large count of the example, if the program has passed a shrunk run with one less.
func (s *Search) countLimits(example trial.Run, shrunk []trial.Run, quantities ...limits.Quantity) []Limit {
	var found []Limit
	sizes := s.sizes(example.Trace)
	for _, field := range sizes.fields(quantities...) {
		size := sizes[field]
		isArray := field.Name == "" || isRound(size) || isRound(size-1) // otherwise the commands of this kind only stand for something else
		if size <= kinds[field.Quantity].ordinary || !isArray {
			continue
		}
		for _, run := range slices.Backward(shrunk) { // the latest is the most similar
			if !run.Failed() && s.sizes(run.Trace)[field] == size-1 {
				found = append(found, s.newLimit(field, example, run.Trace))
				break
			}
		}
	}
	return found
}

// failsMostCases reports whether the program fails at least half of the cases beyond a limit. A wrong rule also needs some size
// to show, but unlike a full array it leaves most of the larger cases alone.
func (s *Search) failsMostCases(l Limit) bool {
	larger := trial.Filter(s.Runs, func(r trial.Run) bool { return r.Stage != "" && s.Exceeds(r.Trace, l) })
	return 2*trial.CountFailures(larger) >= len(larger)
}

// ranks returns the order of the values of a quantity and of their sums.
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

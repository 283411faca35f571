package size

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"

	"isrgrade/cases"
	"isrgrade/cases/limits"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/lists"
)

// If a program's buffer is too short for a line of input, the program seems to have a limit on whichever quantity makes the
// line long, such as the times or the ids. This file tells a limit on the length of a line from a limit on such a quantity.

// lineLimit returns the limit on the length of a line, or nil if that does not explain the example. The argument needs holds the
// alternative limits for each quantity that the failure needs.
func (s *Search) lineLimit(ctx context.Context, example trial.Run, needs [][]Limit) (*Limit, error) {
	const shortLine = 24 // a line buffer is assumed to hold at least this many characters
	field := whole(lineLength)
	length := s.sizes(example.Trace)[field]
	if length <= shortLine || len(needs) == 0 && length <= kinds[lineLength].ordinary {
		return nil, nil
	}
	if len(needs) == 1 {
		if fails, err := s.failsLengthened(ctx, needs[0][0], length); !fails {
			return nil, err
		}
	}
	l, err := s.shortestLine(ctx, example)
	if l == nil || l.Max < shortLine || !s.failsMostCases(*l) {
		return nil, err
	}
	return l, nil
}

// failsLengthened tests whether the length of a line, rather than the limit l, causes the failure. It takes the trace that the
// program passes at l, and adds a digit to its small numbers, so that a line reaches the given length while l is still not
// exceeded. It reports whether the program then fails.
func (s *Search) failsLengthened(ctx context.Context, l Limit, length uint64) (bool, error) {
	for _, quantity := range values {
		greatest := max(kinds[quantity].ordinary, math.MaxInt8)
		if quantity == l.Quantity {
			greatest = min(greatest, l.below)
		}
		longer := s.changed(l.passed, quantity, func(value int64) int64 {
			if withDigit, err := strconv.ParseUint(fmt.Sprint("1", value), 10, 64); err == nil && withDigit <= greatest {
				return int64(withDigit)
			}
			return value
		})
		if longer == nil || s.sizes(longer)[whole(lineLength)] < length {
			continue
		}
		if run, err := s.run(ctx, longer); err != nil || run != nil && s.shows(run) {
			return err == nil, err
		}
	}
	return false, nil
}

// shortestLine removes one character after another from the example, for as long as the program fails. It returns a limit if the
// program then passes a trace whose longest line is one character shorter, and otherwise nil.
func (s *Search) shortestLine(ctx context.Context, example trial.Run) (*Limit, error) {
	field := whole(lineLength)
	var limit *Limit
	for untried := s.shortened(example.Trace); len(untried) > 0 && !s.Spent(); {
		run, err := s.run(ctx, untried[0])
		untried = untried[1:]
		switch {
		case err != nil:
			return nil, err
		case run == nil:
		case s.shows(run):
			example, untried, limit = *run, s.shortened(run.Trace), nil
		case !run.Failed() && s.sizes(run.Trace)[field] == s.sizes(example.Trace)[field]-1:
			limit = new(s.newLimit(field, example, run.Trace))
		}
	}
	return limit, nil
}

// shortened returns versions of a trace in which one number has a digit less, or the longest names have a character less.
func (s *Search) shortened(trace *cases.Trace) []*cases.Trace {
	all := []*cases.Trace{s.lowered(trace, limits.Name, max(1, s.sizes(trace)[whole(limits.Name)])-1)}
	for _, quantity := range values {
		var used []int64
		for _, n := range limits.Numbers(s.Exercise.ID, trace, quantity) {
			used = append(used, n.Value)
		}
		slices.Sort(used)
		for _, old := range slices.Backward(slices.Compact(slices.Clone(used))) {
			all = append(all, s.changed(trace, quantity, withDigitLess(old, quantity, used)))
		}
	}
	return lists.Filter(all, func(t *cases.Trace) bool { return t != nil && len(t.Input()) < len(trace.Input()) })
}

// withDigitLess returns a function for [Search.changed] that replaces the value old with the largest one that has a digit less.
// For an id, it skips the values in used, so that ids stay distinct. For other quantities, it also lowers the values between
// the new and the old one, so that no two values change their order.
func withDigitLess(old int64, quantity limits.Quantity, used []int64) func(int64) int64 {
	shorter := int64(0)
	for range len(strconv.FormatInt(old, 10)) - 1 {
		shorter = 10*shorter + 9
	}
	isID := quantity == limits.BrokerID || quantity == limits.RequestID
	for isID && shorter > 0 && slices.Contains(used, shorter) {
		shorter--
	}
	return func(value int64) int64 {
		if value == old || !isID && value > shorter && value < old {
			return shorter
		}
		return value
	}
}

// changed returns a trace in which a function has replaced the values of a quantity, or nil if no valid one results.
func (s *Search) changed(trace *cases.Trace, quantity limits.Quantity, replace func(int64) int64) *cases.Trace {
	changed := reduce.Repaired(limits.Replace(s.Exercise.ID, trace, func(n limits.Number) int64 {
		if n.Quantity == quantity {
			return replace(n.Value)
		}
		return n.Value
	}))
	if changed == nil {
		return nil
	}
	if _, err := s.Exercise.Parse("changed", changed.Input()); err != nil { // only the parser refuses an id that is listed twice
		return nil
	}
	return changed
}

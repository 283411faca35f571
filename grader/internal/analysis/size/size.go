// Package size finds out whether a program fails only on large input, such as a number of more than 31 bits or more than 8 brokers.
//
// It shrinks a failing trace. Each size of the result that is still above the ordinary is a hypothesis: the program fails only beyond
// the limit just below it. A hypothesis counts only if the program passes a like trace at that limit. Of those that count, the
// best is the one that covers the most failures of all runs, and then the fewest passes.
package size

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/limits"
)

// A Limit is a size beyond which a program fails.
type Limit struct {
	limits.Field // without a name, it is any field of the quantity
	Max          int64
	Example      trial.Run // a small run beyond the limit
}

// IsWidth reports whether the limit is that of a 32-bit integer or of a floating-point number.
func (l Limit) IsWidth() bool { return l.Max >= math.MaxInt32 }

// A Search looks for the limits of one program. As an experimenter, it adds each run to Runs.
type Search struct {
	Exercise *gen.Exercise
	trial.Experimenter
	Runs  []trial.Run // the evidence; no run derives from a hidden case
	cache map[*cases.Trace]sizes
}

// Try implements [trial.Experimenter].
func (s *Search) Try(ctx context.Context, hidden bool, traces ...*cases.Trace) ([]trial.Run, error) {
	runs, err := s.Experimenter.Try(ctx, hidden, traces...)
	s.Runs = append(s.Runs, runs...)
	return runs, err
}

func (s *Search) sizes(trace *cases.Trace) sizes {
	if s.cache == nil {
		s.cache = map[*cases.Trace]sizes{}
	}
	if s.cache[trace] == nil {
		s.cache[trace] = sizesOf(s.Exercise.ID, trace)
	}
	return s.cache[trace]
}

// IsLarge reports whether some size of a run is above the ordinary. The length of a line alone is not, in a track whose lines are long.
func (s *Search) IsLarge(run trial.Run) bool {
	const longLine = 60
	for field, size := range s.sizes(run.Trace) {
		if size > kinds[field.Quantity].ordinary && (field.Quantity != lineLength || size > longLine) {
			return true
		}
	}
	return false
}

// IsWide reports whether a run has a number of more than 31 bits.
func (s *Search) IsWide(run trial.Run) bool {
	return slices.Max(slices.Collect(maps.Values(s.sizes(run.Trace)))) > math.MaxInt32
}

// Exceeds reports whether a trace is beyond one of the limits.
func (s *Search) Exceeds(trace *cases.Trace, all ...Limit) bool {
	return slices.ContainsFunc(all, func(l Limit) bool { return s.sizes(trace)[l.Field] > l.Max })
}

// Count returns the numbers of failed and of passed runs beyond the limits.
func (s *Search) Count(all ...Limit) (failed, passed int) {
	beyond := trial.Filter(s.Runs, func(r trial.Run) bool { return s.Exceeds(r.Trace, all...) })
	failed = trial.CountFailures(beyond)
	return failed, len(beyond) - failed
}

// Best returns the limit that fits the evidence best. In a tie it prefers a field to a whole quantity.
func (s *Search) Best(all []Limit) Limit {
	return slices.MinFunc(all, func(a, b Limit) int {
		failedA, passedA := s.Count(a)
		failedB, passedB := s.Count(b)
		return cmp.Or(failedB-failedA, passedA-passedB, cmp.Compare(numberField(b), numberField(a)))
	})
}

// numberField returns the name of the field if the limit is that of a number, and otherwise "".
func numberField(l Limit) string {
	if l.Quantity == commands {
		return ""
	}
	return l.Name
}

// TryWithin lowers the numbers of each failed case to well below a limit, and runs it again. If it still fails, that
// limit is not the only one.
func (s *Search) TryWithin(ctx context.Context, l Limit) error {
	for _, run := range s.Runs {
		if !run.Failed() || run.Stage == "" || kinds[l.Quantity].subject == "" || !s.Exceeds(run.Trace, l) {
			continue
		}
		trace := s.lowered(run.Trace, l.Quantity, l.Max/2)
		if l.Name != "" {
			trace = reduce.Repaired(limits.Replace(s.Exercise.ID, run.Trace, func(n limits.Number) int64 {
				if fieldOf(n) == l.Field {
					return min(n.Value, l.Max/4)
				}
				return n.Value
			}))
		}
		if trace != nil && s.Exercise.Open.Fair(trace) {
			if _, err := s.Try(ctx, trial.Visible, trace); err != nil {
				return err
			}
		}
	}
	return nil
}

// Limits shrinks a failed run, and returns the limits that the program was seen to pass at and to fail beyond. An overflow
// can show in many ways, so any failure counts, unless the program may have other faults.
func (s *Search) Limits(ctx context.Context, failing trial.Run, hasOtherFaults bool) ([]Limit, error) {
	wanted := func(r *trial.Run) bool {
		if hasOtherFaults {
			return r.Verdict == failing.Verdict && (r.EndedBadly() || slices.Equal(wrongFields(r), wrongFields(&failing)))
		}
		return r.Verdict == result.WrongAnswer || r.Verdict == result.RunTimeError
	}
	first := len(s.Runs)
	smallest, _, err := reduce.Reducer{Exercise: s.Exercise, Experimenter: s, Sizes: true, Wanted: wanted}.Reduce(ctx, failing)
	shrunk, sizes := s.Runs[first:], s.sizes(smallest.Trace)
	fields := slices.SortedFunc(maps.Keys(sizes), func(a, b limits.Field) int {
		return cmp.Or(cmp.Compare(a.Quantity, b.Quantity), cmp.Compare(a.Name, b.Name))
	})
	var found []Limit
	for _, field := range fields {
		kind, limit := kinds[field.Quantity], Limit{Field: field, Example: smallest}
		if err != nil || sizes[field] <= kind.ordinary {
			continue
		}
		if kind.subject == "" {
			limit.Max = s.countLimit(field, sizes[field], shrunk)
		} else {
			limit.Max, err = s.numberLimit(ctx, field, smallest.Trace)
		}
		if limit.Max >= kind.ordinary {
			found = append(found, limit)
		}
	}
	// A large number also makes its line long.
	if slices.ContainsFunc(found, Limit.IsWidth) {
		found = trial.Filter(found, Limit.IsWidth)
	}
	return found, err
}

func wrongFields(r *trial.Run) []string {
	if r.FirstDiff == nil {
		return nil
	}
	return trial.DifferingFields(r.FirstDiff.Expected, r.FirstDiff.Actual)
}

// countLimit returns the size just below the given one, if the program has passed one of the shrunk runs with that size. Otherwise it
// returns 0. A wrong rule also needs some size to show, but unlike a full array it leaves most of the larger cases alone.
func (s *Search) countLimit(field limits.Field, size int64, shrunk []trial.Run) int64 {
	larger := trial.Filter(s.Runs, func(r trial.Run) bool { return r.Stage != "" && s.sizes(r.Trace)[field] >= size })
	passesBelow := slices.ContainsFunc(shrunk, func(r trial.Run) bool { return !r.Failed() && s.sizes(r.Trace)[field] == size-1 })
	isArray := field.Name == "" || isRound(size) || isRound(size-1) // otherwise the commands of this kind only stand for something else
	if !passesBelow || !isArray || 2*trial.CountFailures(larger) < len(larger) {
		return 0
	}
	return size - 1
}

// numberLimit returns the limit below the value of a field to which the trace must be lowered for the program to pass, or 0.
func (s *Search) numberLimit(ctx context.Context, field limits.Field, trace *cases.Trace) (int64, error) {
	for _, limit := range limitsBelow(field.Quantity, s.sizes(trace)[field]) {
		lowered := s.lowered(trace, field.Quantity, limit)
		// With its numbers in another order, the lowered trace might merely avoid a wrong rule.
		if lowered == nil || !s.Exercise.Open.Fair(lowered) || !slices.Equal(s.ranks(trace, field.Quantity), s.ranks(lowered, field.Quantity)) {
			continue
		}
		if runs, err := s.Try(ctx, trial.Visible, lowered); err != nil || !runs[0].Failed() {
			return limit, err
		}
	}
	return 0, nil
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

// limitsBelow returns the limits that could make a value the least that fails. A little below the width of a type, a program may fail
// because it adds to the value. A smaller limit of a time or an offset must be a round number, since any other comes from a rule.
func limitsBelow(quantity limits.Quantity, value int64) []int64 {
	if value > reduce.MaxExact {
		return trial.Filter([]int64{1<<53 - 1, 9e15, math.MaxInt32, reduce.MaxExact}, func(limit int64) bool { return limit < value })
	}
	if isRound(value) || isRound(value-1) {
		return []int64{value - 1}
	}
	if quantity != limits.BrokerID && quantity != limits.RequestID {
		return nil
	}
	const spread = 10 // the failure may need several ids beyond the limit
	for least := value; least > value-spread; least-- {
		if isRound(least) {
			return []int64{least - 1}
		}
	}
	return []int64{value - 1}
}

// isRound reports whether a positive number is a power of 2 or of 10.
func isRound(n int64) bool {
	return n&(n-1) == 0 || strings.TrimRight(strconv.FormatInt(n, 10), "0") == "1"
}

// lowered returns the trace with no value of the quantity above the limit, or nil.
func (s *Search) lowered(trace *cases.Trace, quantity limits.Quantity, limit int64) *cases.Trace {
	for trace != nil && s.sizes(trace)[whole(quantity)] > limit {
		n, excess := reduce.Greatest(&s.Exercise.Track, trace, quantity), s.sizes(trace)[whole(quantity)]-limit
		if n.Get(trace) == n.Min {
			return nil
		}
		trace = n.With(trace, max(n.Min, n.Get(trace)-excess))
	}
	return trace
}

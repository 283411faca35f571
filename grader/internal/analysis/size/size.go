// Package size finds out whether a program fails only on large input, such as a number of more than 31 bits or more than 8 brokers.
//
// It shrinks a failing trace until every size is ordinary that the failure does not need. Each size that is still large is a hypothesis:
// the program fails only beyond the limit just below it. A hypothesis counts only if the program passes a similar trace at that limit.
// If the failure needs several quantities, the hypothesis is the length of a line, or else all of them together. Of the
// hypotheses that count, the best is the one that covers the most failures of all runs, and then the fewest passes.
package size

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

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
	Max          uint64
	With         []Limit   // the limits of other quantities that a trace must also exceed
	Example      trial.Run // a small run beyond the limit

	passed         *cases.Trace // a trace like the example's, which the program passes
	failing, below uint64       // the sizes of the example and of that trace
}

// IsWidth reports whether the limit is as large as that of a 32-bit integer.
func (l Limit) IsWidth() bool { return l.Max >= math.MaxInt32 }

// IsCount reports whether the limit is on the number of brokers, of commands or of waiting requests. A wrong rule also
// needs some of those to show.
func (l Limit) IsCount() bool {
	return l.Quantity != lineLength && !slices.Contains(values[:], l.Quantity)
}

// A Search looks for the limits of one program. As an experimenter, it adds each run to Runs.
type Search struct {
	Exercise *gen.Exercise
	trial.Experimenter
	Runs  []trial.Run // the evidence; no run derives from a hidden case
	cache map[*cases.Trace]sizes
	shows func(*trial.Run) bool // reports whether a run has the failure that is being examined
}

// Try implements [trial.Experimenter].
func (s *Search) Try(ctx context.Context, hidden bool, traces ...*cases.Trace) ([]trial.Run, error) {
	runs, err := s.Experimenter.Try(ctx, hidden, traces...)
	s.Runs = append(s.Runs, runs...)
	return runs, err
}

// run runs the program on one trace. It returns nil if the trace is nil or unfair, or if the budget is spent.
func (s *Search) run(ctx context.Context, trace *cases.Trace) (*trial.Run, error) {
	if trace == nil || s.Spent() || !s.Exercise.Open.Fair(trace) {
		return nil, nil
	}
	runs, err := s.Try(ctx, trial.Visible, trace)
	if err != nil {
		return nil, err
	}
	return &runs[0], nil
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
	const longLine = 47
	for field, size := range s.sizes(run.Trace) {
		if size > kinds[field.Quantity].ordinary && !isSum(field) && (field.Quantity != lineLength || size > longLine) {
			return true
		}
	}
	return false
}

// IsWide reports whether a run has a number of more than 31 bits.
func (s *Search) IsWide(run trial.Run) bool {
	return slices.Max(slices.Collect(maps.Values(s.sizes(run.Trace)))) > math.MaxInt32
}

// HasLargeValue reports whether a number or a name in a trace is above the ordinary.
func HasLargeValue(track string, trace *cases.Trace) bool {
	return sizesOf(track, trace).hasLargeValue()
}

// Exceeds reports whether a trace is beyond one of the limits.
func (s *Search) Exceeds(trace *cases.Trace, all ...Limit) bool {
	return slices.ContainsFunc(all, func(l Limit) bool {
		return s.sizes(trace)[l.Field] > l.Max && !slices.ContainsFunc(l.With, func(other Limit) bool { return !s.Exceeds(trace, other) })
	})
}

// Count returns the numbers of failed and of passed runs beyond the limits.
func (s *Search) Count(all ...Limit) (failed, passed int) {
	beyond := trial.Filter(s.Runs, func(r trial.Run) bool { return s.Exceeds(r.Trace, all...) })
	failed = trial.CountFailures(beyond)
	return failed, len(beyond) - failed
}

// Best returns the limit that fits the evidence best. A sum must cover more failures than the others. In a tie, Best
// prefers a field to a whole quantity.
func (s *Search) Best(all []Limit) Limit {
	return slices.MinFunc(all, func(a, b Limit) int {
		failedA, passedA := s.Count(a)
		failedB, passedB := s.Count(b)
		return cmp.Or(failedB-failedA, terms(a)-terms(b), passedA-passedB, cmp.Compare(numberField(b), numberField(a)))
	})
}

// terms returns how many numbers the limit is about.
func terms(l Limit) int {
	if isSum(l.Field) {
		return 2
	}
	return 1
}

// numberField returns the name of the field if the limit is that of a number, and otherwise "".
func numberField(l Limit) string {
	if l.Quantity == commands {
		return ""
	}
	return l.Name
}

// TryWithin looks for failures within a limit, which show that it is not the only one. It lowers the numbers of each failed case
// to the limit, and raises those of some passed cases to it.
func (s *Search) TryWithin(ctx context.Context, l Limit) error {
	for _, run := range s.Runs {
		if s.Spent() {
			break
		}
		if !run.Failed() || run.Stage == "" || kinds[l.Quantity].subject == "" || !s.Exceeds(run.Trace, l) {
			continue
		}
		if _, err := s.run(ctx, s.within(run.Trace, l)); err != nil {
			return err
		}
	}
	return s.tryScaled(ctx, l)
}

// within returns a version of a trace that does not exceed the limit on a number, or nil.
func (s *Search) within(trace *cases.Trace, l Limit) *cases.Trace {
	switch {
	case l.Name == "":
		return s.lowered(trace, l.Quantity, l.Max)
	case isSum(l.Field):
		return s.lowered(trace, l.Quantity, l.Max/2)
	}
	return reduce.Repaired(limits.Replace(s.Exercise.ID, trace, func(n limits.Number) int64 {
		switch {
		case fieldOf(n) != l.Field:
			return n.Value
		case n.Sum != "":
			return min(n.Value, int64(l.Max/4)) // the sum must stay within the limit too
		}
		return min(n.Value, int64(l.Max))
	}))
}

// tryScaled multiplies the times or the offsets of some passed cases until they almost reach a limit, and runs them again. A program
// that adds two such numbers fails then, although neither is beyond the limit.
func (s *Search) tryScaled(ctx context.Context, l Limit) error {
	const maxCases = 12
	if l.Name != "" || l.Quantity != limits.Time && l.Quantity != limits.Offset {
		return nil
	}
	passed := trial.Filter(s.Runs, func(r trial.Run) bool { return r.Stage != "" && !r.Failed() && !s.sizes(r.Trace).hasLargeValue() })
	for i := 0; i < len(passed) && !s.Spent(); i += 1 + len(passed)/maxCases {
		factor := int64(l.Max / max(1, s.sizes(passed[i].Trace)[l.Field]))
		if _, err := s.run(ctx, s.changed(passed[i].Trace, l.Quantity, func(value int64) int64 { return value * max(1, factor) })); err != nil {
			return err
		}
	}
	return nil
}

// FirstDueToValues returns the first of some failed runs that the program passes when its numbers and names are ordinary, or nil.
func (s *Search) FirstDueToValues(ctx context.Context, failures []trial.Run) (*trial.Run, error) {
	const maxTries = 12
	failures = trial.Filter(failures, func(r trial.Run) bool { return s.sizes(r.Trace).hasLargeValue() })
	for i, failure := range failures[:min(len(failures), maxTries)] {
		trace := failure.Trace
		for _, quantity := range values {
			trace = cmp.Or(s.lowered(trace, quantity, kinds[quantity].ordinary), trace)
		}
		if trace == failure.Trace {
			continue
		}
		run, err := s.run(ctx, trace)
		if err != nil || run != nil && !run.Failed() {
			return &failures[i], err
		}
	}
	return nil, nil
}

// Shrink returns the smallest run that it finds with the failure of the given one. An overflow can show in many ways, so
// any failure counts, unless the program may have other faults.
func (s *Search) Shrink(ctx context.Context, failing trial.Run, hasOtherFaults bool) (trial.Run, error) {
	s.shows = func(r *trial.Run) bool {
		if hasOtherFaults {
			return r.Verdict == failing.Verdict && (r.EndedBadly() || slices.Equal(wrongFields(r), wrongFields(&failing)))
		}
		return r.Verdict == result.WrongAnswer || r.Verdict == result.RunTimeError
	}
	smallest, _, err := reduce.Reducer{Exercise: s.Exercise, Experimenter: s, Sizes: true, Wanted: s.shows}.Reduce(ctx, failing)
	return smallest, err
}

func wrongFields(r *trial.Run) []string {
	if r.FirstDiff == nil {
		return nil
	}
	return trial.DifferingFields(r.FirstDiff.Expected, r.FirstDiff.Actual)
}

// lowered returns the trace with no value of the quantity above the limit, or nil.
func (s *Search) lowered(trace *cases.Trace, quantity limits.Quantity, limit uint64) *cases.Trace {
	for trace != nil {
		size := sizesOf(s.Exercise.ID, trace)[whole(quantity)]
		if size <= limit {
			break
		}
		n := reduce.Greatest(&s.Exercise.Track, trace, quantity)
		room := uint64(n.Get(trace) - n.Min)
		if room == 0 {
			return nil
		}
		trace = n.With(trace, n.Get(trace)-int64(min(room, size-limit)))
	}
	return trace
}

// Package size finds out whether a program fails only on large input, such as a number of more than 31 bits or more than 8 brokers.
//
// A size is "ordinary" if a short example of a wrong rule might need it; measure.go has that bound for each quantity. The
// package shrinks a failing trace until only the sizes that the failure needs are larger than ordinary. Each of those suggests
// a limit: the program may fail only beyond the value just below it. Such a limit is a candidate only if the program passes a
// similar trace that stays within it. If the failure needs several quantities to be large, the candidate is a limit on the
// length of a line, or else one on all of those quantities together. The best candidate is the one that the most failed runs
// exceed, and then the fewest passed runs.
package size

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/limits"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// A Limit is a size beyond which a program fails.
type Limit struct {
	limits.Field // what is limited; a Field without a Name stands for all fields of its quantity
	Max          uint64
	With         []Limit   // the limits of other quantities that a trace must also exceed
	Example      trial.Run // a failed run on a short trace that exceeds the limit

	passed         *cases.Trace // a trace that is similar to Example's, and that the program passes
	failing, below uint64       // the size of the limited field in Example (failing) and in passed (below)
}

// IsWidth reports whether the limit is at least the largest signed 32-bit integer, which suggests that it comes from the width
// of a numeric type.
func (l Limit) IsWidth() bool { return l.Max >= math.MaxInt32 }

// IsCount reports whether the limit is on the number of brokers, of commands or of waiting requests. Such a limit is weaker
// evidence than one on a value, because a wrong rule may also show only in traces with enough brokers, commands or requests.
func (l Limit) IsCount() bool {
	return l.Quantity != lineLength && !slices.Contains(values[:], l.Quantity)
}

// MayBeWrongRule reports whether a wrong rule could explain the limit just as well. That holds for wrong answers beyond a
// count, or beyond a time or offset that suggests no type or array: a rule that computes with such numbers has thresholds too.
func (l Limit) MayBeWrongRule() bool {
	isComputed := l.Quantity == limits.Time || l.Quantity == limits.Offset
	isArbitrary := isComputed && !l.isRound() && !l.IsWidth()
	return !l.Example.EndedBadly() && (l.IsCount() || isArbitrary)
}

// isRound reports whether the limit is at a power of 2 or of 10.
func (l Limit) isRound() bool { return isRound(l.Max) || isRound(l.Max+1) }

// A Search looks for the limits of one program. It wraps a [trial.Experimenter], and records every run made through it in Runs.
type Search struct {
	Exercise *gen.Exercise
	trial.Experimenter
	Runs  []trial.Run // all runs so far, by which limits are judged; none may derive from a hidden case
	cache map[*cases.Trace]sizes
	shows func(*trial.Run) bool // reports whether a run shows the failure under study; set by Shrink
	// settled is the number of runs before the present step, Shrink or Limits. Those stay in Runs.
	settled int
}

// Try runs the program on the traces, and appends the runs to s.Runs. It implements [trial.Experimenter].
func (s *Search) Try(ctx context.Context, hidden bool, traces ...*cases.Trace) ([]trial.Run, error) {
	runs, err := s.Experimenter.Try(ctx, hidden, traces...)
	s.forgetLongRuns()
	s.Runs = append(s.Runs, runs...)
	return runs, err
}

// forgetLongRuns bounds the memory of the present step. It keeps the latest long runs, which are nearest to the limit.
func (s *Search) forgetLongRuns() {
	kept := 0
	for i := len(s.Runs) - 1; i >= s.settled; i-- {
		cost := s.Runs[i].CostToKeep()
		if kept += cost; cost > 0 && kept > trial.MaxKeptCommands && s.Runs[i].Stage == "" {
			delete(s.cache, s.Runs[i].Trace)
			s.Runs = slices.Delete(s.Runs, i, i+1)
		}
	}
}

// run runs the program on one trace. It returns nil if the trace is nil or depends on something that the exercise leaves
// unspecified, or if the budget is spent.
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

// IsLarge reports whether some size in a run's trace is larger than ordinary (see kind.ordinary). It ignores sums. For the
// length of a line it uses a slightly higher bound, because some tracks have long lines even with small numbers.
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

// HasLargeValue reports whether a trace has a larger number or a longer name than a short example of a wrong rule would need.
func HasLargeValue(track string, trace *cases.Trace) bool {
	return sizesOf(track, trace).hasLargeValue()
}

// Exceeds reports whether a trace is beyond one of the limits.
func (s *Search) Exceeds(trace *cases.Trace, all ...Limit) bool {
	return slices.ContainsFunc(all, func(l Limit) bool {
		return s.sizes(trace)[l.Field] > l.Max && !slices.ContainsFunc(l.With, func(other Limit) bool { return !s.Exceeds(trace, other) })
	})
}

// Count returns how many of the runs that exceed one of the limits failed, and how many passed.
func (s *Search) Count(all ...Limit) (failed, passed int) {
	beyond := lists.Filter(s.Runs, func(r trial.Run) bool { return s.Exceeds(r.Trace, all...) })
	failed = trial.CountFailures(beyond)
	return failed, len(beyond) - failed
}

// Best returns the limit that fits s.Runs best, which is the one that the most failed runs exceed. In a tie it prefers, in this
// order, a limit on a single number to one on a sum, the limit that fewer passed runs exceed, and a limit on one field to one
// on all fields of a quantity.
func (s *Search) Best(all []Limit) Limit {
	return slices.MinFunc(all, func(a, b Limit) int {
		failedA, passedA := s.Count(a)
		failedB, passedB := s.Count(b)
		return cmp.Or(failedB-failedA, terms(a)-terms(b), passedA-passedB, cmp.Compare(numberField(b), numberField(a)))
	})
}

// terms returns 2 for a limit on the sum of two numbers, and 1 for any other limit.
func terms(l Limit) int {
	if isSum(l.Field) {
		return 2
	}
	return 1
}

// numberField returns the name of the field whose value is limited. It returns "" for a limit on a whole quantity or on a count
// of commands.
func numberField(l Limit) string {
	if l.Quantity == commands {
		return ""
	}
	return l.Name
}

// TryWithin runs the program on traces that stay just within a limit, and adds the runs to s.Runs. A failure on such a trace
// shows that the limit does not explain everything. The traces are the failed cases with their numbers lowered to the limit,
// and some passed cases with their numbers raised to it.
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

// within returns a copy of a trace whose numbers are lowered so that it does not exceed l, or nil if there is no valid one. The
// limit must be on a value, and not on a count.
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
			return min(n.Value, int64(l.Max/4)) // leave room, because the sum of this number and its Base must stay within the limit too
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
	passed := lists.Filter(s.Runs, func(r trial.Run) bool {
		return r.Stage != "" && !r.Failed() && !s.sizes(r.Trace).hasLargeValue()
	})
	for i := 0; i < len(passed) && !s.Spent(); i += 1 + len(passed)/maxCases {
		factor := int64(l.Max / max(1, s.sizes(passed[i].Trace)[l.Field]))
		if _, err := s.run(ctx, s.changed(passed[i].Trace, l.Quantity, func(value int64) int64 { return value * max(1, factor) })); err != nil {
			return err
		}
	}
	return nil
}

// FirstDueToValues returns the first of the failed runs that fails because of its large numbers or long names, or nil. It tests
// a run by lowering all of those to ordinary sizes, and checking that the program then passes.
func (s *Search) FirstDueToValues(ctx context.Context, failures []trial.Run) (*trial.Run, error) {
	const maxTries = 12
	failures = lists.Filter(failures, func(r trial.Run) bool { return s.sizes(r.Trace).hasLargeValue() })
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

// Shrink reduces the trace of a failed run, and returns the run on the smallest trace that still fails. An overflow can show in
// many ways, so normally any wrong answer or crash counts as the same failure. If hasOtherFaults is set, a run must have the
// same verdict, and a wrong answer the same wrong fields, so that shrinking does not drift to another fault.
func (s *Search) Shrink(ctx context.Context, failing trial.Run, hasOtherFaults bool) (trial.Run, error) {
	s.settled = len(s.Runs)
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

// lowered returns a version of the trace in which no value of the quantity exceeds limit, or nil if the values cannot be
// lowered that far. The values keep their order; see [reduce.Greatest].
func (s *Search) lowered(trace *cases.Trace, quantity limits.Quantity, limit uint64) *cases.Trace {
	sizeOf := func(t *cases.Trace) uint64 { return sizesOf(s.Exercise.ID, t)[whole(quantity)] }
	// Each step closes one gap and copies the trace, so a long trace would take quadratic time.
	const maxCopiedCommands = 1_000_000
	for copied := 0; trace != nil; {
		size := sizeOf(trace)
		if size <= limit {
			break
		}
		if copied += len(trace.Steps); copied > maxCopiedCommands {
			return nil
		}
		n := reduce.Greatest(&s.Exercise.Track, trace, quantity)
		slack := uint64(n.Get(trace) - n.Min)
		if slack == 0 {
			return nil
		}
		next := n.With(trace, n.Get(trace)-int64(min(slack, size-limit)))
		// The size may be a sum, such as the LEO, whose terms are all below the widest gap. Narrowing that gap does not
		// lower it, and could take billions of steps, so close the gap at once.
		if next != nil && sizeOf(next) >= size {
			next = n.With(trace, n.Min)
		}
		trace = next
	}
	return trace
}

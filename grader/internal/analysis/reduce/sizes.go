package reduce

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/limits"
	"isrgrade/reference"
)

// This file has the reductions for a failure that depends on a size, such as a full array or an overflow. The reductions in
// reduce.go need too many runs for a trace that must stay long, and cannot lower large numbers that depend on each other. The
// ones here find the critical size in a few runs.

// maxBisected is the greatest value that [Reducer.lower] lowers by bisection; for greater ones it uses [nextLandmark]. It is a
// little below 2^31, so that a program can add a duration to it without overflowing 32 bits.
const maxBisected = 2_000_000_000

// nextLandmark returns the next value to try when a large number is lowered: the first of a fixed list of values (landmarks)
// that is at least floor. It returns value itself if no such landmark is below it. Bisection would end at an arbitrary value,
// because overflow and rounding make a program fail only on some large values. For the same reason the list has several values
// near the limits of 32-bit integers and of float64.
func nextLandmark(floor, value int64) int64 {
	for _, landmark := range []int64{1 << 15, maxBisected, 1 << 31, 3 << 30, 1<<32 + value%(1<<32), 1<<52 + 1<<31 + 1, 1<<53 + 1, 1<<53 + 3} {
		if landmark >= floor {
			return min(landmark, value)
		}
	}
	return value
}

// lowerCounts reduces a long trace by finding, for each kind of command, the fewest commands of that kind with which the
// program still fails. It does nothing unless r.Sizes is set.
func (r *Reducer) lowerCounts(ctx context.Context) (bool, error) {
	before := len(r.best.Trace.Steps)
	for verb := range r.Exercise.Grammar.Verbs {
		if !r.Sizes || len(r.best.Trace.Steps) < minPrefixCommands {
			break
		}
		if _, err := r.lower(ctx, countOf(verb)); err != nil {
			return false, err
		}
	}
	return len(r.best.Trace.Steps) < before, nil
}

// countOf returns a [Number] for how many commands of one kind a trace has. Lowering it drops the latest of those commands. The
// trace's last command shows the failure, so it is never counted or dropped.
func countOf(verb int) Number {
	split := func(t *cases.Trace, keep int64) (kept []reference.Command, count int64) {
		for i, command := range t.Commands() {
			if command.Verb == verb && i < len(t.Steps)-1 {
				if count++; count > keep {
					continue
				}
			}
			kept = append(kept, command)
		}
		return kept, count
	}
	get := func(t *cases.Trace) int64 {
		_, count := split(t, 0)
		return count
	}
	return Number{isCount: true, Get: get, With: func(t *cases.Trace, count int64) *cases.Trace {
		kept, _ := split(t, count)
		return repairTrace(t.Model, t.Config, kept)
	}}
}

// lowerGroups lowers the large values of each quantity, such as times or offsets, all at once, so that their differences stay
// the same; see [Greatest]. It does nothing unless r.Sizes is set.
func (r *Reducer) lowerGroups(ctx context.Context) (bool, error) {
	before := r.best.Trace
	for _, quantity := range []limits.Quantity{limits.BrokerID, limits.RequestID, limits.Epoch, limits.Name, limits.Time, limits.Offset} {
		for lowered := r.Sizes; lowered; {
			var err error
			if lowered, err = r.lowerExactly(ctx, Greatest(&r.Exercise.Track, r.best.Trace, quantity)); err != nil {
				return false, err
			}
		}
	}
	return r.best.Trace != before, nil
}

// typeLimits holds values just beyond what the usual numeric types can store, in ascending order. Whether a floating-point type
// rounds a value up or down depends on the value, so each such type has two entries.
var typeLimits = [...]int64{1 << 7, 1 << 8, 1 << 15, 1 << 16, 1<<24 + 1, 1<<24 + 3, 1 << 31, 3 << 30, 1 << 32, 1<<53 + 1, 1<<53 + 3}

// lowerExactly finds the smallest value of n at which the program still fails, however large that is. It tries the limits
// of the types first, in ascending order, because above such a limit only some values may fail. Then it bisects.
func (r *Reducer) lowerExactly(ctx context.Context, n Number) (bool, error) {
	start := n.Get(r.best.Trace)
	passes, fails := n.Min-1, start
	try := func(value int64) error {
		if value <= passes || value >= fails {
			return nil
		}
		lowered, err := r.try(ctx, n.With(r.best.Trace, value))
		if lowered {
			fails = value
		} else {
			passes = value
		}
		return err
	}
	for _, value := range slices.Concat([]int64{n.Min}, typeLimits[:]) {
		if err := try(value); err != nil {
			return false, err
		}
	}
	// Try one less than the failing value before bisecting. If that value is already the smallest, as it usually is after the
	// first round of reductions, a single run shows it.
	err := try(fails - 1)
	for err == nil && fails-passes > 1 {
		err = try(passes + (fails-passes)/2)
	}
	return fails < start, err
}

// Greatest returns a [Number] for the greatest value of a quantity, such as the offsets, in a trace. Lowering it narrows the
// widest gap between two of the quantity's values: all values above the gap move down together, so they keep their order and
// their differences. The value of a name is its length.
func Greatest(track *cases.Track, trace *cases.Trace, quantity limits.Quantity) Number {
	valuesOf := func(t *cases.Trace) []int64 {
		values := []int64{0}
		for _, n := range limits.Numbers(track.ID, t, quantity) {
			values = append(values, n.Value)
		}
		return slices.Sorted(slices.Values(values))
	}
	const minGap = 2
	values, above, slack := valuesOf(trace), int64(0), int64(0)
	for i, value := range values[1:] {
		if gap := value - values[i]; gap-minGap > slack {
			above, slack = value, gap-minGap
		}
	}
	greatest := slices.Max(values)
	get := func(t *cases.Trace) int64 { return slices.Max(valuesOf(t)) }
	return Number{Min: greatest - slack, Get: get, With: func(_ *cases.Trace, value int64) *cases.Trace {
		lowered := limits.Replace(track.ID, trace, func(n limits.Number) int64 {
			if n.Quantity == quantity && n.Value >= above {
				return n.Value - (greatest - value)
			}
			return n.Value
		})
		// Shorten names from the front, because similar names differ at their end and should stay distinct.
		if quantity == limits.Name {
			lowered = limits.Rename(trace, func(name string) string { return name[max(0, len(name)-int(value)):] })
		}
		return Repaired(lowered)
	}}
}

// Repaired makes a trace valid again after its numbers were changed, by lowering numbers or dropping commands. It returns nil
// if that is impossible.
func Repaired(t *cases.Trace) *cases.Trace { return repairTrace(t.Model, t.Config, t.Commands()) }

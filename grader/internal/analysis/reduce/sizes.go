package reduce

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/internal/limits"
	"isrgrade/reference"
)

// The ordinary reductions are too slow for a trace that must stay long, and cannot lower large numbers that depend on each other.
// This file has the reductions that find such a size in a few runs.

// maxExact is the greatest single number that is lowered by bisection. It is a little below 2^31, so that adding a duration does not overflow.
const maxExact = 2_000_000_000

// nextLandmark returns the next value to try for a large number, from floor on, or the number itself if none is left. Bisection would
// end at an arbitrary value, because overflow and rounding spoil only some values. So there are several in each range of bits.
func nextLandmark(floor, value int64) int64 {
	for _, landmark := range []int64{1 << 15, maxExact, 1 << 31, 3 << 30, 1<<32 + value%(1<<32), 1<<52 + 1<<31 + 1, 1<<53 + 1, 1<<53 + 3} {
		if landmark >= floor {
			return min(landmark, value)
		}
	}
	return value
}

// lowerCounts keeps as few commands of each kind as it can in a long trace.
func (r *Reducer) lowerCounts(ctx context.Context) (bool, error) {
	before := len(r.best.Trace.Steps)
	for verb := range r.Exercise.Grammar.Verbs {
		if !r.Sizes || len(r.best.Trace.Steps) < minShortcutCommands {
			break
		}
		if _, err := r.lower(ctx, countOf(verb)); err != nil {
			return false, err
		}
	}
	return len(r.best.Trace.Steps) < before, nil
}

// countOf is the number of commands of one kind before the last command, which shows the failure. Lowering it drops the latest.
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

// lowerGroups lowers the greatest values of each quantity together.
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

// typeLimits holds the least values that the usual types of numbers cannot store. Rounding spoils only some values, so a
// floating-point type has two.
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
	// A value that is already the smallest, as in each round after the first, then takes one run.
	err := try(fails - 1)
	for err == nil && fails-passes > 1 && !r.Experimenter.Spent() {
		err = try(passes + (fails-passes)/2)
	}
	return fails < start, err
}

// Greatest is the greatest value of a quantity in a trace. Lowering it narrows the widest gap between two values: all those above
// the gap move together, so they keep their order and their differences. For names, it is their length.
func Greatest(track *cases.Track, trace *cases.Trace, quantity limits.Quantity) Number {
	valuesOf := func(t *cases.Trace) []int64 {
		values := []int64{0}
		for _, n := range limits.Numbers(track.ID, t, quantity) {
			values = append(values, n.Value)
		}
		return slices.Sorted(slices.Values(values))
	}
	const minGap = 2
	values, above, room := valuesOf(trace), int64(0), int64(0)
	for i, value := range values[1:] {
		if gap := value - values[i]; gap-minGap > room {
			above, room = value, gap-minGap
		}
	}
	greatest := slices.Max(values)
	get := func(t *cases.Trace) int64 { return slices.Max(valuesOf(t)) }
	return Number{Min: greatest - room, Get: get, With: func(_ *cases.Trace, value int64) *cases.Trace {
		lowered := limits.Replace(track.ID, trace, func(n limits.Number) int64 {
			if n.Quantity == quantity && n.Value >= above {
				return n.Value - (greatest - value)
			}
			return n.Value
		})
		if quantity == limits.Name { // similar names differ at their end
			lowered = limits.Rename(trace, func(name string) string { return name[max(0, len(name)-int(value)):] })
		}
		return Repaired(lowered)
	}}
}

// Repaired returns a valid trace for one whose numbers were changed, or nil.
func Repaired(t *cases.Trace) *cases.Trace { return repairTrace(t.Model, t.Config, t.Commands()) }

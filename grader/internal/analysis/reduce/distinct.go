package reduce

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference"
)

// Shrinking leaves a trace with small numbers that a reader cannot tell apart: a 1 may be a time, an offset or a count. This
// file gives each kind of number its own range, with times in the hundreds, offsets in multiples of 4, and broker ids from 5
// on.

const (
	maxRenumbered = 30  // a trace with more commands keeps its numbers, since nobody works through it by hand
	maxShrunkTime = 99  // times are scaled up only if no time or duration in the trace exceeds this
	timeStep      = 10  // the pause that is inserted between commands that had the same time
	timeUnit      = 100 // the smallest factor by which times are scaled up
	maxShrunkLog  = 5   // offsets are scaled up only if no offset or count in the trace exceeds this
	offsetUnit    = 4   // the factor for offsets and counts; no multiple equals one of the ids 5, 6 and 7
	firstID       = 5   // the lowest broker id after renumbering
)

// WithDistinctNumbers returns a trace with the same commands, in which ids, times and offsets differ from each other as far as
// is possible while the trace still shows the program's fault. A changed trace is considered only if the reference makes the
// same decisions on it, and each mutant gets the same fields wrong. It is then passed to confirm, which may run the program,
// and which is called eight times at most and usually twice. The result is the last trace that confirm accepted, or else the
// given one.
func WithDistinctNumbers(exercise *gen.Exercise, trace *cases.Trace, mutants []reference.Simulator, confirm func(*cases.Trace) bool) *cases.Trace {
	if len(trace.Steps) == 0 || len(trace.Steps) > maxRenumbered {
		return trace
	}
	want := behavior(trace, mutants)
	isEquivalent := func(other *cases.Trace) bool {
		return other != nil && exercise.Open.Fair(other) && behavior(other, mutants) == want
	}
	keepFirst := func(candidates ...*cases.Trace) {
		tried := []string{string(trace.Input())}
		for _, candidate := range candidates {
			if !isEquivalent(candidate) || slices.Contains(tried, string(candidate.Input())) {
				continue
			}
			if confirm(candidate) {
				trace = candidate
				return
			}
			tried = append(tried, string(candidate.Input()))
		}
	}
	keepFirst(withDistinctIDs(trace))
	keepFirst(withDistinctTimes(trace)...)
	scaled := withOffsetsScaled(trace)
	if !isEquivalent(scaled) {
		scaled = trace
	}
	keepFirst(withFewerRepeats(scaled, isEquivalent), scaled)
	return trace
}

// withDistinctIDs renumbers the brokers from firstID on, keeping their order, because an id such as 0 or 1 reads like an offset
// or a count, and a large one like a time. It returns nil if there is no such id.
func withDistinctIDs(trace *cases.Trace) *cases.Trace {
	config, sorted := trace.Config, slices.Sorted(slices.Values(trace.Config.Brokers))
	if len(sorted) == 0 || sorted[0] >= firstID && sorted[len(sorted)-1] < timeStep {
		return nil
	}
	config.Brokers = slices.Clone(config.Brokers)
	for i, id := range config.Brokers {
		config.Brokers[i] = firstID + int64(slices.Index(sorted, id))
	}
	return repairTrace(trace.Model, config, trace.Commands())
}

// withDistinctTimes returns versions of a trace with larger times, the most readable first. Some may be nil.
func withDistinctTimes(trace *cases.Trace) []*cases.Trace {
	commands := trace.Commands()
	// Commands that have the same time form a group. These slices hold three ways to pull them apart, as a delay for each
	// command. inGroup grows by timeStep within a group, and restarts with the next group. inAll grows in the same way, but
	// never restarts. inTurn is like inAll, but grows by 1.
	inGroup, inAll, inTurn := make([]int64, len(commands)), make([]int64, len(commands)), make([]int64, len(commands))
	for i := 1; i < len(commands); i++ {
		inAll[i] = inAll[i-1]
		if commands[i].Time == commands[i-1].Time {
			inGroup[i], inAll[i] = inGroup[i-1]+timeStep, inAll[i]+timeStep
		}
		inTurn[i] = inAll[i] / timeStep
	}
	unit := int64(1)
	if largestDuration(trace) <= maxShrunkTime {
		// Choose the factor so that the delays within a group stay below half of it.
		unit = timeUnit * (1 + 2*slices.Max(inGroup)/timeUnit)
	}
	return []*cases.Trace{
		// The header's limit lies halfway between two multiples of unit, so no delay moves a time across it.
		withTimes(trace, unit, unit/2, inGroup),
		// For a fault that needs a pause of exactly the limit: such a pause between the first commands of two groups stays
		// exact.
		withTimes(trace, unit, 0, inGroup),
		// Here a pause stays exact from the last command of a group to the first command of the next.
		withTimes(trace, unit, 0, inAll),
		// The times are not scaled, for a fault that needs a small limit.
		withTimes(trace, 1, 0, inTurn),
		// There are no delays, for a fault that needs commands with equal times.
		withTimes(trace, unit, 0, make([]int64, len(commands))),
	}
}

// largestDuration returns the largest time or duration of a trace that has commands.
func largestDuration(trace *cases.Trace) int64 {
	commands := trace.Commands()
	largest := commands[len(commands)-1].Time
	if at := durationIndex(trace); at >= 0 {
		largest = max(largest, trace.Config.Numbers[at])
	}
	for _, duration := range argsOfKind(trace.Model, commands, reference.Millis) {
		largest = max(largest, *duration)
	}
	return largest
}

// withTimes multiplies all times and durations by unit. It then adds slack to the header's duration, and a delay to
// the time of each command.
func withTimes(trace *cases.Trace, unit, slack int64, delays []int64) *cases.Trace {
	config, commands := trace.Config, trace.Commands()
	if at := durationIndex(trace); at >= 0 {
		config.Numbers = slices.Clone(config.Numbers)
		config.Numbers[at] = config.Numbers[at]*unit + slack
	}
	for i := range commands {
		commands[i].Time = commands[i].Time*unit + delays[i]
	}
	for _, duration := range argsOfKind(trace.Model, commands, reference.Millis) {
		*duration *= unit
	}
	changed := repairTrace(trace.Model, config, commands)
	if changed != nil && !slices.Equal(config.Numbers, trace.Config.Numbers) && slices.Equal(changed.Header(), trace.Header()) {
		return nil // the header omits the duration, so the program would not learn the new one
	}
	return changed
}

// withOffsetsScaled multiplies the offsets and the counts of records, which keeps the result of each comparison.
func withOffsetsScaled(trace *cases.Trace) *cases.Trace {
	commands := trace.Commands()
	for _, number := range argsOfKind(trace.Model, commands, reference.Count, reference.Offset) {
		if *number > maxShrunkLog {
			return nil
		}
		*number *= offsetUnit
	}
	return repairTrace(trace.Model, trace.Config, commands)
}

// withFewerRepeats makes fewer numbers of a trace coincide. It changes each offset or count by up to 3, and keeps the change if
// isEquivalent accepts it and the trace and its replies then contain more distinct numbers.
func withFewerRepeats(trace *cases.Trace, isEquivalent func(*cases.Trace) bool) *cases.Trace {
	for i := range argsOfKind(trace.Model, trace.Commands(), reference.Count, reference.Offset) {
		for _, change := range [...]int64{-1, +1, -2, +2, -3, +3} {
			commands := trace.Commands()
			number := argsOfKind(trace.Model, commands, reference.Count, reference.Offset)[i]
			if *number += change; *number < 0 {
				continue
			}
			other := repairTrace(trace.Model, trace.Config, commands)
			if isEquivalent(other) && countDifferentNumbers(other) > countDifferentNumbers(trace) {
				trace = other
				break
			}
		}
	}
	return trace
}

// argsOfKind returns pointers to those arguments of the commands that are of one of the given kinds. It skips optional
// arguments that a command omits.
func argsOfKind(model *reference.Model, commands []reference.Command, kinds ...reference.Kind) []*int64 {
	var found []*int64
	for i := range commands {
		for k, arg := range model.Grammar.Verbs[commands[i].Verb].Args {
			if slices.Contains(kinds, arg.Kind) && commands[i].Args[k] != reference.Missing {
				found = append(found, &commands[i].Args[k])
			}
		}
	}
	return found
}

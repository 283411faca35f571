package reduce

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference"
)

// Shrinking leaves a trace with numbers that a reader cannot tell apart: a 1 may be a time, an offset or a count. This
// file gives such a trace numbers like those of the lesson.

const (
	maxRenumbered = 30  // the most commands of a trace that gets new numbers; nobody follows a longer one by hand
	maxShrunkTime = 99  // a larger time or duration is not scaled
	timeStep      = 10  // the pause between commands that had the same time
	timeUnit      = 100 // what one millisecond of a shrunk trace becomes
	maxShrunkLog  = 5   // with a larger offset or count, offsets are not scaled
	offsetUnit    = 4   // what one record becomes; its multiples avoid the ids of up to three brokers
	firstID       = 5   // of the brokers
)

// WithDistinctNumbers returns a trace with the same commands, in which times and offsets differ from each other as far
// as the fault allows. The reference makes the same decisions on it, and each mutant has the same wrong fields.
// The function confirm has the last word on a change, and may run the program: it is called eight times at most, and
// usually twice. The result is the last trace that it accepted, or else the given one.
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
	keepFirst(withLessonIDs(trace))
	keepFirst(withDistinctTimes(trace)...)
	scaled := withOffsetsScaled(trace)
	if !isEquivalent(scaled) {
		scaled = trace
	}
	keepFirst(withFewerRepeats(scaled, isEquivalent), scaled)
	return trace
}

// withLessonIDs numbers the brokers from firstID on, and keeps their order. An id of 0 or 1 reads like an offset or a count.
func withLessonIDs(trace *cases.Trace) *cases.Trace {
	config, sorted := trace.Config, slices.Sorted(slices.Values(trace.Config.Brokers))
	if len(sorted) == 0 || sorted[0] >= firstID {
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
	// The delay of each command: timeStep for each repeat of its own time, timeStep for each repeat so far, or 1 for each.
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
		unit = timeUnit * (1 + 2*slices.Max(inGroup)/timeUnit) // the pauses of a group stay below half a unit
	}
	return []*cases.Trace{
		withTimes(trace, unit, unit/2, inGroup),                 // with the limit between two units, no pause carries a time across it
		withTimes(trace, unit, 0, inGroup),                      // an exact limit since the first command of a group stays exact
		withTimes(trace, unit, 0, inAll),                        // and one since the last command
		withTimes(trace, 1, 0, inTurn),                          // the fault may need a small limit
		withTimes(trace, unit, 0, make([]int64, len(commands))), // or equal times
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

// withFewerRepeats changes each offset or count slightly, if the trace and its replies then have more different numbers.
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

// argsOfKind returns the arguments of the commands that are present, and of one of the kinds.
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

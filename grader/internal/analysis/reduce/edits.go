package reduce

import (
	"cmp"
	"math"
	"math/bits"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// This file holds the edits that make a trace smaller. Each repairs the rest of the trace, so that the
// result is valid input.

// repairTrace builds a valid trace from a header and commands that may have become invalid because a
// command was dropped or a number was lowered. If the input validator rejects a number, repairTrace lowers
// that number as little as possible. It drops the commands that stay invalid. The result has no comments
// or replies, and is nil if the header cannot be repaired or the times are out of order.
func repairTrace(model *reference.Model, config reference.Config, commands []reference.Command) *cases.Trace {
	validator := model.NewValidator()
	byTime := func(a, b reference.Command) int { return cmp.Compare(a.Time, b.Time) }
	if !repairHeader(validator, model, &config) || !slices.IsSortedFunc(commands, byTime) {
		return nil
	}
	kept := make([]reference.Command, 0, len(commands))
	for _, command := range commands {
		if repairCommand(validator, model.Grammar.Verbs[command.Verb].Args, &command) {
			validator.Take(&command) // record the command, since the validity of later ones depends on it
			kept = append(kept, command)
		}
	}
	return cases.NewTrace(model, config, kept)
}

// repairHeader starts the validator on config, lowering one of its numbers if necessary. It reports
// whether the header is valid.
func repairHeader(validator reference.Validator, model *reference.Model, config *reference.Config) bool {
	allowed := func() bool { return validator.Begin(config) == nil }
	if allowed() {
		return true
	}
	config.Numbers = slices.Clone(config.Numbers)
	for i, arg := range headerNumbers(&model.Grammar) {
		if canLower(arg.Kind) && lowerUntilValid(&config.Numbers[i], arg.Min, allowed) {
			return true
		}
	}
	return false
}

// repairCommand reports whether the command may come next, lowering one of its offsets if necessary.
func repairCommand(validator reference.Validator, args []reference.Arg, command *reference.Command) bool {
	// Check each argument's lower bound here, because normally the parser does that, and the validator does not.
	for i, arg := range args {
		if canLower(arg.Kind) && command.Args[i] != reference.Missing && command.Args[i] < arg.Min {
			return false
		}
	}
	allowed := func() bool { return validator.Check(command) == nil }
	if allowed() {
		return true
	}
	for i := range args {
		if args[i].Kind == reference.Offset && command.Args[i] != reference.Missing &&
			lowerUntilValid(&command.Args[i], args[i].Min, allowed) {
			return true
		}
	}
	return false
}

// lowerUntilValid lowers *number to the largest smaller value for which the function allowed reports true, and
// reports whether there is such a value. Its binary search assumes that the allowed values form a range
// that starts at floor.
func lowerUntilValid(number *int64, floor int64, allowed func() bool) bool {
	original := *number
	if *number = floor; !allowed() {
		*number = original
		return false
	}
	good, bad := floor, original
	for bad-good > 1 {
		if *number = good + (bad-good)/2; allowed() {
			good = *number
		} else {
			bad = *number
		}
	}
	*number = good
	return allowed()
}

// DropCommands drops commands from a trace, one at a time, for as long as the function wanted accepts the
// result.
func DropCommands(trace *cases.Trace, wanted func(*cases.Trace) bool) *cases.Trace {
	for i := len(trace.Steps) - 1; i >= 0; i-- {
		if smaller := WithoutCommands(trace, i, i+1); wanted(smaller) {
			trace, i = smaller, len(smaller.Steps) // start again from the end
		}
	}
	return trace
}

// WithoutCommands returns the trace without the commands in [from, to), or nil if the range is empty.
func WithoutCommands(trace *cases.Trace, from, to int) *cases.Trace {
	if from >= to {
		return nil
	}
	return repairTrace(trace.Model, trace.Config, slices.Delete(trace.Commands(), from, to))
}

// withoutRecords returns the trace without command i, and with the later offsets lowered by its count. It returns nil if the
// command has no count.
func withoutRecords(trace *cases.Trace, i int) *cases.Trace {
	commands := trace.Commands()
	counts := argsOfKind(trace.Model, commands[i:i+1], reference.Count)
	if len(counts) == 0 {
		return nil
	}
	for _, offset := range argsOfKind(trace.Model, commands[i+1:], reference.Offset) {
		if *offset >= *counts[0] {
			*offset -= *counts[0]
		}
	}
	return repairTrace(trace.Model, trace.Config, slices.Delete(commands, i, i+1))
}

// WithoutBroker returns the trace without a broker: it drops the broker's commands and removes it from
// lists.
func WithoutBroker(trace *cases.Trace, broker int) *cases.Trace {
	config := trace.Config
	config.Brokers = slices.Delete(slices.Clone(config.Brokers), broker, broker+1)
	if len(config.Lives) > 0 { // the epoch of each broker, in the tracks that have them
		config.Lives = slices.Delete(slices.Clone(config.Lives), broker, broker+1)
	}
	var commands []reference.Command
	for _, command := range trace.Commands() {
		if dropBroker(trace.Model.Grammar.Verbs[command.Verb].Args, &command, broker) {
			commands = append(commands, command)
		}
	}
	return repairTrace(trace.Model, config, commands)
}

// dropBroker rewrites a command for a header without the broker. It reports false if the command
// cannot exist without it.
func dropBroker(args []reference.Arg, command *reference.Command, broker int) bool {
	for i := range args {
		switch args[i].Kind {
		case reference.Broker: // the index of one broker
			if command.Args[i] == int64(broker) {
				return false
			}
			if command.Args[i] > int64(broker) {
				command.Args[i]--
			}
		case reference.Brokers: // a list of indices, packed into a number; 0 is the empty list
			if command.Args[i] = packedWithout(command.Args[i], broker); command.Args[i] == 0 {
				return false
			}
		}
	}
	return true
}

// packedWithout removes a broker from a packed list of broker indices, and renumbers the later ones.
func packedWithout(packed int64, broker int) int64 {
	var kept []int
	for _, index := range reference.UnpackBrokers(nil, packed) {
		switch {
		case index < broker:
			kept = append(kept, index)
		case index > broker:
			kept = append(kept, index-1)
		}
	}
	return reference.PackBrokers(kept...)
}

// WithTimesScaled lowers the duration in the trace's header, such as a lag limit, to the given value, and
// scales all times in the trace by the same factor. It returns nil if the header has no duration, or one
// that is already that small.
func WithTimesScaled(trace *cases.Trace, to int64) *cases.Trace {
	at := durationIndex(trace)
	if at < 0 || to >= trace.Config.Numbers[at] {
		return nil
	}
	old, config := trace.Config.Numbers[at], trace.Config
	config.Numbers = slices.Clone(config.Numbers)
	config.Numbers[at] = to
	commands := trace.Commands()
	for i := range commands {
		commands[i].Time = scaleTime(commands[i].Time, to, old)
		for k, arg := range trace.Model.Grammar.Verbs[commands[i].Verb].Args {
			if arg.Kind == reference.Millis {
				commands[i].Args[k] = max(min(minValue(&arg), commands[i].Args[k]), scaleTime(commands[i].Args[k], to, old))
			}
		}
	}
	return repairTrace(trace.Model, config, commands)
}

// durationIndex returns the index in Config.Numbers of the header's first duration, or -1.
func durationIndex(trace *cases.Trace) int {
	return slices.IndexFunc(headerNumbers(&trace.Model.Grammar), func(arg *reference.Arg) bool { return arg.Kind == reference.Millis })
}

// withoutZeroLimit raises a duration of 0 in the trace's header to minDuration, and stretches the times so
// that every pause still exceeds it. It returns nil if there is no such duration, or a time is too large.
func withoutZeroLimit(trace *cases.Trace) *cases.Trace {
	at := durationIndex(trace)
	config, commands := trace.Config, trace.Commands()
	if at < 0 || config.Numbers[at] != 0 || len(commands) > 0 && commands[len(commands)-1].Time > math.MaxInt16 {
		return nil
	}
	config.Numbers = slices.Clone(config.Numbers)
	config.Numbers[at] = minDuration
	for i := range commands {
		commands[i].Time *= minDuration + 1
	}
	return repairTrace(trace.Model, config, commands)
}

// scaleTime returns t*to/old, rounded up so that a time past a limit stays past it. It requires to < old,
// which rules out overflow.
func scaleTime(t, to, old int64) int64 {
	high, low := bits.Mul64(uint64(t), uint64(to))
	quotient, remainder := bits.Div64(high, low, uint64(old))
	if remainder > 0 {
		quotient++
	}
	return int64(quotient)
}

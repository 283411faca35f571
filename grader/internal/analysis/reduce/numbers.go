package reduce

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Number gives access to one number in a trace, such as an offset or a duration, that may be lowered as far
// as Min.
type Number struct {
	Min int64
	Get func(*cases.Trace) int64
	// With returns a copy of the trace in which the number has the given value, adjusting the rest of the
	// trace to keep it valid. It returns nil if that is impossible.
	With    func(*cases.Trace, int64) *cases.Trace
	isCount bool // set if the number is a count of commands, so that lowering it drops commands
}

// Numbers lists the numbers of a trace that may be lowered: those in the header, the arguments of each
// command, and the time that passes before each command.
func Numbers(trace *cases.Trace) []Number {
	var numbers []Number
	for i, arg := range headerNumbers(&trace.Model.Grammar) {
		if canLower(arg.Kind) {
			numbers = append(numbers, headerNumber(i, minValue(arg)))
		}
	}
	for i := range trace.Steps {
		numbers = append(numbers, pauseNumber(i))
		command := &trace.Steps[i].Command
		for k, arg := range trace.Model.Grammar.Verbs[command.Verb].Args {
			if canLower(arg.Kind) && command.Args[k] != reference.Missing {
				numbers = append(numbers, commandNumber(i, k, minValue(&arg)))
			}
		}
	}
	return numbers
}

// Variations returns the valid traces in which one number of the given trace, which may be nil, is slightly
// different.
func Variations(trace *cases.Trace) []*cases.Trace {
	if trace == nil {
		return nil
	}
	smallChanges := []int64{+1, -1, +2}
	var all []*cases.Trace
	for _, n := range Numbers(trace) {
		for _, change := range smallChanges {
			if value := n.Get(trace) + change; value >= n.Min {
				all = append(all, n.With(trace, value))
			}
		}
	}
	return slices.DeleteFunc(all, func(variation *cases.Trace) bool { return variation == nil })
}

// minDuration is the smallest duration in a reduced trace, unless the failure needs a smaller one. A limit
// of 0 makes the reasoning hard to read: "0 - 0 = 0 <= 0".
const minDuration = 2

func minValue(arg *reference.Arg) int64 {
	if arg.Kind == reference.Millis {
		return max(arg.Min, minDuration)
	}
	return arg.Min
}

// canLower reports whether numbers of this kind are quantities rather than identifiers.
func canLower(kind reference.Kind) bool {
	return kind == reference.Millis || kind == reference.Count || kind == reference.Offset
}

// headerNumbers returns the declaration of each element of Config.Numbers: the header's values other than ids.
func headerNumbers(grammar *reference.Grammar) []*reference.Arg {
	var args []*reference.Arg
	for i := range grammar.Header {
		line := &grammar.Header[i]
		for k := range line.Args {
			if line.Args[0].Kind != reference.Brokers {
				args = append(args, &line.Args[k])
			}
		}
	}
	return args
}

func headerNumber(i int, floor int64) Number {
	return Number{Min: floor, Get: func(t *cases.Trace) int64 { return t.Config.Numbers[i] }, With: func(t *cases.Trace, value int64) *cases.Trace {
		config := t.Config
		config.Numbers = slices.Clone(config.Numbers)
		config.Numbers[i] = value
		return repairTrace(t.Model, config, t.Commands())
	}}
}

func commandNumber(i, arg int, floor int64) Number {
	return Number{Min: floor, Get: func(t *cases.Trace) int64 { return t.Steps[i].Command.Args[arg] }, With: func(t *cases.Trace, value int64) *cases.Trace {
		commands := t.Commands()
		commands[i].Args[arg] = value
		return repairTrace(t.Model, t.Config, commands)
	}}
}

// pauseNumber is the time between command i and the previous one. Lowering it moves all later commands
// too.
func pauseNumber(i int) Number {
	pause := func(t *cases.Trace) int64 {
		if i == 0 {
			return t.Steps[0].Command.Time
		}
		return t.Steps[i].Command.Time - t.Steps[i-1].Command.Time
	}
	return Number{Get: pause, With: func(t *cases.Trace, value int64) *cases.Trace {
		commands := t.Commands()
		shift := pause(t) - value
		for k := i; k < len(commands); k++ {
			commands[k].Time -= shift
		}
		return repairTrace(t.Model, t.Config, commands)
	}}
}

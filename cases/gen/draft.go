package gen

import (
	"slices"

	"isrgrade/reference"
)

// Draft is a trace under construction. A track's generator proposes commands, and the draft accepts
// only those that are valid and that suit the stage for which the trace is generated.
type Draft struct {
	Rand             // the trace's source of random choices
	Config           reference.Config
	Limit            int // the maximum number of commands
	model            *reference.Model
	limits           stageLimits
	lastSlotReleased bool // ReleaseLastSlot has been called
	commands         []reference.Command

	validator reference.Validator
	correct   reference.Simulator
	// tolerated holds simulated programs that must pass at this stage. Each of them either lacks a
	// rule of a later stage, or follows an alternative rule that the trace format in use (the
	// dialect) also accepts. On this trace they must all print the same as the correct program.
	tolerated []reference.Simulator
	reply     reference.Reply
}

// Begin sets the header and the maximum number of commands. It must be called before
// commands are added.
func (d *Draft) Begin(config reference.Config, limit int) {
	d.Config, d.Limit = config, limit
	d.commands = make([]reference.Command, 0, limit)
	d.validator = d.model.NewValidator() // an input validator
	// The error is ignored because the tracks' generators produce only valid headers.
	_ = d.validator.Begin(&d.Config)
	mutations := d.limits.tolerated()
	if len(mutations) == 0 {
		return
	}
	d.correct = d.model.NewSimulator() // a simulator without mistakes
	d.correct.Begin(&d.Config)
	for _, mutation := range mutations {
		simulator := d.model.NewSimulator(mutation)
		simulator.Begin(&d.Config)
		d.tolerated = append(d.tolerated, simulator)
	}
}

// Validator returns the input validator that has taken the commands so far. The caller must not modify it.
func (d *Draft) Validator() reference.Validator { return d.validator }

// IsEarlyStage reports whether the trace is for an early stage, at which a program may still lack some
// rules.
func (d *Draft) IsEarlyStage() bool { return len(d.limits.laterRules) > 0 }

// Allows reports whether the trace's stage allows a kind of command. verb is an index into
// Grammar.Verbs.
func (d *Draft) Allows(verb int) bool { return !slices.Contains(d.limits.laterVerbs, verb) }

// Full reports whether the trace can take no further command. Until ReleaseLastSlot is called,
// one slot is kept free for the final command.
func (d *Draft) Full() bool {
	if d.lastSlotReleased {
		return len(d.commands) >= d.Limit
	}
	return len(d.commands) >= d.Limit-1
}

// Count returns the number of commands so far.
func (d *Draft) Count() int { return len(d.commands) }

// ReleaseLastSlot allows the trace to grow to its full Limit. Until it is called, Add keeps room for one more command, so
// that a generator can always end the trace with a command that prints the state.
func (d *Draft) ReleaseLastSlot() { d.lastSlotReleased = true }

// Add appends a command and reports whether it did. It rejects the command if the trace is full, if
// the command is invalid or belongs to a later stage, or if a program that must pass at this stage
// would print a wrong reply to it.
func (d *Draft) Add(command reference.Command) bool {
	if d.Full() || !d.Allows(command.Verb) || d.validator.Check(&command) != nil || d.failsToleratedProgram(&command) {
		return false
	}
	d.commands = append(d.commands, command)
	d.validator.Take(&command)
	for _, simulator := range d.tolerated {
		simulator.Step(&command, &d.reply)
	}
	if d.correct != nil {
		d.correct.Step(&command, &d.reply)
	}
	return true
}

// failsToleratedProgram reports whether one of the simulated programs that must pass at this stage (d.tolerated) would reply
// wrongly to the command.
func (d *Draft) failsToleratedProgram(command *reference.Command) bool {
	// A command that never prints anything cannot get a wrong reply.
	if len(d.tolerated) == 0 || !d.model.Grammar.Verbs[command.Verb].Speaks {
		return false
	}
	want := peekReply(d.correct, command)
	return slices.ContainsFunc(d.tolerated, func(simulator reference.Simulator) bool {
		got := peekReply(simulator, command)
		return !want.Equal(&got)
	})
}

// peekReply returns what a simulated program would print for the command, without changing the
// program's state.
func peekReply(simulator reference.Simulator, command *reference.Command) reference.Reply {
	var reply reference.Reply
	simulator.Clone().Step(command, &reply)
	return reply
}

package produce

import (
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// Machine returns the leader as a reference.Machine. Its field Right returns the correct rules, and
// Invariants checks the invariants. Fields, Row and SetRow describe, save and restore a state as a
// []int64.
func Machine() reference.Machine[Config, State, Rules] {
	return reference.Machine[Config, State, Rules]{
		Read:  isr.ReadConfig,
		Right: CorrectRules,
		Begin: func(c *Config, rules *Rules) State { return rules.Begin(c) },
		Step: func(c *Config, s *State, rules *Rules, command *reference.Command, reply *reference.Reply) {
			rules.Step(c, s, FromGeneric(command), reply)
		},
		Clone:  (*State).Clone,
		Fields: fields,
		Row:    appendRow,
		SetRow: setRow,
		View:   view,
		Notes: func(c *Config, s *State, command *reference.Command) []reference.Note {
			return notes(c, s, FromGeneric(command))
		},
		Invariants: func(c *Config, before, after *State, command *reference.Command) error {
			return CheckInvariants(c, before, after, FromGeneric(command))
		},
	}
}

// FromGeneric converts a generic command to the form that the rules use.
func FromGeneric(command *reference.Command) Command {
	t, args := command.Time, &command.Args
	switch command.Verb {
	case verbAppend:
		return Command{Kind: Append, Time: t, Records: args[argRecords]}
	case verbFetch:
		return Command{Kind: Fetch, Time: t, Follower: int(args[argFollower]), Offset: args[argOffset]}
	case verbStatus:
		return Command{Kind: Status, Time: t}
	case verbProduce:
		return Command{
			Kind: Produce, Time: t, ID: args[argID], Acks: Acks(args[argAcks]),
			Records: args[argProduceRecords], Timeout: args[argTimeout],
		}
	case verbConsume:
		return Command{
			Kind: Consume, Time: t, ID: args[argID],
			Offset: args[argConsumeOffset], Min: args[argMin], Timeout: args[argWait],
		}
	default:
		return Command{Kind: Resign, Time: t}
	}
}

// ToGeneric is the inverse of FromGeneric. The generic form is the one that all tracks share.
func (command Command) ToGeneric() reference.Command {
	generic := reference.Command{Time: command.Time}
	switch command.Kind {
	case Append:
		generic.Verb, generic.Args[argRecords] = verbAppend, command.Records
	case Fetch:
		generic.Verb, generic.Args[argFollower], generic.Args[argOffset] = verbFetch, int64(command.Follower), command.Offset
	case Status:
		generic.Verb = verbStatus
	case Produce:
		generic.Verb = verbProduce
		generic.Args = [reference.MaxArgs]int64{argID: command.ID, argAcks: int64(command.Acks), argProduceRecords: command.Records, argTimeout: command.Timeout}
	case Consume:
		generic.Verb = verbConsume
		generic.Args = [reference.MaxArgs]int64{argID: command.ID, argConsumeOffset: command.Offset, argMin: command.Min, argWait: command.Timeout}
	default:
		generic.Verb = verbResign
	}
	return generic
}

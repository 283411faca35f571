package isr

import "isrgrade/reference"

// This file adapts the package to reference.Machine. It converts between the generic commands and
// replies that all tracks share, and the typed ones that the rules use.

// Machine returns the leader as a reference.Machine. Its field Right returns the correct rules, and
// Invariants checks the invariants. Fields, Row and SetRow describe, save and restore a state as a
// []int64.
func Machine() reference.Machine[Config, State, Rules] {
	return reference.Machine[Config, State, Rules]{
		Read:    ReadConfig,
		Right:   CorrectRules,
		Begin:   func(c *Config, rules *Rules) State { return rules.Begin(c) },
		Restart: func(c *Config, s *State, rules *Rules) { rules.restart(c, s) },
		Step:    step,
		Clone:   (*State).Clone,
		Fields:  fields,
		Row:     appendRow,
		SetRow:  setRow,
		View:    view,
		Notes: func(c *Config, s *State, command *reference.Command) []reference.Note {
			return Notes(c, s, FromGeneric(command))
		},
		Invariants: func(c *Config, before, after *State, command *reference.Command) error {
			return CheckInvariants(c, before, after, FromGeneric(command))
		},
	}
}

// ReadConfig converts a trace's header from the generic form that all tracks share to the form that the rules use.
func ReadConfig(config *reference.Config) Config {
	return Config{
		LagMax:   config.Numbers[numberLagMax],
		MinISR:   int(config.Numbers[numberMinISR]),
		Replicas: config.Brokers,
	}
}

// FromGeneric converts a generic command to the form that the rules use.
func FromGeneric(command *reference.Command) (typed Command) {
	typed.read(command)
	return typed
}

// read converts a generic command and stores the result in c, which must be the zero value. It does not return a
// Command, because copying that would make the execution of a command about a tenth slower.
func (c *Command) read(command *reference.Command) {
	c.Time = command.Time
	switch command.Verb {
	case verbAppend:
		c.Kind, c.Records = Append, command.Args[argRecords]
	case verbFetch:
		c.Kind, c.Follower, c.Offset = Fetch, int(command.Args[argFollower]), command.Args[argOffset]
	default:
		c.Kind = Status
	}
}

// Header converts a typed header to the generic form that all tracks share. It is the inverse of ReadConfig.
func Header(c Config) reference.Config {
	return reference.Config{Numbers: []int64{c.LagMax, int64(c.MinISR)}, Brokers: c.Replicas}
}

// ToGeneric converts a command to the generic form. It is the inverse of FromGeneric.
func ToGeneric(command Command) reference.Command {
	switch command.Kind {
	case Append:
		return reference.Command{Verb: verbAppend, Time: command.Time, Args: [reference.MaxArgs]int64{argRecords: command.Records}}
	case Fetch:
		return reference.Command{Verb: verbFetch, Time: command.Time, Args: [reference.MaxArgs]int64{
			argFollower: int64(command.Follower), argOffset: command.Offset,
		}}
	default:
		return reference.Command{Verb: verbStatus, Time: command.Time}
	}
}

// AllFromGeneric applies FromGeneric to each command.
func AllFromGeneric(commands []reference.Command) []Command {
	all := make([]Command, len(commands))
	for i := range commands {
		all[i] = FromGeneric(&commands[i])
	}
	return all
}

// AllToGeneric is the inverse of AllFromGeneric.
func AllToGeneric(commands []Command) []reference.Command {
	all := make([]reference.Command, len(commands))
	for i := range commands {
		all[i] = ToGeneric(commands[i])
	}
	return all
}

// step is like Rules.Step but writes a generic reply, without allocating.
func step(c *Config, s *State, rules *Rules, command *reference.Command, reply *reference.Reply) {
	var typed Command
	typed.read(command)
	rest := rules.perform(rules.stepsOf(typed.Kind), c, s, &typed)
	for len(rest) > 0 { // perform stops at each Print step, so rest begins with one
		rules.printGeneric(c, s, typed.Time, reply)
		rest = rules.perform(rest[1:], c, s, &typed)
	}
}

// printGeneric adds the STATUS line to reply. Its values are the LEO, the HW, the size of the ISR,
// the index of each member, and 1 if writes are refused.
func (r *Rules) printGeneric(c *Config, s *State, t int64, reply *reference.Reply) {
	const statusShape = 0 // the only element of Grammar().Replies
	isrSize := r.JudgedISR(s)
	refused := !r.AcceptsWrites(c, isrSize)
	line := reply.Print(statusShape, t)
	values := append(line.Values, s.LeaderLEO(), r.ReportedHW(s.HW), int64(s.ISRSize()))
	for i := range s.Replicas {
		if s.Replicas[i].InISR {
			values = append(values, int64(i))
		}
	}
	line.Values = append(values, reference.Bit(refused))
}

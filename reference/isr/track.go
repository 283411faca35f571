package isr

import "isrgrade/reference"

// Machine returns the leader as a reference.Machine. This file converts between generic
// commands and replies and the typed ones that the rules use.
func Machine() reference.Machine[Config, State, Rules] {
	return reference.Machine[Config, State, Rules]{
		Read:    ReadConfig,
		Right:   Lesson,
		Begin:   func(c *Config, rules *Rules) State { return rules.Begin(c) },
		Restart: func(c *Config, s *State, rules *Rules) { rules.restart(c, s) },
		Step:    step,
		Clone:   (*State).Clone,
		Fields:  fields,
		Row:     row,
		SetRow:  setRow,
		View:    view,
		Explain: func(c *Config, s *State, command *reference.Command) []string { return Explain(c, s, Typed(command)) },
		Laws: func(c *Config, before, after *State, command *reference.Command) error {
			return CheckInvariants(c, before, after, Typed(command))
		},
	}
}

// ReadConfig returns the typed form of a header.
func ReadConfig(config *reference.Config) Config {
	return Config{
		LagMax:   config.Numbers[numberLagMax],
		MinISR:   int(config.Numbers[numberMinISR]),
		Replicas: config.Brokers,
	}
}

// Typed converts a generic command to the form that the rules use.
func Typed(command *reference.Command) (typed Command) {
	typed.read(command)
	return typed
}

// read converts a generic command into c, which must be zero. It works in place because copying the
// result would add about a tenth to the time that executing a command takes.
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

// Header is the inverse of ReadConfig.
func Header(c Config) reference.Config {
	return reference.Config{Numbers: []int64{c.LagMax, int64(c.MinISR)}, Brokers: c.Replicas}
}

// Uniform is the inverse of Typed.
func Uniform(command Command) reference.Command {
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

// AllTyped applies Typed to each command.
func AllTyped(commands []reference.Command) []Command {
	all := make([]Command, len(commands))
	for i := range commands {
		all[i] = Typed(&commands[i])
	}
	return all
}

// AllUniform is the inverse of AllTyped.
func AllUniform(commands []Command) []reference.Command {
	all := make([]reference.Command, len(commands))
	for i := range commands {
		all[i] = Uniform(commands[i])
	}
	return all
}

// step is like Rules.Step but writes a generic reply, without allocating.
func step(c *Config, s *State, rules *Rules, command *reference.Command, reply *reference.Reply) {
	var typed Command
	typed.read(command)
	rest := rules.perform(rules.stepsOf(typed.Kind), c, s, &typed)
	for ; len(rest) > 0; rest = rules.perform(rest[1:], c, s, &typed) {
		rules.printUniform(c, s, typed.Time, reply)
	}
}

func (r *Rules) printUniform(c *Config, s *State, t int64, reply *reference.Reply) {
	const size = 2 // the index of the ISR's length among the values
	refused := reference.Bit(!r.AcceptsWrites(c, r.JudgedISR(s)))
	line := reply.Print(0, t)
	values := append(line.Values, s.LeaderLEO(), r.ReportedHW(s.HW), 0)
	for i := range s.Replicas {
		if s.Replicas[i].InISR {
			values = append(values, int64(i))
		}
	}
	values[size] = int64(len(values) - size - 1)
	line.Values = append(values, refused)
}

// The number of values that each field takes in the bounded model, the small version of this track
// that searches explore exhaustively. An offset is 0, 1 or 2 records behind the leader's LEO. The
// age of a timestamp goes from 0 to just past LAG_MAX, in steps of half LAG_MAX.
const (
	distances = 3
	ages      = 4
)

// maxBatches is the number of entries of State.Appended that fit in a row, which is a state
// flattened into a []int64 for searches. Only mistakes that depend on when records were appended
// store such entries, one per APPEND.
const maxBatches = 8

// RowLEO is the index of the leader's LEO in a row.
const RowLEO = 1

// fields describes the numbers in a row: the HW, then each replica, leader first, then the entries
// of State.Appended. The leader's own timestamps are included because some mistakes read them.
func fields(c *Config) []reference.Field {
	all := []reference.Field{
		{Name: "HW", Broker: reference.OfPartition, Kind: reference.FieldOffset, Base: distances, Shown: true},
	}
	for i := range c.Replicas {
		all = append(all, replicaFields(i)...)
	}
	for range maxBatches {
		all = append(all,
			reference.Field{Name: "end of an APPEND", Broker: Leader, Kind: reference.FieldOffset, Base: 1},
			reference.Field{Name: "time of an APPEND", Broker: Leader, Kind: reference.FieldAge, Base: 1},
		)
	}
	return all
}

// replicaFields describes the part of a row that belongs to replica i. The bounded model measures
// all offsets from the leader's LEO, so each of the leader's fields has only one value there.
func replicaFields(i int) []reference.Field {
	of := []reference.Field{
		{Name: "LEO", Broker: i, Kind: reference.FieldOffset, Base: distances},
		{Name: "lastFetchLeaderLEO", Broker: i, Kind: reference.FieldOffset, Base: distances, Capped: true},
		{Name: "lastCaughtUpTime", Broker: i, Kind: reference.FieldAge, Base: ages},
		{Name: "lastFetchTime", Broker: i, Kind: reference.FieldAge, Base: ages},
		{Name: "in ISR", Broker: i, Kind: reference.FieldFlag, Base: 2, Shown: true},
		{Name: "fetched", Broker: i, Kind: reference.FieldFlag, Base: 1},
		{Name: "credited", Broker: i, Kind: reference.FieldFlag, Base: 1},
	}
	for k := range of {
		if i == Leader {
			of[k].Base = 1
		}
	}
	return of
}

func row(_ *Config, s *State, row []int64) ([]int64, bool) {
	row = append(row, s.HW)
	for i := range s.Replicas {
		r := &s.Replicas[i]
		row = append(row, r.LEO, r.LastFetchLeaderLEO, r.LastCaughtUpTime, r.LastFetchTime, reference.Bit(r.InISR), reference.Bit(r.Fetched), reference.Bit(r.Credited))
	}
	if len(s.Appended) > maxBatches {
		return row, false
	}
	for _, batch := range s.Appended {
		row = append(row, batch.End, batch.Time)
	}
	return row, true
}

func setRow(_ *Config, s *State, row []int64) {
	s.HW, row = row[0], row[1:]
	for i := range s.Replicas {
		s.Replicas[i] = Replica{
			LEO: row[0], LastFetchLeaderLEO: row[1], LastCaughtUpTime: row[2], LastFetchTime: row[3],
			InISR: row[4] == 1, Fetched: row[5] == 1, Credited: row[6] == 1,
		}
		row = row[7:]
	}
	s.Appended = s.Appended[:0]
	for ; len(row) > 0; row = row[2:] {
		s.Appended = append(s.Appended, Batch{End: row[0], Time: row[1]})
	}
}

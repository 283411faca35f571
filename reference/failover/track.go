package failover

import (
	"slices"

	"isrgrade/reference"
)

// Machine returns this track's state machine in the form that package reference uses for all tracks.
func Machine() reference.Machine[Config, State, Rules] {
	return reference.Machine[Config, State, Rules]{
		Read:  ReadConfig,
		Right: CorrectRules,
		Begin: func(c *Config, _ *Rules) State { return Begin(c) },
		Step: func(c *Config, s *State, rules *Rules, command *reference.Command, reply *reference.Reply) {
			rules.Step(c, s, fromGeneric(command), reply)
		},
		Clone: (*State).Clone,
		// Fields, Row and SetRow flatten a state into numbers, which the searches for test traces store and compare.
		Fields:    fields,
		Row:       row,
		SetRow:    setRow,
		View:      view,
		Unchanged: unchanged(),
		Notes: func(c *Config, s *State, command *reference.Command) []reference.Note {
			return notes(c, s, fromGeneric(command))
		},
		Invariants: func(c *Config, before, after *State, command *reference.Command) error {
			return CheckInvariants(c, before, after, fromGeneric(command))
		},
	}
}

// ReadConfig converts a validated header to a Config.
func ReadConfig(config *reference.Config) Config {
	return Config{
		MinISR:   int(config.Numbers[numberMinISR]),
		Replicas: config.Brokers,
		ELR:      config.Numbers[numberELR] == 1, // 1 stands for the header line "ELR on"
		Names:    config.Names,
	}
}

// kinds maps a verb, which is a command's index in Grammar().Verbs, to the command's Kind. ELECT has two kinds; it maps
// to ElectPreferred here, and fromGeneric changes that if the argument is "unclean".
var kinds = [...]Kind{
	verbProduce: Produce, verbFetch: Fetch, verbCrash: Crash, verbStop: Stop,
	verbStart: Start, verbRestart: Restart, verbElect: ElectPreferred, verbStatus: Status,
}

// fromGeneric converts a command from the form that all tracks share to a Command. It is the inverse of [ToGeneric].
func fromGeneric(command *reference.Command) Command {
	c := Command{Kind: kinds[command.Verb], Time: command.Time}
	switch c.Kind {
	case Produce:
		c.Record = Record(command.Args[argRecord])
	case Fetch, Stop, Start:
		c.Broker = int(command.Args[argBroker])
	case Crash, Restart:
		c.Broker, c.Lost = int(command.Args[argBroker]), int(command.Args[argLost])
	case ElectPreferred:
		if command.Args[argElection] == electUnclean {
			c.Kind = ElectUnclean
		}
	}
	return c
}

// Header converts a Config to the form of header that all tracks share. It is the inverse of
// [ReadConfig].
func Header(c Config) reference.Config {
	return reference.Config{Numbers: []int64{int64(c.MinISR), reference.Bit(c.ELR)}, Brokers: c.Replicas, Names: c.Names}
}

// ToGeneric converts a Command to the form of command that all tracks share.
func ToGeneric(command Command) reference.Command {
	generic := reference.Command{Time: command.Time}
	switch command.Kind {
	case Produce:
		generic.Verb, generic.Args[argRecord] = verbProduce, int64(command.Record)
	case ElectPreferred:
		generic.Verb, generic.Args[argElection] = verbElect, electPreferred
	case ElectUnclean:
		generic.Verb, generic.Args[argElection] = verbElect, electUnclean
	default:
		generic.Verb = slices.Index(kinds[:], command.Kind)
		generic.Args[argBroker], generic.Args[argLost] = int64(command.Broker), int64(command.Lost)
	}
	return generic
}

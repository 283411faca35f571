package kafka

import (
	"cmp"
	"slices"

	"isrgrade/reference"
)

// Machine returns this track's state machine in the form that package reference uses for all tracks.
func Machine() reference.Machine[Config, State, Rules] {
	return reference.Machine[Config, State, Rules]{
		Read:  readConfig,
		Right: CorrectRules,
		Begin: func(c *Config, rules *Rules) State { return rules.Begin(c) },
		Step:  step,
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

// readConfig converts a header from the form that all tracks share to a Config. It is the inverse of
// [Config.ToGeneric]. The shared form keeps the broker epochs in its field Lives.
func readConfig(config *reference.Config) Config {
	c := Config{
		LagMax: config.Numbers[numberLagMax], MinISR: config.Numbers[numberMinISR],
		Log: config.Numbers[numberLog], HW: config.Numbers[numberHW],
	}
	for i, id := range config.Brokers {
		c.Brokers = append(c.Brokers, Broker{ID: id, Epoch: config.Lives[i]})
	}
	return c
}

// fromGeneric converts a command from the form that all tracks share to a Command. It is the inverse of [ToGeneric].
func fromGeneric(command *reference.Command) Command {
	args := &command.Args
	// Last, the leader epoch of the follower's last record, stays Unknown unless the command is a FETCH that gives it.
	c := Command{Time: command.Time, Last: Unknown}
	switch command.Verb {
	case verbLeader:
		c.Kind, c.Epoch, c.Version = Lead, args[argEpoch], args[argVersion]
		c.Replicas, c.ISR = unpackSet(args[argReplicas]), unpackSet(args[argISR])
	case verbBroker:
		c.Kind, c.Broker, c.BrokerEpoch = Register, int(args[argBroker]), args[argBrokerEpoch]
		c.Health = Health(args[argHealth])
	case verbAppend:
		c.Kind, c.Records, c.All = Append, args[argRecords], args[argAcks] == acksAllIndex
	case verbFetch:
		c.Kind, c.Broker, c.BrokerEpoch = Fetch, int(args[argBroker]), args[argBrokerEpoch]
		c.Offset, c.Epoch = args[argOffset], args[argKnownEpoch]
		if last := args[argLastEpoch]; last != reference.Missing {
			c.Last = last
		}
	case verbCheck:
		c.Kind = Check
	case verbAnswer:
		c.Kind, c.Answer = Respond, Answer(args[argAnswer])
	default:
		c.Kind = Status
	}
	return c
}

func unpackSet(packed int64) Set { return SetOf(reference.UnpackBrokers(nil, packed)...) }

// ToGeneric converts a Command to the form of command that all tracks share.
func ToGeneric(c Command) reference.Command {
	command := reference.Command{Time: c.Time}
	args := &command.Args
	switch c.Kind {
	case Lead:
		command.Verb = verbLeader
		args[argEpoch], args[argVersion] = c.Epoch, c.Version
		args[argReplicas], args[argISR] = c.Replicas.pack(), c.ISR.pack()
	case Register:
		command.Verb = verbBroker
		args[argBroker], args[argBrokerEpoch], args[argHealth] = int64(c.Broker), c.BrokerEpoch, int64(c.Health)
	case Append:
		command.Verb = verbAppend
		args[argRecords], args[argAcks] = c.Records, reference.Bit(c.All)
	case Fetch:
		command.Verb = verbFetch
		args[argBroker], args[argBrokerEpoch] = int64(c.Broker), c.BrokerEpoch
		args[argOffset], args[argKnownEpoch], args[argLastEpoch] = c.Offset, c.Epoch, c.Last
		if c.Last == Unknown {
			args[argLastEpoch] = reference.Missing
		}
	case Check:
		command.Verb = verbCheck
	case Respond:
		command.Verb = verbAnswer
		args[argAnswer] = int64(c.Answer)
	default:
		command.Verb = verbStatus
	}
	return command
}

func (s Set) pack() int64 { return reference.PackBrokers(slices.Collect(s.Each())...) }

// ToGeneric converts c to the form of header that all tracks share.
func (c *Config) ToGeneric() *reference.Config {
	config := &reference.Config{Numbers: []int64{
		numberLagMax: c.LagMax, numberMinISR: c.MinISR, numberLog: c.Log, numberHW: c.HW,
	}}
	for _, broker := range c.Brokers {
		config.Brokers, config.Lives = append(config.Brokers, broker.ID), append(config.Lives, broker.Epoch)
	}
	return config
}

// step executes a command, and appends its output to reply in the form that all tracks share. reply.Print begins a line
// of one of the kinds in Grammar().Replies, and With and WithList append the values of the line's fields.
func step(c *Config, s *State, rules *Rules, command *reference.Command, reply *reference.Reply) {
	var output Reply
	rules.Step(c, s, fromGeneric(command), &output)
	for _, request := range output.Asked { // the requests sent to the controller
		reply.Print(lineAlterPartition, output.Time).With(request.Version).WithList(request.ISR.sortedByID(c)...)
	}
	for _, appended := range output.Appended {
		printAppended(reply, output.Time, appended)
	}
	for _, fetched := range output.Fetched {
		printFetched(reply, output.Time, fetched)
	}
	for _, line := range output.Status {
		printStatus(reply, output.Time, c, line)
	}
}

func printStatus(reply *reference.Reply, time int64, c *Config, line Line) {
	// The PENDING field holds the kind of change followed by the brokers, which is the order that appendPending
	// expects.
	pending := append([]int64{int64(line.Pending.Kind)}, line.Pending.Brokers.sortedByID(c)...)
	reply.Print(lineStatus, time).With(line.LEO, line.HW).WithList(line.ISR.sortedByID(c)...).
		WithList(pending...).With(line.Version, reference.Bit(!line.WritesOK))
}

func printAppended(reply *reference.Reply, time int64, appended Appended) {
	if appended.Refused {
		reply.Print(lineAppendRefused, time)
		return
	}
	reply.Print(lineAppended, time).With(appended.First, appended.Last)
}

func printFetched(reply *reference.Reply, time int64, fetched Fetched) {
	broker := int64(fetched.Broker)
	switch fetched.Error {
	case Served:
		reply.Print(lineFetched, time).With(broker, fetched.HW)
	case Diverging:
		reply.Print(lineDiverging, time).With(broker, fetched.Found.Epoch, fetched.Found.Offset)
	default:
		reply.Print(lineFetchError, time).With(broker, int64(fetched.Error))
	}
}

// sortedByID returns the brokers of s as indices in Config.Brokers, ordered by ascending broker id.
func (s Set) sortedByID(c *Config) []int64 {
	var brokers []int64
	for broker := range s.Each() {
		brokers = append(brokers, int64(broker))
	}
	slices.SortFunc(brokers, func(a, b int64) int { return cmp.Compare(c.Brokers[a].ID, c.Brokers[b].ID) })
	return brokers
}

package failover

import (
	"cmp"
	"fmt"

	"isrgrade/reference"
)

// NewValidator returns an input validator, which checks that each command of a trace is allowed at that
// point. The validator simulates the correct rules, because a command's validity depends on which
// brokers are up, which one is the leader and how long the logs are.
func NewValidator() reference.Validator { return &validator{rules: Right()} }

type validator struct {
	rules    Rules
	config   Config
	state    State
	produced reference.NumberSet // the record names used so far, by their indices
	reply    reference.Reply
}

func (l *validator) Begin(config *reference.Config) *reference.Problem {
	l.config = ReadConfig(config)
	l.state = Begin(&l.config)
	l.produced = reference.NumberSet{}
	if l.config.MinISR > len(l.config.Replicas) {
		return &reference.Problem{
			What: fmt.Sprintf("MIN_ISR is %d but REPLICAS lists only %d", l.config.MinISR, len(l.config.Replicas)),
			Want: "MIN_ISR is from 1 to the number of replicas",
		}
	}
	return nil
}

func (l *validator) Check(command *reference.Command) *reference.Problem {
	switch command.Verb {
	case verbProduce:
		return l.checkRecord(command.Args[argRecord])
	case verbFetch:
		return l.checkFollower(command, "fetches from the leader")
	case verbCrash:
		return cmp.Or(l.checkUp(command), l.checkLost(command))
	case verbStop:
		return l.checkUp(command)
	case verbStart:
		return l.checkDown(command)
	case verbRestart:
		return cmp.Or(l.checkFollower(command, "can restart unnoticed"), l.checkLost(command))
	default:
		return nil
	}
}

func (l *validator) checkRecord(record int64) *reference.Problem {
	if !l.produced.Has(record) {
		return nil
	}
	return &reference.Problem{
		What: fmt.Sprintf("the record %s was produced before", l.config.Names.Word(record)),
		Want: wantRecord,
	}
}

func (l *validator) broker(command *reference.Command) (b *Broker, id int64) {
	i := command.Args[argBroker]
	return &l.state.Brokers[i], l.config.Replicas[i]
}

func (l *validator) checkUp(command *reference.Command) *reference.Problem {
	b, id := l.broker(command)
	if b.Up {
		return nil
	}
	return &reference.Problem{
		What: fmt.Sprintf("broker %d is down", id),
		Want: fmt.Sprintf("name a broker that is up, or add START %d first", id),
	}
}

func (l *validator) checkDown(command *reference.Command) *reference.Problem {
	b, id := l.broker(command)
	if !b.Up {
		return nil
	}
	return &reference.Problem{
		What: fmt.Sprintf("broker %d is up", id),
		Want: fmt.Sprintf("start a broker that is down, or add CRASH %d lost 0 first", id),
	}
}

func (l *validator) checkFollower(command *reference.Command, only string) *reference.Problem {
	if int(command.Args[argBroker]) == l.state.Leader {
		_, id := l.broker(command)
		return &reference.Problem{
			What: fmt.Sprintf("broker %d is the current leader", id),
			Want: "name another broker: only a follower " + only,
		}
	}
	return l.checkUp(command)
}

func (l *validator) checkLost(command *reference.Command) *reference.Problem {
	b, id := l.broker(command)
	if command.Args[argLost] <= int64(b.LEO()) {
		return nil
	}
	return &reference.Problem{
		What: fmt.Sprintf("broker %d loses %d records but has only %d", id, command.Args[argLost], b.LEO()),
		Want: wantLost,
	}
}

func (l *validator) Take(command *reference.Command) {
	if command.Verb == verbProduce {
		l.produced.Add(command.Args[argRecord])
	}
	l.reply.Reset()
	l.rules.Step(&l.config, &l.state, typed(command), &l.reply)
}

func (l *validator) Fields() []reference.Field {
	return append(fields(&l.config), reference.Field{
		Name: "produced", Broker: reference.OfPartition, Kind: reference.FieldSmall, Base: 1 << maxRecords,
	})
}

// Row appends the validator's state to numbers as a row, a flat list of integers (see rows.go). The row
// holds the partition's state, followed by a bit set of the record names used so far. Row reports false
// if the state is too large to be encoded.
func (l *validator) Row(numbers []int64) ([]int64, bool) {
	numbers, fits := row(&l.config, &l.state, numbers)
	produced := int64(l.produced[0])
	return append(numbers, produced), fits && produced>>maxRecords == 0 && len(l.produced) <= 1
}

func (l *validator) SetRow(numbers []int64) {
	setRow(&l.config, &l.state, numbers)
	clear(l.produced)
	l.produced[0] = uint64(numbers[len(numbers)-1])
}

// StateOf returns the current state of a validator that [NewValidator] created, and the number of records
// produced so far. The state is not a copy, so the caller must not modify it.
func StateOf(of reference.Validator) (state *State, produced int) {
	l := of.(*validator)
	return &l.state, l.produced.Len()
}

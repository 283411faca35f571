package failover

import (
	"cmp"
	"fmt"

	"isrgrade/reference"
)

// This file implements the input validator. It reports an invalid header or command as a reference.Problem, in which
// the field What says what is wrong, and the field Want advises what to write instead.

// NewValidator returns an input validator, which checks that each command of a trace is allowed at that
// point. The validator simulates the correct rules, because a command's validity depends on which
// brokers are up, which one is the leader and how long the logs are.
func NewValidator() reference.Validator { return &validator{rules: CorrectRules()} }

type validator struct {
	rules    Rules
	config   Config
	state    State
	produced reference.NumberSet // the names of the records produced so far, as indices in Config.Names
	reply    reference.Reply
}

func (v *validator) Begin(config *reference.Config) *reference.Problem {
	v.config = ReadConfig(config)
	v.state = Begin(&v.config)
	v.produced = reference.NumberSet{}
	if v.config.MinISR > len(v.config.Replicas) {
		return &reference.Problem{
			What: fmt.Sprintf("MIN_ISR is %d but REPLICAS lists only %d", v.config.MinISR, len(v.config.Replicas)),
			Want: "MIN_ISR is from 1 to the number of replicas",
		}
	}
	return nil
}

func (v *validator) Check(command *reference.Command) *reference.Problem {
	switch command.Verb {
	case verbProduce:
		return v.checkRecord(command.Args[argRecord])
	case verbFetch:
		return v.checkFollower(command, "fetches from the leader")
	case verbCrash:
		return cmp.Or(v.checkUp(command), v.checkLost(command))
	case verbStop:
		return v.checkUp(command)
	case verbStart:
		return v.checkDown(command)
	case verbRestart:
		return cmp.Or(v.checkFollower(command, "can restart"), v.checkLost(command))
	default:
		return nil
	}
}

func (v *validator) checkRecord(record int64) *reference.Problem {
	if !v.produced.Has(record) {
		return nil
	}
	return &reference.Problem{
		What: fmt.Sprintf("the record %s was produced before", v.config.Names.Word(record)),
		Want: wantRecord,
	}
}

func (v *validator) broker(command *reference.Command) (b *Broker, id int64) {
	i := command.Args[argBroker]
	return &v.state.Brokers[i], v.config.Replicas[i]
}

func (v *validator) checkUp(command *reference.Command) *reference.Problem {
	b, id := v.broker(command)
	if b.Up {
		return nil
	}
	return &reference.Problem{
		What: fmt.Sprintf("broker %d is down", id),
		Want: fmt.Sprintf("name a broker that is up, or add START %d first", id),
	}
}

func (v *validator) checkDown(command *reference.Command) *reference.Problem {
	b, id := v.broker(command)
	if !b.Up {
		return nil
	}
	return &reference.Problem{
		What: fmt.Sprintf("broker %d is up", id),
		Want: fmt.Sprintf("start a broker that is down, or add CRASH %d lost 0 first", id),
	}
}

// checkFollower returns a problem unless the broker that the command names is up and is not the leader. The argument
// ability says what the command does, and completes the advice "only a follower ...", as in "only a follower fetches
// from the leader".
func (v *validator) checkFollower(command *reference.Command, ability string) *reference.Problem {
	if int(command.Args[argBroker]) == v.state.Leader {
		_, id := v.broker(command)
		return &reference.Problem{
			What: fmt.Sprintf("broker %d is the current leader", id),
			Want: "name another broker: only a follower " + ability,
		}
	}
	return v.checkUp(command)
}

func (v *validator) checkLost(command *reference.Command) *reference.Problem {
	b, id := v.broker(command)
	if command.Args[argLost] <= int64(b.LEO()) {
		return nil
	}
	return &reference.Problem{
		What: fmt.Sprintf("broker %d loses %d records but has only %d", id, command.Args[argLost], b.LEO()),
		Want: wantLost,
	}
}

// Take simulates a command that Check has accepted.
func (v *validator) Take(command *reference.Command) {
	if command.Verb == verbProduce {
		v.produced.Add(command.Args[argRecord])
	}
	v.reply.Reset()
	v.rules.Step(&v.config, &v.state, fromGeneric(command), &v.reply)
}

// Fields describes the numbers into which Row flattens the validator's state. The last of them is the bit set of the
// record names used so far, which has one bit for each of maxRecords names.
func (v *validator) Fields() []reference.Field {
	return append(fields(&v.config), reference.Field{Kind: reference.FieldSmall})
}

// Row appends the validator's state to numbers as a row, a flat list of integers (see row.go). The row
// holds the partition's state, followed by a bit set of the record names used so far. Row reports false
// if the state is too large to be encoded.
func (v *validator) Row(numbers []int64) ([]int64, bool) {
	numbers, fits := row(&v.config, &v.state, numbers)
	// The field produced is a bit set of the record names that the trace has used. Only its first 64-bit word is stored here.
	produced := int64(v.produced[0])
	return append(numbers, produced), fits && produced>>maxRecords == 0 && len(v.produced) <= 1
}

func (v *validator) SetRow(numbers []int64) {
	setRow(&v.config, &v.state, numbers)
	clear(v.produced)
	v.produced[0] = uint64(numbers[len(numbers)-1])
}

// StateOf returns the current state of a validator that [NewValidator] created, and the number of
// records produced so far. The state is not a copy, so the caller must not modify it.
func StateOf(v reference.Validator) (state *State, produced int) {
	impl := v.(*validator)
	return &impl.state, impl.produced.Len()
}

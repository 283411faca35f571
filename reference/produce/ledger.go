package produce

import (
	"fmt"
	"math"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// NewValidator returns an input validator. It simulates a correct leader, because the valid
// offsets depend on the HW and on which requests were refused.
func NewValidator() reference.Validator { return &Validator{} }

// Validator is the track's input validator.
type Validator struct {
	config Config
	rules  Rules
	state  State
	reply  reference.Reply     // receives the output of each step, which is discarded
	used   reference.NumberSet // the request ids seen so far
	next   int64               // larger than every id so far
	floor  int64               // all ids below this one count as used; see SetRow
}

// NextID returns an unused request id.
func (l *Validator) NextID() int64 { return l.next }

// State returns the correct leader's state. The caller must not modify it.
func (l *Validator) State() *State { return &l.state }

// Config returns the header.
func (l *Validator) Config() *Config { return &l.config }

// Begin starts a new trace, or returns what is wrong with its header.
func (l *Validator) Begin(config *reference.Config) *reference.Problem {
	if problem := isr.NewValidator().Begin(config); problem != nil {
		return problem
	}
	l.config, l.rules = isr.ReadConfig(config), Right()
	l.state = l.rules.Begin(&l.config)
	l.used, l.next, l.floor = reference.NumberSet{}, 1, 0
	return nil
}

// Check returns why the command cannot come next, or nil if it can.
func (l *Validator) Check(command *reference.Command) *reference.Problem {
	switch next := Typed(command); next.Kind {
	case Append:
		if l.state.Resigned {
			return &reference.Problem{What: "APPEND comes after RESIGN", Want: "remove it, because this broker is no longer the leader"}
		}
		return l.checkGrowth(next.Records)
	case Fetch:
		return l.checkFetch(next)
	case Produce:
		return l.checkProduce(next)
	case Consume:
		return l.checkConsume(next)
	case Resign:
		if l.state.Resigned {
			return &reference.Problem{What: "RESIGN appears twice", Want: "a trace has at most one RESIGN"}
		}
	}
	return nil
}

func (l *Validator) checkGrowth(records int64) *reference.Problem {
	if leo := l.state.LeaderLEO(); records > math.MaxInt64-leo {
		return &reference.Problem{
			What: fmt.Sprintf("the leader's LEO %d + %d does not fit a signed 64-bit integer", leo, records),
			Want: "keep every LEO below 2^63",
		}
	}
	return nil
}

func (l *Validator) checkFetch(command Command) *reference.Problem {
	if command.Follower == Leader {
		return &reference.Problem{
			What: fmt.Sprintf("broker %d is the leader", l.config.Replicas[Leader]),
			Want: "only a follower fetches: an id of REPLICAS other than the first",
		}
	}
	if leo := l.state.LeaderLEO(); command.Offset > leo {
		return &reference.Problem{
			What: fmt.Sprintf("the offset is %d and the leader's LEO is %d", command.Offset, leo),
			Want: "ask for an offset from 0 to the leader's LEO, as in FETCH 6 offset 4",
		}
	}
	return nil
}

func (l *Validator) checkProduce(command Command) *reference.Problem {
	if problem := l.checkRequest(command, "timeout"); problem != nil {
		return problem
	}
	if l.state.Resigned || l.rules.Refuses(&l.config, &l.state, command.Acks) {
		return nil
	}
	return l.checkGrowth(command.Records)
}

func (l *Validator) checkConsume(command Command) *reference.Problem {
	if problem := l.checkRequest(command, "wait"); problem != nil {
		return problem
	}
	if command.Offset > l.state.HW {
		return &reference.Problem{
			What: fmt.Sprintf("the offset is %d and the HW is %d", command.Offset, l.state.HW),
			Want: wantOffset,
		}
	}
	return nil
}

func (l *Validator) checkRequest(command Command, timeout string) *reference.Problem {
	if command.ID < l.floor || l.used.Has(command.ID) {
		return &reference.Problem{What: fmt.Sprintf("request %d occurs a second time", command.ID), Want: "give each request, PRODUCE and CONSUME alike, a number of its own"}
	}
	if command.Timeout > math.MaxInt64-command.Time {
		return &reference.Problem{
			What: fmt.Sprintf("the time %d + %s %d does not fit a signed 64-bit integer", command.Time, timeout, command.Timeout),
			Want: "keep every deadline below 2^63",
		}
	}
	return nil
}

// Take applies a command that Check accepted.
func (l *Validator) Take(command *reference.Command) {
	next := Typed(command)
	if next.Kind == Produce || next.Kind == Consume {
		l.used.Add(next.ID)
		l.next = max(l.next, next.ID+1)
	}
	l.reply.Reset()
	l.rules.Step(&l.config, &l.state, next, &l.reply)
}

// Fields describes the numbers that Row appends: the state of the simulated leader, then the next
// unused request id.
func (l *Validator) Fields() []reference.Field {
	return append(fields(&l.config), reference.Field{Name: "next request", Broker: reference.OfPartition, Kind: reference.FieldID})
}

// Row appends the validator's state to numbers, so that a search can store it. It returns false if
// the state cannot be stored because too many requests are waiting.
func (l *Validator) Row(numbers []int64) ([]int64, bool) {
	numbers, fits := row(&l.config, &l.state, numbers)
	return append(numbers, l.next), fits
}

// SetRow restores a state that Row saved. Row does not save which request ids were used, so
// afterwards all ids below the next unused id count as used.
func (l *Validator) SetRow(numbers []int64) {
	last := len(numbers) - 1
	setRow(&l.config, &l.state, numbers[:last])
	clear(l.used)
	l.next, l.floor = numbers[last], numbers[last]
}

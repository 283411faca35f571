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
	nextID int64               // larger than every request id so far
	minID  int64               // all request ids below this one count as used; see SetRow
}

// NextID returns an unused request id.
func (v *Validator) NextID() int64 { return v.nextID }

// State returns the correct leader's state. The caller must not modify it.
func (v *Validator) State() *State { return &v.state }

// Begin starts a new trace, or returns what is wrong with its header.
func (v *Validator) Begin(config *reference.Config) *reference.Problem {
	if problem := isr.NewValidator().Begin(config); problem != nil {
		return problem
	}
	v.config, v.rules = isr.ReadConfig(config), CorrectRules()
	v.state = v.rules.Begin(&v.config)
	v.used, v.nextID, v.minID = reference.NumberSet{}, 1, 0
	return nil
}

// Check returns why the command cannot come next, or nil if it can. In a Problem, What describes the
// error and Want what would be valid.
func (v *Validator) Check(command *reference.Command) *reference.Problem {
	switch typed := FromGeneric(command); typed.Kind {
	case Append:
		if v.state.Resigned {
			return &reference.Problem{What: "APPEND comes after RESIGN", Want: "remove it, because this broker is no longer the leader"}
		}
		return reference.CheckGrowth(v.state.LeaderLEO(), typed.Records)
	case Fetch:
		return v.checkFetch(typed)
	case Produce:
		return v.checkProduce(typed)
	case Consume:
		return v.checkConsume(typed)
	case Resign:
		if v.state.Resigned {
			return &reference.Problem{What: "RESIGN appears twice", Want: "a trace has at most one RESIGN"}
		}
	}
	return nil
}

func (v *Validator) checkFetch(command Command) *reference.Problem {
	if command.Follower == Leader {
		return &reference.Problem{
			What: fmt.Sprintf("broker %d is the leader", v.config.Replicas[Leader]),
			Want: "only a follower fetches: an id of REPLICAS other than the first",
		}
	}
	if leo := v.state.LeaderLEO(); command.Offset > leo {
		return &reference.Problem{
			What: fmt.Sprintf("the offset is %d and the leader's LEO is %d", command.Offset, leo),
			Want: "ask for an offset from 0 to the leader's LEO, as in FETCH 6 offset 4",
		}
	}
	return nil
}

func (v *Validator) checkProduce(command Command) *reference.Problem {
	if problem := v.checkRequest(command, "timeout"); problem != nil {
		return problem
	}
	if v.state.Resigned || v.rules.Refuses(&v.config, &v.state, command.Acks) {
		return nil
	}
	return reference.CheckGrowth(v.state.LeaderLEO(), command.Records)
}

func (v *Validator) checkConsume(command Command) *reference.Problem {
	if problem := v.checkRequest(command, "wait"); problem != nil {
		return problem
	}
	if command.Offset > v.state.HW {
		return &reference.Problem{
			What: fmt.Sprintf("the offset is %d and the HW is %d", command.Offset, v.state.HW),
			Want: wantOffset,
		}
	}
	return nil
}

// checkRequest checks the id and the deadline of a PRODUCE or CONSUME. timeoutLabel is what that
// command calls its timeout.
func (v *Validator) checkRequest(command Command, timeoutLabel string) *reference.Problem {
	if command.ID < v.minID || v.used.Has(command.ID) {
		return &reference.Problem{What: fmt.Sprintf("request %d occurs a second time", command.ID), Want: "give each request, PRODUCE and CONSUME alike, a number of its own"}
	}
	if command.Timeout > math.MaxInt64-command.Time {
		return &reference.Problem{
			What: fmt.Sprintf("the time %d + %s %d does not fit a signed 64-bit integer", command.Time, timeoutLabel, command.Timeout),
			Want: "keep every deadline below 2^63",
		}
	}
	return nil
}

// Take applies a command that Check accepted.
func (v *Validator) Take(command *reference.Command) {
	typed := FromGeneric(command)
	if typed.Kind == Produce || typed.Kind == Consume {
		v.used.Add(typed.ID)
		v.nextID = max(v.nextID, typed.ID+1)
	}
	v.reply.Reset()
	v.rules.Step(&v.config, &v.state, typed, &v.reply)
}

// Fields describes the numbers that Row appends: the state of the simulated leader, then the next
// unused request id.
func (v *Validator) Fields() []reference.Field {
	return append(fields(&v.config), reference.Field{Name: "next request", Broker: reference.OfPartition, Kind: reference.FieldID})
}

// Row flattens the validator's state and appends it to numbers, so that a search for test traces can store it. It
// returns false if the state cannot be stored because too many requests are waiting.
func (v *Validator) Row(numbers []int64) ([]int64, bool) {
	numbers, fits := appendRow(&v.config, &v.state, numbers)
	return append(numbers, v.nextID), fits
}

// SetRow restores a state that Row saved. Row does not save which request ids were used, so
// afterwards all ids below the next unused id count as used.
func (v *Validator) SetRow(numbers []int64) {
	last := len(numbers) - 1
	setRow(&v.config, &v.state, numbers[:last])
	clear(v.used)
	v.nextID, v.minID = numbers[last], numbers[last]
}

package isr

import (
	"fmt"

	"isrgrade/reference"
)

// NewValidator returns an input validator, which only needs to track the leader's LEO. In the
// problems that it returns, What describes the error and Want what would be valid.
func NewValidator() reference.Validator { return &validator{} }

// LEOOf returns the leader's LEO after the commands that v has taken so far. v must come from [NewValidator].
func LEOOf(v reference.Validator) int64 { return v.(*validator).leo }

// validator implements reference.Validator.
type validator struct {
	config *reference.Config
	leo    int64 // the leader's log end offset
}

func (v *validator) Begin(config *reference.Config) *reference.Problem {
	v.config, v.leo = config, 0
	minISR, replicas := config.Numbers[numberMinISR], len(config.Brokers)
	if minISR > int64(replicas) {
		return &reference.Problem{
			What: fmt.Sprintf("MIN_ISR is %d but REPLICAS lists only %d", minISR, replicas),
			Want: "MIN_ISR is from 1 to the number of replicas",
		}
	}
	return nil
}

func (v *validator) Check(command *reference.Command) *reference.Problem {
	switch command.Verb {
	case verbAppend:
		return reference.CheckGrowth(v.leo, command.Args[argRecords])
	case verbFetch:
		return v.checkFetch(command)
	default:
		return nil
	}
}

func (v *validator) checkFetch(command *reference.Command) *reference.Problem {
	if follower := command.Args[argFollower]; follower == Leader {
		return &reference.Problem{What: fmt.Sprintf("broker %d is the leader", v.config.Brokers[follower]), Want: wantFollower}
	}
	if offset := command.Args[argOffset]; offset > v.leo {
		return &reference.Problem{What: fmt.Sprintf("the offset is %q and the leader's LEO is %d", fmt.Sprint(offset), v.leo), Want: wantOffset}
	}
	return nil
}

// Take applies a command that Check accepted.
func (v *validator) Take(command *reference.Command) {
	if command.Verb == verbAppend {
		v.leo += command.Args[argRecords]
	}
}

// Fields, Row and SetRow describe, save and restore the validator's state as a list of numbers.
func (v *validator) Fields() []reference.Field {
	return []reference.Field{{Name: "LEO", Broker: Leader, Kind: reference.FieldOffset}}
}

func (v *validator) Row(row []int64) ([]int64, bool) { return append(row, v.leo), true }

func (v *validator) SetRow(row []int64) { v.leo = row[0] }

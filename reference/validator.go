package reference

import (
	"fmt"
	"math"
)

// Validator is a track's input validator. It follows the commands of a trace to know which
// may come next: it tracks the length of the log, the open requests, the epochs in use
// and so on. The code that parses, generates, reduces and searches for traces uses it.
//
// If the validity of a command depends on the state of a correct program, the validator runs the
// correct rules itself to obtain that state.
type Validator interface {
	// Begin starts a new trace, or returns what is wrong with its header. The config must
	// stay valid and unchanged, except for its Names.
	Begin(config *Config) *Problem
	// Check returns why the command cannot come next, or nil if it can. The caller has
	// already checked that each value is in range and that time does not decrease.
	Check(command *Command) *Problem
	// Take applies a command that Check accepted.
	Take(command *Command)
	// Fields, Row and SetRow describe, save and restore the validator's state as a list of numbers,
	// for the searches that generate traces. They work like the functions of the same names in
	// [Machine].
	Fields() []Field
	Row(row []int64) ([]int64, bool)
	SetRow(row []int64)
}

// Problem describes an invalid part of a trace. Problem.What describes the error, and Problem.Want
// describes what would be valid.
type Problem struct{ What, Want string }

// CheckGrowth returns a problem if the leader's log end offset would overflow when records are appended.
func CheckGrowth(leo, records int64) *Problem {
	if records <= math.MaxInt64-leo {
		return nil
	}
	return &Problem{
		What: fmt.Sprintf("the leader's LEO %d + %d does not fit a signed 64-bit integer", leo, records),
		Want: "keep every LEO below 2^63",
	}
}

package result

import (
	"slices"
	"strings"
)

// This file fills the released fields of a [Result] that hold whole sentences. Nothing else assigns them.

// SetHints replaces the hints, and fills the fields Hints, IOError and QuotedError from them.
func (r *Result) SetHints(hints HintList) {
	r.HintDetails = hints
	r.Hints = nil
	r.IOError = nil
	r.QuotedError = nil
	for _, hint := range hints {
		text := hint.String()
		r.Hints = append(r.Hints, text)
		if hint.FixFirst {
			r.IOError = &IOError{ID: hint.Kind, Title: hint.Title, Hint: text}
		}
		if hint.Quote != "" {
			r.QuotedError = &QuotedError{Message: hint.Quote, Hint: text}
		}
	}
}

// A CheckCommand is a command line of "isrgrade check". Its words are quoted for the user's shell.
type CheckCommand struct {
	TrackArgs []string // the flag --track with its value, if the command needs it
	Args      []string // the other flags, and the program
}

const checkPrefix = "isrgrade check "

// SetCommand records the command that grades the program again, and fills the field Command from it.
func (r *Result) SetCommand(command CheckCommand) {
	r.CommandDetails = command
	r.Command = command.String()
}

// String returns the whole command line.
func (c CheckCommand) String() string {
	return checkPrefix + strings.Join(slices.Concat(c.TrackArgs, c.Args), " ")
}

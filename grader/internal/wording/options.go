package wording

import (
	"slices"
	"strings"
)

// Options tell a report how its reader can try a failure again. Each may be empty.
type Options struct {
	Command *CheckCommand // grades the program again
	// SaveInput stores the input of an example. It returns the file's path, or "" if it fails. Outside Windows, the
	// path may begin with ~/ for the home folder.
	SaveInput func(input string) (path string)
	Site      string // the URL of a web site that can play traces
}

// A CheckCommand is a command line of "isrgrade check". Its words are quoted for the user's shell.
type CheckCommand struct {
	TrackArgs []string // the flag --track with its value, if the command needs it
	// ExerciseArgs has those of Args that describe the exercise, and that other commands take too.
	ExerciseArgs []string
	Args         []string // the other flags, and the program
}

// String returns the whole command line, or "" if c is nil.
func (c *CheckCommand) String() string {
	if c == nil {
		return ""
	}
	return "isrgrade check " + strings.Join(slices.Concat(c.TrackArgs, c.Args), " ")
}

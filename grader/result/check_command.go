package result

import (
	"slices"
	"strings"
)

// A CheckCommand is a command line of "isrgrade check". Its words are quoted for the user's shell.
type CheckCommand struct {
	TrackArgs []string // the flag --track with its value, if the command needs it
	Args      []string // the other flags, and the program
}

const checkPrefix = "isrgrade check "

// String returns the whole command line, or "" if c is nil.
func (c *CheckCommand) String() string {
	if c == nil {
		return ""
	}
	return checkPrefix + strings.Join(slices.Concat(c.TrackArgs, c.Args), " ")
}

// parseCheckCommand reverses [CheckCommand.String], but leaves the arguments after the track joined.
func parseCheckCommand(line, track string) *CheckCommand {
	args, found := strings.CutPrefix(line, checkPrefix)
	if !found {
		return nil
	}
	if rest, hasTrack := strings.CutPrefix(args, "--track "+track+" "); hasTrack {
		return &CheckCommand{TrackArgs: []string{"--track", track}, Args: []string{rest}}
	}
	return &CheckCommand{Args: []string{args}}
}

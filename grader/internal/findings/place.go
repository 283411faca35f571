package findings

import (
	"strconv"
	"strings"

	"isrgrade/grader/internal/wording"
)

// A Place names source lines of one finding.
type Place struct {
	Lines       []string // each in the form FILE:LINE
	IsConfirmed bool     // the lines are known to be wrong, and not only suspected
}

func suspectedPlace(file string, line int) []Place {
	return []Place{{Lines: []string{file + ":" + strconv.Itoa(line)}}}
}

// String returns the place with its heading, such as "Where it is wrong: leader.py:12".
func (p Place) String() string {
	return p.after(wording.ConfirmedTitle+": ", wording.SuspectedTitle+": ")
}

// inSentence returns the place as the end of a sentence, after a preposition.
func (p Place) inSentence(preposition string) string {
	return p.after(preposition, "perhaps "+preposition)
}

func (p Place) after(ifConfirmed, ifSuspected string) string {
	lines := strings.Join(p.Lines, " and ")
	if p.IsConfirmed {
		return ifConfirmed + lines
	}
	return ifSuspected + lines
}

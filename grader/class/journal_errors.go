package class

import (
	"fmt"

	"isrgrade/grader/class/journal"
)

// DoubtedLine is a line of the journal, the file of results, that was edited or damaged, and is therefore ignored.
type DoubtedLine struct {
	Path string
	Line int    // from 1
	ID   string // the id of the submission; "" if it is unreadable
	Err  error
}

func (d DoubtedLine) String() string {
	whose := "its submission"
	if d.ID != "" {
		whose = d.ID
	}
	return fmt.Sprintf("%s:%d: the line is ignored (%v); %s is graded again", d.Path, d.Line, d.Err, whose)
}

func doubtedLines(j *journal.Journal) []DoubtedLine {
	var lines []DoubtedLine
	for _, line := range j.Invalid {
		lines = append(lines, DoubtedLine(line))
	}
	return lines
}

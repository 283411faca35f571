package class

import (
	"errors"
	"fmt"

	"isrgrade/grader/internal/admin/journal"
)

// BusyError reports that another run is using the journal, the file in which an output folder records
// its results.
type BusyError struct{ Path string }

func (e *BusyError) Error() string {
	return fmt.Sprintf("%s is in use by another run; wait for it, or give another output folder", e.Path)
}

// DoubtedLine is a journal line that was edited or damaged, and is therefore ignored.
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

// asBusyError returns a *BusyError for the output folder out if err is journal.ErrBusy. It returns any
// other error unchanged.
func asBusyError(err error, out string) error {
	if errors.Is(err, journal.ErrBusy) {
		return &BusyError{journalPath(out)}
	}
	return err
}

func doubtedLines(j *journal.Journal) []DoubtedLine {
	var lines []DoubtedLine
	for _, line := range j.Invalid {
		lines = append(lines, DoubtedLine(line))
	}
	return lines
}

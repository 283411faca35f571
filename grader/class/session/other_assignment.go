package session

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"isrgrade/grader/class/store/folder"
)

// An output folder belongs to one assignment. It remembers the column and the grades that were written, so the scores
// of the next assignment would replace those on the platform.

// OtherAssignmentError reports that a run may be for another assignment than the one whose grades were written from the
// output folder. No result is stored. Real resubmissions can look the same, so the instructor can accept the work; see
// [folder.NewWork].
type OtherAssignmentError struct {
	Out          string
	HasOtherSeed bool
	New, All     int // the number of submissions that the folder has never graded, and that of all
}

func (e *OtherAssignmentError) Error() string {
	sign := "every submission is new or has changed"
	if e.HasOtherSeed {
		sign = fmt.Sprintf("the hidden seed differs, and %d of %d submissions are new or have changed", e.New, e.All)
	}
	const text = "grades have been written from %s, and this may be another assignment: %s"
	return fmt.Sprintf(text, e.Out, sign)
}

// CheckAssignment refuses work that looks like that of another assignment, once grades have been written. The argument
// files has the digest of each submission by id, and moodle the address of the assignment that it was read from, or "".
func (s *Session) CheckAssignment(files map[string]string, moodle string, hasOtherSeed bool) error {
	wasWritten := s.Store.Rows.HasGrades() || s.Store.Outputs != nil // A filled roster leaves no grade in the rows.
	if moodle != "" && moodle == s.Previous.Moodle || !wasWritten {
		return nil
	}
	asked := s.Writer.NewWork()
	var work workCounts
	for id, content := range files {
		switch last := s.Store.Shown[id].Files; {
		case content == last, s.Journal.Had(id, content), asked.IsAccepted && slices.Contains(asked.Digests, content):
			work.stayed++
		case last != "":
			work.changed++
		default:
			work.added++
		}
	}
	if refusal := work.check(s.Scope.Out, hasOtherSeed); refusal != nil {
		return cmp.Or(s.Writer.WriteNewWork(folder.NewWork{Digests: slices.Sorted(maps.Values(files))}), refusal)
	}
	if asked.IsAccepted { // An interrupted run needs the answer again.
		return nil
	}
	return s.Writer.WriteNewWork(folder.NewWork{})
}

// workCounts compares the submissions of a run with those that the output folder has graded. A return to earlier files
// counts as stayed, because those belong to this assignment too.
type workCounts struct{ stayed, changed, added int }

func (w workCounts) check(out string, hasOtherSeed bool) error {
	newWork := w.changed + w.added
	isMostlyNew := newWork > w.stayed
	// A folder without a settings file keeps its seed, so the work alone must tell.
	isAllNew := w.changed > 1 && w.stayed == 0
	if hasOtherSeed && isMostlyNew || isAllNew {
		return &OtherAssignmentError{Out: out, HasOtherSeed: hasOtherSeed, New: newWork, All: newWork + w.stayed}
	}
	return nil
}

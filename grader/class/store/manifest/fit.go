package manifest

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
)

// This file checks that a new run may reuse an existing output folder, which must hold the same track and class.

// OtherTrackError reports that an output folder holds the results of another exercise.
type OtherTrackError struct {
	Out        string
	Has, Wants string // the track ids of the stored results and of this run
}

func (e *OtherTrackError) Error() string {
	const text = "%s holds results of the track %s, and this run is of %s; " +
		"give each assignment an output folder of its own"
	return fmt.Sprintf(text, e.Out, e.Has, e.Wants)
}

// CheckClass prevents the results in the output folder out from being replaced by those of another class. The receiver
// describes the folder's last run, and submissions holds those of the new run, from the folder in. The two count as the
// same class if they share at least one submission id, whatever their paths. CheckClass returns the submissions that were
// graded earlier and are not in the new run, or an *refusal.Error.
func (m Manifest) CheckClass(
	out, in string, graded *journal.Journal, submissions []students.Student,
) (gone []students.Student, err error) {
	inClass := map[string]bool{}
	for _, student := range submissions {
		// A student without files exists only because the instructor set points, and has no submission.
		inClass[student.ID] = inClass[student.ID] || !student.IsAbsent()
	}
	count, anyPresent := 0, false
	for _, stored := range m.Submissions {
		anyPresent = anyPresent || inClass[stored.ID]
		if _, found := graded.ByID[stored.ID]; !found || stored.IsAbsent() {
			continue
		}
		count++
		if !inClass[stored.ID] {
			gone = append(gone, stored)
		}
	}
	// For work from Moodle's web service, [Manifest.CheckMoodle] gives a better answer.
	isFromMoodle := slices.ContainsFunc(submissions, func(s students.Student) bool { return s.Version.Moodle != "" })
	if count > 0 && !anyPresent && !(isFromMoodle && m.Moodle != "") {
		const remedy = "to add late work, put it with the other submissions or download them all again, " +
			"and run batch on the whole class with this output folder; " +
			"another output folder is only for another class or assignment, since everybody else would be missing there"
		return nil, refusal.New(remedy, "%s holds the results of %d submissions from %s, and none of them is in %s",
			out, count, cmp.Or(m.Folder, "another folder"), in)
	}
	return gone, nil
}

// CheckMoodle returns a *refusal.Error if the output folder out, whose last run is m, belongs to another Moodle
// assignment than the one at address, which may be "".
func (m Manifest) CheckMoodle(out, address string) error {
	if m.Moodle == "" || address == "" || m.Moodle == address {
		return nil
	}
	return refusal.New("give each assignment an output folder of its own",
		"%s holds the results of the Moodle assignment %q, and not of %q", out, m.Moodle, address)
}

// MergeGone combines several values of [Manifest.Gone] into one list. It omits duplicates, and the students who are
// among the submissions again.
func MergeGone(submissions []students.Student, lists ...[]students.Student) []students.Student {
	skip := map[string]bool{}
	for _, student := range submissions {
		skip[student.ID] = !student.IsAbsent()
	}
	var gone []students.Student
	for _, student := range slices.Concat(lists...) {
		if !skip[student.ID] {
			gone, skip[student.ID] = append(gone, student), true
		}
	}
	return gone
}

package session

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/internal/intake/downloadname"
)

// This file has what a run needs to grade the mirror of a Moodle assignment, and to go back from that to downloads.

// CheckMoodle returns a *refusal.Error if the output folder belongs to another assignment than the one at address.
func (m *StoredState) CheckMoodle(address string) error {
	return m.Previous.CheckMoodle(m.out, address)
}

// MoodleAddress returns the assignment whose mirror the scope grades, or "".
func (s Scope) MoodleAddress() string { return cmp.Or(s.Mirror, new(mirror.Index)).Address }

// section returns the part of the class that the teacher sees, or nil if that is all of it.
func (s Scope) section() *mirror.Section { return cmp.Or(s.Mirror, new(mirror.Index)).Section }

// withOtherSections returns the scope's gaps, with the students of last whom Moodle hides from the teacher.
func (s Scope) withOtherSections(last *students.RosterGaps) *students.RosterGaps {
	if s.section() == nil || last == nil {
		return s.Gaps
	}
	isSeen := func(person students.Person) bool { return slices.Contains(s.section().Keys, person.ID) }
	gaps := *s.Gaps
	gaps.Missing = slices.Concat(gaps.Missing, slices.DeleteFunc(slices.Clone(last.Missing), isSeen))
	gaps.WithoutZero = slices.Concat(gaps.WithoutZero, slices.DeleteFunc(slices.Clone(last.WithoutZero), isSeen))
	return &gaps
}

// forgetWorksheets drops what worksheets have said about the submissions of the students in a mirror, which is newer
// and exact. Their grades stay.
func (s *Session) forgetWorksheets() {
	if s.Scope.Mirror == nil {
		return
	}
	present := students.NewDirectory(s.Scope.CurrentStudents())
	isInMirror := func(id string) bool { return present.Has(id) && !slices.Contains(s.Scope.Unavailable, id) }
	// The run has also answered each entry of send about work that was newer than the graded one.
	isOutdated := func(entry decision.Entry) bool {
		hasRow := slices.ContainsFunc(s.Store.Rows, func(row uploaded.Row) bool { return row.ID == entry.ID })
		if entry.Kind == decision.KindNoSubmission && !hasRow {
			return true // Moodle has given the student a number since, under which the run lists them.
		}
		return isInMirror(entry.ID) && (!s.Previous.IsFromMoodle || entry.Kind == decision.KindNotDownloaded)
	}
	s.Store.SheetEntries = slices.DeleteFunc(slices.Clone(s.Store.SheetEntries), isOutdated)
	s.Store.Rows = slices.Clone(s.Store.Rows)
	for i, row := range s.Store.Rows {
		if isInMirror(row.ID) {
			s.Store.Rows[i].Submission = uploaded.SubmissionState{}
			s.Store.Rows[i].Snapshot.IsHandedIn = false
			delete(s.Store.Statuses, row.ID)
		}
		// The row may be from before Moodle has revealed the identities.
		if student, found := present.Find(row.ID); found && isInMirror(row.ID) && student.Members == nil {
			s.Store.Rows[i].Name = cmp.Or(student.Name, row.Name)
		}
	}
}

// LinkDownload gives the submissions of Moodle's download the ids that they got from the web service, where those
// differ. A student who had no participant number then is recognized by the email address in the roster, which may be
// nil. The error is a *refusal.Error if a new submission may be that of a student who is not recognized.
func (m *StoredState) LinkDownload(submissions []collect.Submission, roster *collect.Roster) error {
	if m.Previous.Moodle == "" {
		return nil
	}
	ids, unlinked := map[string]string{}, "" // ids has the permanent id for the number in a download
	for _, s := range slices.Concat(m.Previous.Gone, m.Previous.Submissions) {
		switch number := cmp.Or(numberOf(s), numberByEmail(roster, s.Email)); {
		case number != "" && !s.IsAbsent():
			ids[number] = s.ID
		case number == "" && downloadname.IsUserID(s.ID) && students.Index(m.Previous.Submissions, s.ID) >= 0:
			unlinked = s.Person().Label()
		}
	}
	for i, submission := range submissions {
		number := numberOf(submission.Student)
		if submission.Version.Moodle != "" { // a mirror has the right ids
			continue
		}
		if number != "" && ids[number] == "" && unlinked != "" {
			const remedy = "give the worksheet as --roster if it has email addresses, " +
				"or first run batch without a folder, which learns the numbers"
			return refusal.New(remedy,
				"%s does not know the participant number of %q, and so cannot link this download",
				m.out, unlinked)
		}
		if submission.SharedID == "" {
			submissions[i].ID = cmp.Or(ids[number], submission.ID)
		}
	}
	order := downloadname.IDOrder()
	slices.SortStableFunc(submissions, func(a, b collect.Submission) int { return order(a.ID, b.ID) })
	return nil
}

// numberOf returns the number of the participant or group in the name of a submission from Moodle, or "". The default
// group has a name in the teacher's language instead, and gets "0".
func numberOf(s students.Student) string {
	name := path.Base(s.Program)
	if downloadname.IsDefaultGroup(name) {
		return "0"
	}
	if item, isAmbiguous, ok := downloadname.Moodle(name); ok && !isAmbiguous {
		return item.ID
	}
	return ""
}

// numberByEmail returns the participant number that a worksheet has for an email address, or "". The roster may be nil.
func numberByEmail(r *collect.Roster, email string) string {
	if !r.IsWorksheet() || email == "" {
		return ""
	}
	for _, student := range r.Listed().List().Students {
		if strings.EqualFold(student.Email, email) {
			return student.ParticipantNumber()
		}
	}
	return ""
}

package session

import (
	"slices"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/store/manifest"
)

// writeFeedback writes the archive of the run m, if one is wanted. It returns the students who have no page in it.
func (s *Session) writeFeedback(m manifest.Manifest) (omitted []students.Person, err error) {
	if s.Scope.Feedback == "" {
		return nil, nil
	}
	class := s.ForReports(m)
	class.Participants = participantNumbers(s.Store.Rows, m.Submissions)
	class.Displaced = hold.Displaced(m, s.Store)
	return pages.WriteFeedback(class, s.Scope.Feedback, s.IsGraded)
}

// participantNumbers returns the value of [pages.Input.Participants]. If students hand in as groups, Moodle reads the
// number in a file's name as that of a group, and would show the page to other students.
func participantNumbers(rows uploaded.Rows, submissions []students.Student) map[string]string {
	if slices.ContainsFunc(submissions, func(s students.Student) bool { return len(s.Members) > 0 }) {
		return nil
	}
	numbers := map[string]string{}
	for _, row := range rows {
		if row.Snapshot.Group != "" {
			return nil
		}
		if row.ID != students.OtherID(row.Snapshot.Participant) { // otherwise a submission has that number
			numbers[row.ID] = row.Snapshot.Participant
		}
	}
	return numbers
}

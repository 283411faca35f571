package collect

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/students"
)

// AddTextSubmissions adds the students who typed text on the platform's page, instead of handing in a file, to
// gaps.Missing, the list of students without a submission. It uses their names from the roster if there is one.
// If there are no such students, it returns gaps unchanged, even if gaps is nil.
func AddTextSubmissions(typed []Submission, roster *Roster, gaps *students.RosterGaps) *students.RosterGaps {
	if len(typed) > 0 && gaps == nil {
		gaps = &students.RosterGaps{}
	}
	for _, submission := range typed {
		for _, person := range roster.Listed().AuthorsOf(ToStored([]Submission{submission})[0]) {
			at := slices.Index(gaps.Missing, person)
			person.Note = cmp.Or(submission.whyNoProgram, students.TextAlone)
			if at < 0 {
				gaps.Missing = append(gaps.Missing, person)
			} else {
				gaps.Missing[at] = person
			}
		}
	}
	return gaps
}

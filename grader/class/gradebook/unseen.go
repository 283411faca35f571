package gradebook

import (
	"isrgrade/grader/class/gradesheet"
	"isrgrade/grader/class/students"
	"isrgrade/internal/textfmt"
)

// Unseen is a submission that has arrived or changed since the last run.
type Unseen struct {
	Author students.Student
	Digest string // of the files
}

// assignUnseen finds the students who may be the authors of Options.Unseen, and warns of that work.
func (f *filler) assignUnseen(matcher gradesheet.Matcher) {
	var names []string
	for _, work := range f.Unseen {
		names = append(names, work.Author.Program)
		for person, match := range authorsOfStudent(work.Author).matches(matcher) {
			f.exemptFromZero(work.Author.Person(), person, match, "the ungraded submission")
			person.Name = work.Author.Name
			rows, _ := f.sheet.list.Claimants(person, match)
			for _, at := range rows {
				f.unseen[at] += work.Digest
			}
		}
	}
	if names == nil {
		return
	}
	const maxNamed = 5
	list := textfmt.QuoteFirstFew(names, maxNamed)
	f.filling.Warnings = append(f.filling.Warnings,
		"the folder of submissions has work that the last batch did not see: "+list+". Run batch to grade it")
}

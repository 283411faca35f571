package gradebook

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/gradesheet"
	"isrgrade/grader/class/students"
)

// assign finds the sheet's students to whom each submission belongs: one student, or the members of a group. It also
// notes which students may have handed in something that has no result, so that they get no zero.
func (f *filler) assign(results []assessment.Assessment) {
	matcher := f.sheet.list.Matcher(allAuthors(results, f.Ungraded))
	f.others = f.findOthers(matcher)
	submissions := map[int][]string{} // the ids of each student's submissions, by index in the sheet
	for _, r := range results {
		for _, match := range authorsOfResult(r).matches(matcher) {
			for _, at := range match.Students {
				submissions[at] = append(submissions[at], r.ID)
			}
		}
	}
	for _, r := range results {
		for person, match := range authorsOfResult(r).matches(matcher) {
			whose := ""
			if len(match.Students) == 0 {
				whose = matcher.Whose(person, func(at int) []string { return submissions[at] })
				f.noteNamed(r, person)
			}
			f.assignTo(r, person.ID, match, whose)
			f.exemptFromZero(r.Person(), person, match, "the unmatched submission")
		}
	}
	for _, student := range f.Ungraded { // submissions that have no result yet
		for person, match := range authorsOfStudent(student).matches(matcher) {
			f.exemptFromZero(student.Person(), person, match, "the ungraded submission")
			for _, at := range match.Students {
				f.ungraded[at] = student
			}
		}
	}
	f.assignUnseen(matcher)
	// These students have no program in the class's folder, but did hand in something, so they must not get a zero.
	for i, person := range slices.Concat(f.NoProgram, f.Gone) {
		rows, isExact := f.sheet.list.RowsOfPerson(person.ID, person.Name)
		for _, at := range rows {
			f.withoutProgram[at] = f.withoutProgram[at] || i < len(f.NoProgram)
			reason := noZero{why: "may be " + person.Label(), submission: person.ID}
			f.noZeroReason[at] = cmp.Or(f.noZeroReason[at], reason)
			if isExact && person.Note != "" {
				f.noZeroReason[at] = noZero{why: person.Note, submission: person.ID}
			}
		}
	}
}

// exemptFromZero marks every student to whom a submission may belong, so that Options.ZeroMissing does not
// treat them as having handed in nothing. The argument what names the kind of submission in messages.
func (f *filler) exemptFromZero(
	owner students.Person, person gradesheet.Author, match gradesheet.Match, what string,
) {
	if !f.ZeroMissing && !f.verifies && !f.filling.IsPlain {
		return
	}
	label := students.Person{ID: person.ID, Name: owner.Name}.Label()
	person.Name = owner.Name
	rows, anybody := f.sheet.list.Claimants(person, match)
	if len(match.Students) == 0 {
		rows = f.others.without(rows, person)
		anybody = anybody && !f.others.inOtherSheet[person.ID]
	}
	switch {
	case match.MayHaveOtherAuthors:
		f.noZeroForAll = noZero{why: "may be in a group with " + label, submission: owner.ID}
	case anybody:
		f.noZeroForAll = noZero{why: what + " " + label + " may belong to any student", submission: owner.ID}
	}
	for _, at := range rows {
		f.noZeroReason[at] = noZero{why: what + " " + label + " may be theirs", submission: owner.ID}
	}
}

// withIDColumnOf returns the sheet with the column that has the ids of the results, if its heading is unknown.
func (s Sheet) withIDColumnOf(results []assessment.Assessment, ungraded []students.Student) *Sheet {
	s.list = s.list.WithIDColumnOf(allAuthors(results, ungraded))
	return &s
}

// assignTo gives the result r to the sheet's students in match, which is the match for the author with the given id. It
// warns the instructor if no student matched, or if the match is doubtful. The argument whose is from
// [gradesheet.Matcher.Whose].
func (f *filler) assignTo(r assessment.Assessment, id string, match gradesheet.Match, whose string) {
	person := students.Person{ID: id, Name: r.Name, Note: match.Note}
	label := person.Label()
	switch {
	case len(match.Students) == 0:
		f.filling.Unknown = append(f.filling.Unknown, label)
		entry := decision.Entry{Kind: decision.KindNotInSheet, ID: r.ID}
		if match.Note != "" {
			entry.Detail = label
		}
		f.addEntry(entry, person, whose)
		if r.HasScore() {
			student := students.Person{ID: id, Name: r.Name}.Label()
			d := Difference{Student: student, ID: r.ID, Score: r.Score().String(), Why: "no row of the sheet matches"}
			d.NoRow, d.Mismatch = true, match.Note
			f.filling.Differences = append(f.filling.Differences, d)
		}
	case match.Note != "":
		f.addEntry(decision.Entry{Kind: decision.KindMatch, ID: r.ID, Detail: label}, person, "")
	}
	for _, at := range match.Students {
		f.results[at] = append(f.results[at], r)
		student := f.sheet.list.Students[at]
		f.filling.Names[r.ID] = "" // records that the submission has a row; a group gets no name
		if len(match.Students) == 1 && len(r.Members) == 0 {
			f.filling.Names[r.ID] = student.Name
		}
		f.identify(at, r.ID)
		if student.Late != "" && f.sheet.list.ParticipantPrefix() != "" { // the sheet is Moodle's
			f.filling.Late[r.ID] = student.Late
		}
		if student.MayBeLate != "" {
			f.filling.MayBeLate[r.ID] = student.MayBeLate
		}
		if student.Draft { // uploaded, but never submitted
			f.filling.Drafts = append(f.filling.Drafts, r.Person())
		}
	}
}

package gradebook

import (
	"cmp"
	"fmt"
	"slices"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/decision"
	"isrgrade/grader/class/gradesheet"
	"isrgrade/grader/class/uploaded"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// [attention.Conclude] decides who is held. This file tells it what only a sheet shows, which is whose row a further
// piece of work belongs to, and applies its conclusions to the rows.

// HoldsAnybody reports whether a student of the sheet is held.
func (f Filling) HoldsAnybody() bool {
	return slices.ContainsFunc(f.Differences, func(d Difference) bool { return d.Hold != nil })
}

// assignUnseen finds the students who may be the authors of Options.Unseen, and warns of the work that names nobody.
func (f *filler) assignUnseen(matcher gradesheet.Matcher) {
	var nobodys []string
	for _, work := range f.Unseen {
		var authors []int
		for person, match := range authorsOfStudent(work.Author).matches(matcher) {
			rows := match.Students
			if len(rows) == 0 {
				rows = f.named(person, work.Author.Name)
			}
			if authors = append(authors, rows...); len(rows) > 0 || !work.IsPassedOver {
				f.exemptFromZero(work.Author.Person(), person, match, "the ungraded submission")
			}
		}
		for _, at := range authors {
			f.otherWork[at] = append(f.otherWork[at], work.Entry(""))
		}
		if authors == nil && !work.IsPassedOver {
			nobodys = append(nobodys, work.Author.Program)
		}
	}
	if nobodys != nil {
		const maxNamed = 5
		const text = "the last batch did not see %s, which no row of the sheet matches. Run batch on the whole class"
		f.filling.Warnings = append(f.filling.Warnings, fmt.Sprintf(text, textfmt.QuoteFirstFew(nobodys, maxNamed)))
	}
}

// noteNamed records an unmatched submission with the students whom its author names.
func (f *filler) noteNamed(r assessment.Assessment, author gradesheet.Author) {
	if !hasFiles(r) {
		return
	}
	for _, at := range f.named(author, r.Name) {
		f.otherWork[at] = append(f.otherWork[at], decision.NamedBy("", r.ID))
	}
}

// named returns the students whom an unmatched submission names, given its author and the name on it.
func (f *filler) named(author gradesheet.Author, name string) []int {
	author.Name = name
	return f.others.without(f.sheet.list.Named(author), author)
}

// conclude sets f.conclusions, once all work is assigned to its rows.
func (f *filler) conclude() {
	var all []decision.Entry
	f.rowCounts = map[string]int{}
	for _, row := range f.observed {
		f.rowCounts[row.ID]++
	}
	for at := range f.sheet.list.Students {
		f.otherWork[at] = f.entriesOfOtherWork(at)
		all = append(all, f.otherWork[at]...)
	}
	f.conclusions = f.Conclude(f.observed, all)
}

// entriesOfOtherWork returns the entries about the work of a row that its score may lack, for each id of the row.
func (f *filler) entriesOfOtherWork(at int) (entries []decision.Entry) {
	ids := lists.AppendNew(nil, f.idsOf(at)...)
	found := f.otherWork[at]
	if len(ids) > 1 {
		found = append(found, decision.OneOfSeveral("", ids))
	}
	if f.lacksSubmission(at) {
		student := f.sheet.list.Students[at]
		entry := decision.Entry{Kind: decision.KindNotDownloaded, Detail: cmp.Or(student.Modified, "no date")}
		entry.Stays = len(f.results[at]) == 0 // there is no score to accept
		const problem = "the platform has a submission that was not graded"
		found = append(found, entry.Saying(decision.Message{Problem: problem, Advice: uploaded.DownloadAgain}))
	}
	for _, entry := range found {
		for _, entry.ID = range ids {
			entries = append(entries, entry)
		}
	}
	return entries
}

// lacksSubmission reports whether the sheet shows a submission of a student of whom the download has no files.
func (f *filler) lacksSubmission(at int) bool {
	student := f.sheet.list.Students[at]
	_, isWaiting := f.ungraded[at]
	needsGrade := needsGrading.MatchString(student.Row.Text(f.column)) && !f.withoutProgram[at]
	return !isWaiting && f.hasNoFiles(at) && (needsGrade || f.isNotDownloaded(at, student))
}

// countingIDs returns the ids of a row, or only that of the submission which the instructor has chosen among them.
func (f *filler) countingIDs(at int) []string {
	ids := lists.AppendNew(nil, f.idsOf(at)...)
	for _, id := range ids {
		isOpen := func(other string) bool { return !slices.Contains(f.conclusions[id].Displaces, other) }
		if !slices.ContainsFunc(ids, isOpen) {
			return []string{id}
		}
	}
	return ids
}

// holdOf returns the hold of a row, given the ids that count for it.
func (f *filler) holdOf(ids []string) (hold attention.Hold) {
	for _, id := range ids {
		hold = append(hold, f.conclusions[id].Hold...)
	}
	// A second submission of one member of a group does not hold the other members.
	if len(ids) == 1 && f.rowCounts[ids[0]] > 1 {
		hold = slices.DeleteFunc(hold, func(e attention.AttentionEntry) bool { return e.IsOneOfSeveral })
	}
	if len(hold) == 0 {
		return nil
	}
	return hold
}

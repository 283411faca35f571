package class

import (
	"maps"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/report"
)

// The instructor sees what "grades fill" lists, so that is among the facts of the decisions that are made next.

// RecordSheet stores in the output folder what a grade sheet says about the submissions, by id.
func (b Gradebook) RecordSheet(statuses map[string]report.Status) error {
	return b.RecordFill(report.SheetGaps{Statuses: statuses}, nil)
}

// RecordFill stores in the output folder the statuses and the entries of a grade sheet, and the students who
// are in no group.
func (b Gradebook) RecordFill(sheet report.SheetGaps, students []grader.Result) error {
	if b.out == "" || len(sheet.Statuses)+len(sheet.Entries)+len(students) == 0 {
		return nil
	}
	lock, err := journal.OpenReadOnly(journalPath(b.out)) // so that no decision is overwritten
	if err != nil {
		return asBusyError(err, b.out)
	}
	defer lock.Close()
	facts, err := readFactsFile(b.out)
	if err != nil {
		return err
	}
	if facts.Sheet == nil {
		facts.Sheet = map[string]report.Status{}
	}
	maps.Copy(facts.Sheet, sheet.Statuses)
	facts.SheetEntries, facts.SheetStudents = sheet.Entries, nil
	for _, student := range students {
		facts.SheetStudents = append(facts.SheetStudents, entryOfResult(student).identity())
	}
	return facts.write(b.out)
}

// LastFill returns what [Gradebook.RecordFill] stored, as far as no run has changed it.
func (b Gradebook) LastFill() report.SheetGaps {
	return report.SheetGaps{Statuses: b.facts.Sheet, Entries: b.facts.SheetEntries, Earlier: true}
}

// AbsentIDs returns a function that gives the id under which the output folder knows a student of a grade sheet who has
// no submission.
func (b Gradebook) AbsentIDs() func(grader.Result) string {
	known := Recall(b.out).storedRoster().missingEntries(b.run.Roster)
	submissions := slices.DeleteFunc(fromStored(b.run.Entries), Entry.isAbsent)
	return func(student grader.Result) string {
		if indexOfID(submissions, student.ID) >= 0 {
			student.ID = otherID(student.ID)
		}
		return currentID(entryOfResult(student), known)
	}
}

func entryOfResult(r grader.Result) Entry {
	return Entry{ID: r.ID, Name: r.Name, Email: r.Email, Keys: r.Keys}
}

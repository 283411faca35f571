package class

import (
	"cmp"
	"maps"
	"slices"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/statefile"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/report"
)

// The instructor sees what "grades fill" lists, so that is among the facts of the decisions that are made next.

// RecordSheet stores in the output folder what a grade sheet says about the submissions, by id.
func (b Gradebook) RecordSheet(statuses map[string]report.Status) error {
	return b.RecordFill(report.SheetGaps{Statuses: statuses}, nil)
}

// RecordFill stores in the output folder the statuses and the entries of a grade sheet, and its students. A member
// of a group has the group's id.
func (b Gradebook) RecordFill(sheet report.SheetGaps, named []grader.Result) error {
	if b.out == "" || len(sheet.Statuses)+len(sheet.Entries)+len(named) == 0 {
		return nil
	}
	return b.changeFacts(func(facts *decision.Store) {
		if facts.Sheet == nil {
			facts.Sheet = map[string]report.Status{}
		}
		maps.Copy(facts.Sheet, sheet.Statuses)
		// The submissions that only an earlier sheet has, such as another section's, keep their names.
		facts.SheetStudents = slices.DeleteFunc(facts.SheetStudents, func(s students.Student) bool {
			at := students.Index(b.run.Entries, s.ID)
			return at < 0 || b.run.Entries[at].IsAbsent() || slices.ContainsFunc(named, func(r grader.Result) bool { return r.ID == s.ID })
		})
		for _, student := range named {
			facts.SheetStudents = append(facts.SheetStudents, studentOf(student))
		}
		facts.SheetEntries = sheet.Entries
	})
}

func (b Gradebook) changeFacts(change func(*decision.Store)) error {
	lock, err := folder.Folder(b.out).LockShared() // so that no decision is overwritten
	if err != nil {
		return err
	}
	defer lock.Close()
	facts, err := folder.Folder(b.out).Decisions()
	if err != nil {
		return err
	}
	change(&facts)
	return folder.Folder(b.out).WriteDecisions(facts)
}

// RecordWritten stores in the output folder that a file holds a sheet, which has the named students and was filled from b.
// From then on, the class lists the file and the command that fills it again whenever one of their scores has changed. It
// also brings b up to date.
func (b *Gradebook) RecordWritten(file string, text []byte, command string, named []grader.Result, tracks report.Tracks) error {
	if b.out == "" {
		return nil
	}
	scores, pointsSet := b.Index().FinalScores()
	filled := decision.FilledSheet{Path: absPath(file), Digest: statefile.HexDigest(string(text)), Command: command, Scores: map[string]string{}}
	filled.PointsSet = map[string]bool{}
	firstOfRow := map[string]string{} // the id of a submission, by the row's first key
	for _, student := range named {
		filled.Scores[student.ID] = scores[student.ID]
		row := cmp.Or(student.Keys...)
		firstOfRow[row] = cmp.Or(firstOfRow[row], student.ID)
		if first := firstOfRow[row]; first != student.ID {
			filled.PointsSet[first], filled.PointsSet[student.ID] = pointsSet[first], pointsSet[student.ID]
		}
	}
	for _, entry := range b.run.Entries {
		if _, found := filled.Scores[entry.ID]; !found {
			filled.Others = append(filled.Others, entry.ID)
		}
	}
	wasStale := len(b.Index().StaleSheets()) > 0
	if err := b.changeFacts(func(facts *decision.Store) { facts.AddFilled(filled, scores, pointsSet) }); err != nil {
		return err
	}
	b.facts.AddFilled(filled, scores, pointsSet)
	if b.Notices.Filled = b.facts.Filled; !wasStale {
		return nil
	}
	return republish(b.out, tracks) // the class page says that a sheet is stale
}

// HasWritten reports whether a file is one that [Gradebook.RecordWritten] has recorded, and that nobody has edited.
func (b Gradebook) HasWritten(file string) bool {
	text, err := statefile.Read(file)
	return err == nil && slices.ContainsFunc(b.facts.Filled, func(filled decision.FilledSheet) bool {
		return realPath(filled.Path) == realPath(file) && filled.Digest == statefile.HexDigest(string(text))
	})
}

// LastFill returns what [Gradebook.RecordFill] stored, as far as no run has changed it.
func (b Gradebook) LastFill() report.SheetGaps {
	return report.SheetGaps{Statuses: b.facts.Sheet, Entries: b.facts.SheetEntries, Earlier: true}
}

// AbsentIDs returns a function that gives the id under which the output folder knows a student of a grade sheet who has
// no submission.
func (b Gradebook) AbsentIDs() func(grader.Result) string {
	known := toStored(Recall(b.out).storedRoster().missingEntries(b.run.Roster))
	submissions := slices.DeleteFunc(fromStored(b.run.Entries), Entry.isAbsent)
	return func(student grader.Result) string {
		if indexOfID(submissions, student.ID) >= 0 {
			student.ID = students.OtherID(student.ID)
		}
		return students.CurrentID(studentOf(student), known)
	}
}

func studentOf(r grader.Result) students.Student {
	return students.Student{ID: r.ID, Name: r.Name, Email: r.Email, Keys: r.Keys}
}

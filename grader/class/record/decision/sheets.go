package decision

import (
	"cmp"
	"maps"
	"slices"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// Sheets holds what an output folder remembers from all grade sheets that any command has read. The list
// "Needs your attention" shows this information, so it becomes part of the [Facts] of any later decision.
type Sheets struct {
	Statuses     map[string]Status `json:"sheet,omitempty"` // by the id of a submission
	SheetEntries []Entry           `json:"sheet_entries,omitempty"`
	Rows         uploaded.Rows     `json:"sheet_students,omitempty"`
	Downloads    []string          `json:"filled_downloads,omitempty"` // the digests of the downloaded sheets that were filled in
	Outputs      []string          `json:"written_sheets,omitempty"`   // the digests of the files that "grades fill" wrote
	// Read holds the digests of the sheets without dates, in the order in which they were first filled or verified.
	Read []string `json:"read_sheets,omitempty"`
	// PreviewMax is the maximum of the last sheet if that was a preview, whose grades Rows does not keep.
	PreviewMax result.Points `json:"preview_max,omitzero"`
	// LateWarnings holds, by id, the deduction for which the instructor was warned that Moodle may add its own penalty.
	LateWarnings map[string]result.Points `json:"late_warnings,omitempty"`
	Last         LastSheets               `json:"last_sheets,omitzero"`
}

// A Sheet holds what was learned from reading one grade sheet: the status of each submission, the entries for the list "Needs
// your attention", and the rows.
type Sheet struct {
	Statuses map[string]Status
	Entries  []Entry
	Rows     uploaded.Rows
	Digest   string // the addition to [Sheets.Read], or ""
	// IsPreview is set if the sheet was filled in only as a preview. The grades in Rows are then neither on the platform nor in
	// a file to upload, so they are not remembered.
	IsPreview bool
	// IsRoster is set if "batch" has read the sheet. It then has only Rows, without grades; the run itself has the statuses.
	IsRoster bool
	// Download and Output are the digests of the sheet before and after it was filled in. NamedOutput is the digest of the
	// filled file's name together with its content. All three are "" unless the filled sheet was written to a file.
	Download, Output, NamedOutput string

	LateWarnings map[string]result.Points // the additions to [Sheets.LateWarnings]
	Last         *LastSheets              // the sheet's file and flags; nil if they may be the wrong ones
}

// With returns s updated with a newly read sheet. The information about people who are not in that sheet is kept. The argument
// scores holds the final scores of the class, and is used to find the people whom the sheet is missing.
func (s Sheets) With(sheet Sheet, scores []uploaded.Score) Sheets {
	next := s
	next.Rows = s.Rows.With(sheet.Rows)
	if sheet.IsRoster {
		next.SheetEntries = s.entriesAfterRoster(sheet.Rows, next.Rows)
		return next
	}
	if sheet.Last != nil {
		next.Last = s.Last.with(*sheet.Last)
	}
	if sheet.Digest != "" {
		next.Read = lists.AppendNew(slices.Clip(s.Read), sheet.Digest)
	}
	next.Statuses = map[string]Status{}
	maps.Copy(next.Statuses, s.Statuses)
	maps.Copy(next.Statuses, sheet.Statuses)
	next.LateWarnings = map[string]result.Points{}
	maps.Copy(next.LateWarnings, s.LateWarnings)
	maps.Copy(next.LateWarnings, sheet.LateWarnings)
	next.SheetEntries = s.remainingEntries(sheet, next.Rows)
	for _, entry := range sheet.Entries {
		// Skip the plain "not in the sheet" entries, because the person may have got a grade from the sheet of another course
		// section. sheet.notInSheetEntries adds them back below for the people whose grade is still missing or wrong.
		if entry.Key() != KeyNotInSheet {
			next.SheetEntries = append(next.SheetEntries, entry)
		}
	}
	next.SheetEntries = append(next.SheetEntries, sheet.notInSheetEntries(slices.Concat(next.Rows.Compare(scores)))...)
	next.PreviewMax = 0
	if sheet.IsPreview {
		next.PreviewMax = uploaded.Rows(sheet.Rows).Maximum()
		sheet.Rows = slices.Clone(sheet.Rows)
		for i, row := range sheet.Rows {
			sheet.Rows[i] = uploaded.Row{Student: row.Student, Submission: row.Submission, Snapshot: row.Snapshot}
			sheet.Rows[i].Export = row.Export
			sheet.Rows[i].HasRosterZero = row.HasRosterZero && sheet.Output != ""
			if row.Manual != nil {
				sheet.Rows[i].Manual = row.Manual
				sheet.Rows[i].Column = row.Column
			}
		}
		next.Rows = s.Rows.With(sheet.Rows)
	}
	return next.WithFiles(sheet.Download, sheet.Output).WithFiles("", sheet.NamedOutput)
}

// Maximum returns the maximum points of the last sheet, or 0 if they are not known.
func (s Sheets) Maximum() result.Points { return cmp.Or(s.PreviewMax, s.Rows.Maximum()) }

// Joined is used in a merge. It returns s with the additions from another copy of the output folder: the grades that the copy
// remembers from the platform, and the digests of the sheets that were filled in there.
func (s Sheets) Joined(other Sheets) Sheets {
	s.Rows = s.Rows.Joined(other.Rows)
	s.Downloads = lists.AppendNew(slices.Clip(s.Downloads), other.Downloads...)
	s.Outputs = lists.AppendNew(slices.Clip(s.Outputs), other.Outputs...)
	if s.Last.Files == nil {
		s.Last = other.Last
	} else {
		s.Last = other.Last.with(s.Last)
	}
	return s
}

// notInSheetEntries returns a "not in the sheet" entry for each of the given people who has no row in the sheet. It skips a
// person for whom sheet.Entries already has such an entry with a reason.
func (sheet Sheet) notInSheetEntries(people []students.Person) []Entry {
	hasRow, hasReason := map[students.Person]bool{}, map[string]bool{}
	for _, row := range sheet.Rows {
		hasRow[students.Person{ID: row.ID, Name: row.Name}] = true
	}
	advice := map[string]string{} // it says whose the submission may be
	for _, entry := range sheet.Entries {
		if entry.Kind == KindNotInSheet {
			hasReason[entry.ID] = hasReason[entry.ID] || entry.Detail != ""
			advice[entry.ID] = entry.Advice
		}
	}
	var entries []Entry
	for _, person := range people {
		isInSheet := hasRow[person] || hasRow[students.Person{ID: person.ID}]
		if len(sheet.Rows) > 0 && !isInSheet && !hasReason[person.ID] {
			entry := Entry{Kind: KindNotInSheet, ID: person.ID}
			entries = append(entries, entry.Saying(About(person, advice[person.ID])))
		}
	}
	return entries
}

// WithFiles returns s with the digest of a downloaded sheet added to Downloads, and the digest of a filled sheet added to
// Outputs. An empty argument is ignored.
func (s Sheets) WithFiles(download, output string) Sheets {
	if download != "" {
		s.Downloads = lists.AppendNew(slices.Clip(s.Downloads), download)
	}
	if output != "" {
		s.Outputs = lists.AppendNew(slices.Clip(s.Outputs), output)
	}
	return s
}

// remainingEntries returns the entries from earlier sheets that remain after a new sheet is read, which are those about people who
// are not in the new sheet. It drops the "not in the sheet" entries, because the caller computes them again. It also drops a
// "no submission" entry if its id is no longer in rows, the rows of all sheets including the new one.
func (s Sheets) remainingEntries(sheet Sheet, rows uploaded.Rows) []Entry {
	inSheet, hasRow := map[string]bool{}, map[string]bool{}
	for _, row := range sheet.Rows {
		inSheet[row.ID] = true
	}
	for _, row := range rows {
		hasRow[row.ID] = true
	}
	var entries []Entry
	for _, entry := range s.SheetEntries {
		if !inSheet[entry.ID] && entry.Kind != KindNotInSheet && (hasRow[entry.ID] || entry.Kind != KindNoSubmission) {
			// Let a decision settle the entry. The student may have left the course, and then no later sheet would remove it.
			entry.NotDismissible = false
			entries = append(entries, entry)
		}
	}
	return entries
}

// entriesAfterRoster returns the entries that remain when batch has matched the submissions with a worksheet, whose
// rows are in matched. A submission that now has a row is no longer missing from the sheet, and that row no longer
// lacks a submission. The argument rows holds the rows of all sheets.
func (s Sheets) entriesAfterRoster(matched, rows uploaded.Rows) []Entry {
	return slices.DeleteFunc(slices.Clone(s.SheetEntries), func(entry Entry) bool {
		isOwn := func(row uploaded.Row) bool { return row.ID == entry.ID }
		switch entry.Kind {
		case KindNotInSheet:
			return slices.ContainsFunc(matched, isOwn)
		case KindNoSubmission:
			return !slices.ContainsFunc(rows, isOwn)
		}
		return false
	})
}

// afterRun returns s without the information that a run has made obsolete. The arguments hold each student's facts before and
// after the run. If a student's status, files or score have changed, the run has newer information than the sheets, so the
// status or the entries that the sheets gave for that student are dropped. The hold of a draft lasts as
// long as the work is one.
func (s Sheets) afterRun(last, now map[string]Facts) Sheets {
	s.Statuses = maps.Clone(s.Statuses)
	maps.DeleteFunc(s.Statuses, func(id string, _ Status) bool {
		return !now[id].agreesWith(last[id].Status) || now[id].Files != last[id].Files && last[id].Files != ""
	})
	s.SheetEntries = slices.DeleteFunc(slices.Clone(s.SheetEntries), func(entry Entry) bool {
		was, is := last[entry.ID], now[entry.ID]
		if entry.Kind == KindHeldDraft && (was.Draft || is.Draft) {
			return !is.Draft
		}
		return is.Files != was.Files || is.Score != was.Score
	})
	for i, entry := range s.SheetEntries {
		// The student still has no submission, but the reason against a zero may be gone.
		if now[entry.DependsOn].Files != last[entry.DependsOn].Files {
			kept := Entry{Kind: entry.Kind, ID: entry.ID, NotDismissible: entry.NotDismissible}
			s.SheetEntries[i] = kept.Saying(Message{Student: entry.Student})
		}
	}
	s.Rows = s.Rows.WithNewFiles(func(id string) (string, string) { return last[id].Files, now[id].Files })
	return s
}

// WithSheet returns a student's facts with the status and the keys of the entries that the grade sheets have shown for that
// student.
func (s Sheets) WithSheet(id string, facts Facts) Facts {
	if status, found := s.Statuses[id]; found {
		facts.InSheet = &status
	}
	for _, entry := range s.SheetEntries {
		if entry.ID == id && !entry.NotDismissible {
			// Add the bare kind as well as the full key, so that a decision also settles the same kind of entry without a
			// detail.
			facts.SheetEntries = lists.AppendNew(facts.SheetEntries, entry.Key(), string(entry.Kind))
		}
	}
	return facts
}

// ResubmissionKey returns the key of the entry that says that a person has handed in again.
func ResubmissionKey(row uploaded.Row) string {
	return "handed in again" + KeyDetail + row.Submission.Version()
}

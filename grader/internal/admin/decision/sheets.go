package decision

import (
	"maps"
	"slices"

	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// Sheets is what the grade sheets of a class have shown. The instructor sees it on the list, so it is among the facts of
// the decisions that are made next.
type Sheets struct {
	Statuses     map[string]Status `json:"sheet,omitempty"` // by the id of a submission
	SheetEntries []Entry           `json:"sheet_entries,omitempty"`
	Rows         uploaded.Rows     `json:"sheet_students,omitempty"`
	Downloads    []string          `json:"filled_downloads,omitempty"` // the digests of the downloads that were filled
	Outputs      []string          `json:"written_sheets,omitempty"`   // the digests of the files that "grades fill" wrote
}

// A Sheet is what one grade sheet shows.
type Sheet struct {
	Statuses map[string]Status
	Entries  []Entry
	Rows     uploaded.Rows
	// IsPreview is set if the grades in Rows are neither on the platform nor in a file to upload.
	IsPreview bool
	// Download and Output are the digests of the sheet before and after filling, if it was written to a file. NamedOutput
	// is that of the file's name and content.
	Download, Output, NamedOutput string
}

// With returns what is known after another sheet. What is known of the people who are not in it stays.
func (s Sheets) With(sheet Sheet, scores []uploaded.Score) Sheets {
	next := s
	next.Statuses = map[string]Status{}
	maps.Copy(next.Statuses, s.Statuses)
	maps.Copy(next.Statuses, sheet.Statuses)
	next.Rows = s.Rows.With(sheet.Rows)
	next.SheetEntries = s.entriesBeside(sheet, next.Rows)
	for _, entry := range sheet.Entries {
		if entry.Key() != KeyNotInSheet { // the person may have been in another section's sheet
			next.SheetEntries = append(next.SheetEntries, entry)
		}
	}
	next.SheetEntries = append(next.SheetEntries, sheet.lacks(slices.Concat(next.Rows.Compare(scores)))...)
	if sheet.IsPreview {
		sheet.Rows = slices.Clone(sheet.Rows)
		for i := range sheet.Rows {
			sheet.Rows[i] = uploaded.Row{Student: sheet.Rows[i].Student, Submission: sheet.Rows[i].Submission}
		}
		next.Rows = s.Rows.With(sheet.Rows)
	}
	return next.WithFiles(sheet.Download, sheet.Output).WithFiles("", sheet.NamedOutput)
}

// Joined adds what another copy of the output folder knows about the grades on the platform, and the files that it has filled.
func (s Sheets) Joined(other Sheets) Sheets {
	s.Rows = s.Rows.Joined(other.Rows)
	s.Downloads = lists.AppendNew(slices.Clip(s.Downloads), other.Downloads...)
	s.Outputs = lists.AppendNew(slices.Clip(s.Outputs), other.Outputs...)
	return s
}

// lacks returns an entry for each of the people who is not in the sheet, unless the sheet has an entry that says why.
func (sheet Sheet) lacks(people []result.Person) []Entry {
	hasRow, hasReason := map[result.Person]bool{}, map[string]bool{}
	for _, row := range sheet.Rows {
		hasRow[result.Person{ID: row.ID, Name: row.Name}] = true
	}
	for _, entry := range sheet.Entries {
		hasReason[entry.ID] = hasReason[entry.ID] || entry.Kind == KindNotInSheet && entry.Detail != ""
	}
	var entries []Entry
	for _, person := range people {
		if len(sheet.Rows) > 0 && !hasRow[person] && !hasRow[result.Person{ID: person.ID}] && !hasReason[person.ID] {
			entries = append(entries, Entry{Kind: KindNotInSheet, ID: person.ID, Text: person.Label()})
		}
	}
	return entries
}

// WithFiles adds the digests of a download and of its filled copy, each unless it is "".
func (s Sheets) WithFiles(download, output string) Sheets {
	if download != "" {
		s.Downloads = lists.AppendNew(slices.Clip(s.Downloads), download)
	}
	if output != "" {
		s.Outputs = lists.AppendNew(slices.Clip(s.Outputs), output)
	}
	return s
}

// entriesBeside returns the stored entries that a sheet does not replace. An entry about a person without a submission
// ends when none of the rows, which include the sheet's, has its id any more.
func (s Sheets) entriesBeside(sheet Sheet, rows uploaded.Rows) []Entry {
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
			entry.Stays = false // the student may have left the course, and then no sheet would ever end the entry
			entries = append(entries, entry)
		}
	}
	return entries
}

// afterRun returns what still holds after a run, given the facts before and after it. Where a fact has changed, the run is
// newer than the sheet.
func (s Sheets) afterRun(last, now map[string]Facts) Sheets {
	s.Statuses = maps.Clone(s.Statuses)
	maps.DeleteFunc(s.Statuses, func(id string, _ Status) bool {
		return now[id].Status != last[id].Status || now[id].Files == "" && last[id].Files != ""
	})
	s.SheetEntries = slices.DeleteFunc(slices.Clone(s.SheetEntries), func(entry Entry) bool {
		return now[entry.ID].Files != last[entry.ID].Files || now[entry.ID].Score != last[entry.ID].Score
	})
	s.Rows = s.Rows.WithNewFiles(func(id string) bool { return now[id].Files != last[id].Files })
	return s
}

// WithSheet adds what the sheets showed to a student's facts.
func (s Sheets) WithSheet(id string, facts Facts) Facts {
	if status, found := s.Statuses[id]; found {
		facts.InSheet = &status
	}
	for _, entry := range s.SheetEntries {
		if entry.ID == id && !entry.Stays {
			facts.SheetEntries = lists.AppendNew(facts.SheetEntries, entry.Key(), string(entry.Kind)) // also without its detail
		}
	}
	return facts
}

// ResubmissionKey returns the key of the entry that says that a person has handed in again.
func ResubmissionKey(row uploaded.Row) string {
	return "handed in again" + KeyDetail + row.Submission.Version()
}

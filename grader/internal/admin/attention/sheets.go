package attention

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/result"
)

// This file computes the entries that come from the grade sheets of a learning platform.

// UploadTitle is the title under which "Needs your attention" shows the line from [Index.StaleSheets].
const UploadTitle = "grades to upload or verify"

// Scores returns the final scores of the class.
func (class Index) Scores() []uploaded.Score {
	var scores []uploaded.Score
	for _, s := range class.Summaries {
		scores = append(scores, uploaded.Score{
			ID: s.ID, Name: s.Name, Members: class.Notices.Members[s.ID], Points: s.Score, Max: s.MaxScore,
			IsSet: s.PointsSet, IsUnknown: s.Verdict == result.JudgeError && !s.PointsSet,
		})
	}
	for _, id := range class.Notices.WithoutResult {
		scores = append(scores, uploaded.Score{ID: id, IsUnknown: true})
	}
	return scores
}

// StaleSheets returns the reminder to upload grades, as a slice of at most one line. The line names everyone whose final score
// differs from the grade that "grades fill" last wrote or "grades verify" last saw, or who has no such grade. StaleSheets
// returns nil until one of these commands has been run.
func (class Index) StaleSheets() []string { return class.staleSheets(false) }

func (class Index) staleSheets(onlyWithoutRow bool) []string {
	sheets := class.Notices.Sheets
	if !sheets.Rows.HasGrades() {
		return nil
	}
	isLacking := map[string]bool{}
	for _, e := range sheets.SheetEntries {
		isLacking[e.ID] = isLacking[e.ID] || e.Kind == decision.KindNotInSheet
	}
	var labels []string
	advice := "download the sheet again, and run isrgrade grades fill"
	if onlyWithoutRow {
		advice = "that needs a sheet with their rows"
	}
	for _, person := range slices.Concat(sheets.Rows.Compare(class.Scores())) {
		if onlyWithoutRow && !isLacking[person.ID] {
			continue
		}
		if isLacking[person.ID] && class.isSettled(person.ID, decision.KeyNotInSheet) {
			continue
		}
		if labels = append(labels, person.Label()); isLacking[person.ID] && !strings.HasSuffix(advice, acceptIfLeft) {
			advice += "; " + acceptIfLeft
		}
	}
	if len(labels) == 0 {
		return nil
	}
	return []string{"the platform may lack the final score of " + countAndName(labels) + "; " + advice}
}

const acceptKeeps = "; accepting keeps the old score instead, and leaves the new files ungraded"

const acceptIfLeft = "for a student who has left the course, decide with --accept"

func (class Index) isSettled(id, key string) bool {
	decided, found := class.Notices.Decisions[id]
	return found && slices.Contains(decided.Evaluate().Settled, key)
}

// countAndName returns the number of students followed by their labels, and shortens a long list.
func countAndName(labels []string) string {
	const maxNamed = 20
	switch {
	case len(labels) == 1:
		return "1 student: " + labels[0]
	case len(labels) > maxNamed:
		return fmt.Sprintf("%d students: %s, and %d more", len(labels), strings.Join(labels[:maxNamed], ", "), len(labels)-maxNamed)
	}
	return fmt.Sprintf("%d students: %s", len(labels), strings.Join(labels, ", "))
}

// notInSheetEntries lists the submissions that have no row in the last sheet, and no grade from an earlier one. If several
// are missing for no known reason, they probably belong to another section of the course, so they share one line. That line
// is omitted once a sheet has been filled in, because [Index.StaleSheets] then names the same students.
func (class Index) notInSheetEntries() []entry {
	sheets, hasGrade := class.Notices.Sheets, map[string]bool{}
	for _, row := range sheets.Rows {
		hasGrade[row.ID] = hasGrade[row.ID] || row.Grade != nil
	}
	var entries, missing []entry
	for _, e := range entriesOfKind(decision.KindNotInSheet, sheets.SheetEntries) {
		if e.key != decision.KeyNotInSheet { // the key has a detail, which says why the submission has no row
			entries = append(entries, e)
		} else if !hasGrade[e.id] && !class.isSettled(e.id, e.key) {
			missing = append(missing, e)
		}
	}
	if len(missing) <= 1 {
		return append(entries, missing...)
	}
	if sheets.Rows.HasGrades() {
		return entries
	}
	var labels []string
	for _, e := range missing {
		labels = append(labels, e.text)
	}
	return append(entries, entry{text: countAndName(labels) + "; fill their sheet too or, " + acceptIfLeft})
}

// resubmissionEntries lists the submissions that are newer in Moodle than the files that were graded.
func (class Index) resubmissionEntries() []entry {
	graded := map[string]Summary{}
	for _, s := range class.Summaries {
		graded[s.ID] = s
	}
	var entries []entry
	for _, row := range class.Notices.Sheets.Rows {
		s, found := graded[row.ID]
		if found && !s.IsAbsent() && row.Submission.IsNewer && row.Accepted == nil && !class.isSettled(row.ID, decision.ResubmissionKey(row)) {
			text := row.Submission.Describe()
			if !row.Submission.HadSameFiles {
				text += acceptKeeps
			}
			entries = append(entries, entry{row.ID, decision.ResubmissionKey(row), s.label(text)})
			delete(graded, row.ID) // a group has a row for each member, but is listed only once
		}
	}
	return entries
}

// withSheet returns a copy of the class to which the statuses and entries of the given grade sheet are added. It serves callers
// that pass a sheet which the output folder has not stored.
func (class Index) withSheet(sheet SheetGaps) Index {
	if sheet.Ungraded != nil {
		class.Notices.Ungraded = sheet.Ungraded
	}
	if sheet.Earlier {
		return class
	}
	stored := &class.Notices.Sheets
	statuses := map[string]decision.Status{}
	maps.Copy(statuses, stored.Statuses)
	maps.Copy(statuses, sheet.Statuses)
	stored.Statuses, stored.SheetEntries = statuses, slices.Concat(stored.SheetEntries, sheet.Entries)
	return class
}

// asInSheets returns a copy of the class in which names, lateness and drafts come from the grade sheets, since those
// are usually newer than the download and the roster.
func (class Index) asInSheets() Index {
	sheets, roster := class.Notices.Sheets, class.roster()
	rows := map[string]uploaded.Rows{}
	for _, row := range sheets.Rows {
		rows[row.ID] = append(rows[row.ID], row)
	}
	roster.Drafts = slices.DeleteFunc(slices.Clone(roster.Drafts), func(p result.Person) bool {
		_, inSheet := sheets.Statuses[p.ID]
		return inSheet
	})
	// Remove a student from the roster's list of missing submissions if the sheet's entries already report that student as
	// missing. Also remove the student if the sheet has a zero or the instructor has accepted the row, since either shows that
	// the instructor already knows.
	roster.Missing = slices.DeleteFunc(slices.Clone(roster.Missing), func(p result.Person) bool {
		isListed := slices.ContainsFunc(sheets.SheetEntries, func(e decision.Entry) bool { return e.ID == p.ID && e.Kind == decision.KindNoSubmission })
		hasZero := len(rows[p.ID]) == 1 && (rows[p.ID][0].Grade.IsZero() || rows[p.ID][0].Accepted != nil)
		return (isListed || hasZero) && p.Note == "" && !slices.ContainsFunc(class.Summaries, func(s Summary) bool { return s.ID == p.ID })
	})
	class.Roster, class.Summaries = &roster, slices.Clone(class.Summaries)
	for i, s := range class.Summaries {
		status, inSheet := sheets.Statuses[s.ID]
		if inSheet {
			class.Summaries[i].Late = status.Late
		}
		if status.Draft {
			roster.Drafts = append(roster.Drafts, result.Person{ID: s.ID})
		}
		if own := rows[s.ID]; len(own) == 1 && own[0].Name != "" && len(class.Notices.Members[s.ID]) == 0 {
			class.Summaries[i].Name = own[0].Name // Canvas's file names omit the spaces in a name
		}
	}
	return class
}

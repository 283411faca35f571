package attention

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/hold"
	"isrgrade/internal/textfmt"
)

// This file computes the entries that come from the grade sheets of a learning platform.

// UploadTitle is the title under which "Needs your attention" shows the line from [Index.StaleSheets].
const UploadTitle = "grades to upload or verify"

// Scores returns the final scores of the class.
func (class Index) Scores() []uploaded.Score {
	counts := map[string]bool{}
	for _, r := range class.Records() {
		counts[r.ID] = r.Displaces != nil || r.Result != nil && r.Result.PointsSet && r.DisplacedBy == ""
	}
	var scores []uploaded.Score
	for _, s := range class.Summaries {
		scores = append(scores, uploaded.Score{
			ID: s.ID, Name: s.Name, Members: class.Notices.Members[s.ID], Points: s.Score, Max: s.MaxScore,
			IsSet: counts[s.ID], IsUnknown: !s.HasScore(),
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
func (class Index) StaleSheets() (lines []string) {
	for _, reminder := range class.uploadReminder(class.Records(), false) {
		lines = append(lines, reminder.Text)
	}
	return lines
}

func (class Index) uploadReminder(records []*hold.Record, onlyWithoutRow bool) []AttentionEntry {
	sheets := class.Notices.Sheets
	if !sheets.Rows.HasGrades() {
		return nil
	}
	isLacking := map[string]bool{}
	for _, e := range sheets.SheetEntries {
		isLacking[e.ID] = isLacking[e.ID] || e.Kind == decision.KindNotInSheet
	}
	byID := map[string]*hold.Record{}
	for _, r := range records {
		byID[r.ID] = r
	}
	var labels []string
	anyLacking := false
	advice := "download the sheet again, fill it, and upload the result"
	if class.Notices.IsFromMoodle {
		advice = "run isrgrade grades send"
	} else if onlyWithoutRow {
		advice = "that needs a sheet with their rows"
	}
	for _, person := range slices.Concat(sheets.Rows.Compare(class.Scores())) {
		if r := byID[person.ID]; r != nil && r.Hold() != nil || onlyWithoutRow && !isLacking[person.ID] {
			continue
		}
		if isLacking[person.ID] && class.isSettled(person.ID, decision.KeyNotInSheet) {
			continue
		}
		labels = append(labels, person.Label())
		anyLacking = anyLacking || isLacking[person.ID]
	}
	if anyLacking {
		advice += "; " + acceptIfLeft
	}
	if len(labels) == 0 {
		return nil
	}
	m := decision.Message{Problem: "the platform may lack the final score of " + countAndName(labels), Advice: advice}
	return []AttentionEntry{{Kind: toUpload, Message: m, Text: m.Line(), NotDismissible: true}}
}

const acceptIfLeft = "for a student who has left the course, decide with --accept"

func (class Index) isSettled(id, key string) bool {
	return slices.Contains(class.Notices.Decisions[id].Evaluate().Settled, key)
}

// countAndName returns the number of students followed by their labels, and shortens a long list.
func countAndName(labels []string) string {
	const maxNamed = 20
	return textfmt.Plural(len(labels), "student", "students") + ": " + textfmt.FirstFew(labels, maxNamed)
}

// askEmptyRow asks about a row without a submission. The roster may show an extension that was granted since.
func askEmptyRow(r StudentRecord) []Question {
	all := ofKind(decision.KindNoSubmission)(r)
	for i := range all {
		if r.WithoutZero != nil && r.WithoutZero.Note != "" {
			all[i].Problem = cmp.Or(all[i].Problem, r.WithoutZero.Note)
			all[i].CanZero = false
		}
	}
	return all
}

// askNotInSheet asks about a submission that has no row in the last sheet, unless it has a grade from an earlier one and
// the sheet gives no reason.
func askNotInSheet(r StudentRecord) []Question {
	hasGrade := slices.ContainsFunc(r.Rows, func(row uploaded.Row) bool { return row.Grade != nil })
	return slices.DeleteFunc(ofKind(decision.KindNotInSheet)(r), func(q Question) bool {
		return hasGrade && q.key == decision.KeyNotInSheet
	})
}

// joinNotInSheet takes the entries of the submissions that a sheet lacks for no known reason. If there are several, they
// probably belong to another section of the course, so they share one line. That line is omitted once a sheet has been
// filled in, because [Index.StaleSheets] then names the same students.
func (class Index) joinNotInSheet(entries []AttentionEntry) []AttentionEntry {
	if len(entries) <= 1 {
		return entries
	}
	if class.Notices.Sheets.Rows.HasGrades() {
		return nil
	}
	var labels []string
	for _, e := range entries {
		labels = append(labels, e.Text)
	}
	text := countAndName(labels) + "; fill their sheet too or, " + acceptIfLeft
	return []AttentionEntry{{Text: text, NotDismissible: true}}
}

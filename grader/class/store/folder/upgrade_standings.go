package folder

import (
	"bytes"
	"path/filepath"
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/store/manifest"
)

// Releases up to 3.1.0 stored neither the last score of each person, nor the late rule that a decision was made under.

// withStandings returns the store of a run with both added, unless it has them.
func (f Folder) withStandings(run manifest.Manifest, store decision.Store) decision.Store {
	if store.Standings != nil {
		return store
	}
	store = withStoredRule(store, run.Late.InPercent(run.Total))
	store.Standings = map[string]decision.Standing{}
	var reports struct{ Held map[string]bool }
	_ = f.ReadReports(&reports) // Only a score that the platform already has goes out for lack of this.
	submissions := students.NewDirectory(run.Submissions)
	isWritten := writtenFunc(store)
	for _, graded := range f.reportedResults() {
		student, _ := submissions.Find(graded.ID)
		if reports.Held[graded.ID] || !graded.HasScore() || student.IsAbsent() {
			continue
		}
		standing := decision.Standing{ID: graded.ID, Score: graded.Score(), Total: run.Total, Since: run.Time}
		standing.Facts = store.Shown[graded.ID]
		standing.WasWritten = isWritten(graded)
		for _, person := range student.People() {
			store.Standings[person] = standing
		}
	}
	return store
}

// reportedResults returns the results in the folder's reports, or nil if those cannot be read.
func (f Folder) reportedResults() []assessment.Assessment {
	text, _ := ReadRegularFile(filepath.Join(string(f), JSONFile))
	all, _, _ := assessment.ReadClass(bytes.NewReader(text))
	return all
}

// writtenFunc returns a test for the results whose score was sent or filled in. A filled roster leaves rows without
// grades, which therefore count unless the student has replaced any work.
func writtenFunc(store decision.Store) func(assessment.Assessment) bool {
	rows := map[string]uploaded.Row{}
	for _, row := range store.Rows {
		rows[row.ID] = row
	}
	hasFilledRoster := store.Outputs != nil && store.Downloads == nil
	return func(graded assessment.Assessment) bool {
		row, found := rows[graded.ID]
		if row.Grade == nil {
			return found && hasFilledRoster && store.Versions[graded.ID] == nil
		}
		return row.Grade.Points != nil && row.Grade.Agrees(graded.Score(), graded.MaxScore)
	}
}

// withStoredRule returns the store as if all its facts had been seen under the given rule. The exception is an
// acceptance of late work, or a deduction from it, that was made without a rule. Release 3.1.0 held those too.
func withStoredRule(store decision.Store, rule *late.Rule) decision.Store {
	for id, facts := range store.Shown {
		if facts.Files != "" {
			facts.Rule = rule
			store.Shown[id] = facts
		}
	}
	store.Log = slices.Clone(store.Log)
	for i, r := range store.Log {
		set := store.Commands[r.Student.ID].Adjustment
		mayExcuse := set.Points == nil && (set.Deduct != nil || set.Late == nil)
		if r.Facts.Rule != nil || !mayExcuse || !store.Shown[r.Student.ID].Late.IsLate() {
			store.Log[i].Facts.Rule = rule
		}
	}
	return store.Clone()
}

package session

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
)

// This file has the rules of early releases that need the cases, the reports or the submitted files. Package folder
// has all others.

// Upgrader returns what package folder needs to open a folder of an early release for this scope.
func (s Scope) Upgrader() folder.Upgrader {
	upgrader := folder.Upgrader{Missing: MissingStudents, Facts: reportedFacts}
	if suite := s.Grading.Suite; suite != nil {
		upgrader.Cases = journal.Cases{
			FirstRelease: suite.FirstReleaseDigest(),
			Suite:        SuiteDigest(s.Grading),
			Weights:      suite.WeightsDigest(),
		}
	}
	return upgrader
}

// ReadState loads an output folder for a caller that changes nothing, and needs no results from the journal.
func ReadState(out string) (folder.State, error) {
	return folder.Folder(out).Load(nil, Scope{}.Upgrader())
}

// ReadDecisions returns the decisions that an output folder has stored, and the students whom it knows.
func ReadDecisions(out string) (decision.Store, students.Directory, error) {
	state, err := ReadState(out)
	missing := LoadState(out).StoredRoster().MissingSubmissions(state.Run.Roster)
	return state.Store, students.NewDirectory(state.Run.Known(state.Store, collect.ToStored(missing))), err
}

func reportedFacts(out folder.Folder, state folder.State) (decision.Store, error) {
	last := Stored(Scope{Out: string(out)}, state.Run, state.Journal, state.Store)
	return last.FactsAfter(state.Run, last.Submissions)
}

// RestoreNames takes the place of [Roster.Join] for an output folder written by an older release. Such a
// folder has no copy of the roster, only the names that the roster gave to each submission. RestoreNames
// copies those names into the given submissions. Like Join, it returns the students and submissions that do
// not pair up, or nil if the last run had no roster.
func (m *StoredState) RestoreNames(submissions []collect.Submission) *students.RosterGaps {
	if m.Previous.Roster == nil {
		return nil
	}
	gaps, byID := *m.Previous.Roster, map[string]*collect.Submission{}
	for i := range submissions {
		byID[submissions[i].ID] = &submissions[i]
	}
	for _, stored := range m.Previous.Submissions {
		if submission := byID[stored.ID]; submission != nil {
			submission.Aliases = append(submission.Aliases, submission.Name)
			submission.Name = stored.Name
			submission.Keys = stored.Keys // Keys are the student's ids in the roster
			submission.Members = stored.Members
		}
	}
	// Unknown lists submissions that are not in the roster, and Missing students without a submission.
	isGone := func(person students.Person) bool { return byID[person.ID] == nil }
	gaps.Unknown = slices.DeleteFunc(slices.Clone(gaps.Unknown), isGone)
	gaps.Missing = slices.DeleteFunc(slices.Clone(gaps.Missing), func(person students.Person) bool {
		if submission := byID[person.ID]; submission != nil {
			submission.Name = cmp.Or(submission.Name, person.Name)
			return true
		}
		// Students who only typed text are dropped, because AddTextSubmissions adds them again.
		return person.Note == students.TextAlone
	})
	return &gaps
}

// withStoredCells returns the store of the output folder out with the cells of its stored roster, which releases up to
// 3.1.0 did not keep apart. They are about the work of the last run.
func withStoredCells(store decision.Store, out string) decision.Store {
	if store.Cells != nil {
		return store
	}
	store.Cells = map[string]decision.Cell{}
	state := LoadState(out)
	roster := state.StoredRoster()
	cells := roster.Listed().OwnLateCells()
	if cells == nil {
		return store
	}
	for row, text := range cells {
		store.Cells[row] = decision.Cell{Text: text}
	}
	last := slices.Clone(state.Previous.Submissions)
	roster.Listed().Join(last)
	for _, student := range last {
		for _, row := range student.RosterIDs {
			files := store.Shown[student.ID].Files
			store.Cells[row] = decision.Cell{Text: cells[row], Files: files, Upload: student.UploadName()}
		}
	}
	return store
}

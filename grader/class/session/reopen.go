package session

import (
	"errors"
	"io/fs"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/report"
	"isrgrade/internal/suggest"
)

// OfRun returns the scope with the students of a stored run.
func (s Scope) OfRun(m manifest.Manifest) Scope {
	s.Submissions = collect.FromStored(m.Submissions)
	s.Gaps = m.Roster
	s.Shard = m.Shard
	s.Total = m.Total
	s.Late = m.Late
	return s
}

// Stored returns the session of the finished run that m describes. It can write reports, but not grade.
// The scope needs only what m does not say.
func Stored(scope Scope, m manifest.Manifest, results *journal.Journal, store decision.Store) *Session {
	s := New(scope.OfRun(m), results, m, store)
	s.Key = m.Key
	for _, submission := range s.Submissions {
		if at, found := results.ByID[submission.ID]; found && !slices.Contains(m.Ungraded, submission.ID) {
			s.Keys[submission.ID] = at.Key
		}
	}
	return s
}

// reopen returns a session for changing the decisions of a locked output folder, and the description of that folder's last
// run. It fails if that run is unfinished.
func reopen(w *folder.Writer, tracks report.Tracks) (*Session, manifest.Manifest, error) {
	out := string(w.Folder)
	state, err := finishedState(w)
	m := state.Run
	if err != nil {
		return nil, m, err
	}
	scope := Scope{Out: out, Tracks: tracks, Feedback: pages.RememberedFeedback(out, m)}
	scope.Roster = LoadState(out).StoredRoster()
	s := Stored(scope, m, w.Journal, state.Store)
	s.Writer = w
	m, err = s.SyncAbsent(m)
	return s, m, err
}

// finishedState loads an output folder. It returns an error if the last run is unfinished, or if one of its results was
// lost through damage to the journal.
func finishedState(w *folder.Writer) (folder.State, error) {
	const remedy = "run the same batch or merge command again, and let it finish"
	if w.Has(folder.Unfinished) {
		return folder.State{}, RequestError(remedy, "the last run in %s is unfinished", w.Folder)
	}
	state, err := w.Load(w.Journal, Scope{}.Upgrader())
	if err != nil {
		return state, err
	}
	isLost := func(student students.Student) bool {
		_, found := w.Journal.ByID[student.ID]
		return !found && state.Run.Shard.Has(student.ID) && !slices.Contains(state.Run.Ungraded, student.ID)
	}
	if len(w.Journal.Invalid) > 0 && slices.ContainsFunc(state.Run.Submissions, isLost) {
		return state, RequestError(remedy, "the journal in %s is damaged", w.Folder)
	}
	return state, nil
}

// Recover rewrites the reports of an output folder if decide.Record was interrupted there.
func Recover(out string, tracks report.Tracks) error {
	if !folder.Folder(out).Has(folder.Deciding) {
		return nil
	}
	_, err := Edit(out, tracks, func(_ *Session, m manifest.Manifest) (manifest.Manifest, error) { return m, nil })
	return err
}

// Edit locks an output folder, and calls change, which may alter the session's decisions and the description of the
// last run. It then stores the changes and rewrites the reports.
func Edit(
	out string, tracks report.Tracks, change func(*Session, manifest.Manifest) (manifest.Manifest, error),
) (done Report, err error) {
	if _, err := folder.Folder(out).Manifest(); errors.Is(err, fs.ErrNotExist) && !folder.Folder(out).Has(folder.Unfinished) {
		return Report{}, RequestError("give the folder that isrgrade batch -o wrote", "%s is not an output folder", out)
	}
	err = folder.Folder(out).Change(func(w *folder.Writer) error {
		s, m, err := reopen(w, tracks)
		if err != nil {
			return err
		}
		if m, err = change(s, m); err != nil {
			return err
		}
		// The change takes effect when WriteDecisions stores it. Set the Deciding mark first, so that [Recover] knows to
		// rewrite the reports if the process is interrupted before they are written.
		if err := w.Set(folder.Deciding); err != nil {
			return err
		}
		if err := w.WriteDecisions(s.Store); err != nil {
			return err
		}
		if done, err = s.publish(m); err != nil {
			return &ReportsError{out, "the change is", "run: " + suggest.Example("decide %s", out), err}
		}
		return nil
	})
	return done, err
}

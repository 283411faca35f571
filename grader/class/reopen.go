package class

import (
	"errors"
	"io/fs"
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/report"
	"isrgrade/internal/suggest"
)

// ofRun returns the plan with the students of a stored run.
func (p Plan) ofRun(m manifest.Manifest) Plan {
	p.Submissions = fromStored(m.Submissions)
	p.Roster = m.Roster
	p.Shard = m.Shard
	p.Total = m.Total
	return p
}

// storedSession returns the session of the finished run that m describes. It can write reports, but not grade.
// The plan needs only what m does not say.
func storedSession(plan Plan, m manifest.Manifest, results *journal.Journal, store decision.Store) *session {
	s := newSession(plan.ofRun(m), results, m, store)
	s.key = m.Key
	for _, submission := range s.submissions {
		if at, found := results.ByID[submission.ID]; found && !slices.Contains(m.Ungraded, submission.ID) {
			s.keys[submission.ID] = at.Key
		}
	}
	return s
}

// reopen returns a session for changing the decisions of a locked output folder, and the description of that folder's last
// run. It fails if that run is unfinished.
func reopen(w *folder.Writer, tracks report.Tracks) (*session, manifest.Manifest, error) {
	out := string(w.Folder)
	state, err := finishedState(w)
	m := state.Run
	if err != nil {
		return nil, m, err
	}
	plan := Plan{Out: out, Tracks: tracks, Feedback: pages.RememberedFeedback(out, m)}
	plan.Students = LoadState(out).storedRoster()
	s := storedSession(plan, m, w.Journal, state.Store)
	s.writer = w
	m, err = s.syncAbsent(m)
	return s, m, err
}

// finishedState loads an output folder. It returns an error if the last run is unfinished, or if one of its results was
// lost through damage to the journal.
func finishedState(w *folder.Writer) (folder.State, error) {
	const remedy = "run the same batch or merge command again, and let it finish"
	if w.Has(folder.Unfinished) {
		return folder.State{}, requestError(remedy, "the last run in %s is unfinished", w.Folder)
	}
	state, err := w.Load(w.Journal, Plan{}.upgrader())
	if err != nil {
		return state, err
	}
	isLost := func(student students.Student) bool {
		_, found := w.Journal.ByID[student.ID]
		return !found && state.Run.Shard.Has(student.ID) && !slices.Contains(state.Run.Ungraded, student.ID)
	}
	if len(w.Journal.Invalid) > 0 && slices.ContainsFunc(state.Run.Submissions, isLost) {
		return state, requestError(remedy, "the journal in %s is damaged", w.Folder)
	}
	return state, nil
}

// Recover rewrites the reports of an output folder if [RecordDecision] was interrupted there.
func Recover(out string, tracks report.Tracks) error {
	if !folder.Folder(out).Has(folder.Deciding) {
		return nil
	}
	_, err := edit(out, tracks, func(_ *session, m manifest.Manifest) (manifest.Manifest, error) { return m, nil })
	return err
}

// edit locks an output folder, and calls change, which may alter the session's decisions and the description of the last run.
// It then stores the changes and rewrites the reports.
func edit(out string, tracks report.Tracks, change func(*session, manifest.Manifest) (manifest.Manifest, error)) (done Report, err error) {
	if _, err := folder.Folder(out).Manifest(); errors.Is(err, fs.ErrNotExist) && !folder.Folder(out).Has(folder.Unfinished) {
		return Report{}, requestError("give the folder that isrgrade batch -o wrote", "%s is not an output folder", out)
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
		if err := w.WriteDecisions(s.store); err != nil {
			return err
		}
		if done, err = s.publish(m); err != nil {
			return &ReportsError{out, "the change is", "run: " + suggest.Example("decide %s", out), err}
		}
		return nil
	})
	return done, err
}

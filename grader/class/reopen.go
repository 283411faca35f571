package class

import (
	"errors"
	"io/fs"
	"path/filepath"
	"slices"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/internal/admin/pages"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/report"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// ofRun returns the plan with the students and the overrides of a stored run.
func (p Plan) ofRun(m manifest.Run) Plan {
	p.Entries, p.Roster, p.Shard, p.Overrides = fromStored(m.Entries), m.Roster, m.Shard, m.Overrides
	return p
}

// storedSession returns the session of the finished run that m describes. It can write reports, but not grade.
// The plan needs only what m does not say.
func storedSession(plan Plan, m manifest.Run, results *journal.Journal, facts decision.Store) *session {
	s := newSession(plan.ofRun(m), results, m, facts)
	s.key, s.firstReleaseSuite = m.Key, m.FirstSuite
	for _, entry := range s.entries {
		if at, found := results.ByID[entry.ID]; found && !slices.Contains(m.Ungraded, entry.ID) {
			s.keys[entry.ID] = at.Key
		}
	}
	return s
}

// reopen returns a session for changing the decisions of a locked output folder, and the description of that folder's last
// run. It fails if that run is unfinished.
func reopen(w *folder.Writer, tracks report.Tracks) (*session, manifest.Run, error) {
	out := string(w.Folder)
	m, err := finishedRun(out, w.Journal)
	if err != nil {
		return nil, m, err
	}
	facts, err := readFacts(w.Folder, m, w.Journal)
	if err != nil {
		return nil, m, err
	}
	plan := Plan{Out: out, Tracks: tracks, Feedback: pages.RememberedFeedback(out, m), Students: Recall(out).storedRoster()}
	s := storedSession(plan, m, w.Journal, facts)
	s.writer = w
	m, err = s.syncAbsentEntries(m)
	return s, m, err
}

// finishedRun returns the description of the last run in the output folder out. It returns an error if that run is unfinished,
// or if one of its results was lost through damage to the journal.
func finishedRun(out string, results *journal.Journal) (manifest.Run, error) {
	const remedy = "run the same batch or merge command again, and let it finish"
	if folder.Folder(out).Has(folder.Unfinished) {
		return manifest.Run{}, requestError(remedy, "the last run in %s is unfinished", out)
	}
	m, err := folder.Folder(out).Manifest()
	if err != nil {
		return m, err
	}
	// A manifest without Values is from an early release, which may not have recorded the submissions that --only left
	// ungraded. Find them by comparing the manifest with the results file.
	if m.Values == nil {
		book, _ := readReports(filepath.Join(out, JSONFile), m)
		for _, result := range book.Ungraded {
			if m.Shard.Has(result.ID) {
				m.Ungraded = textfmt.AppendNew(m.Ungraded, result.ID)
			}
		}
	}
	isLost := func(entry students.Student) bool {
		_, found := results.ByID[entry.ID]
		return !found && m.Shard.Has(entry.ID) && !slices.Contains(m.Ungraded, entry.ID)
	}
	if len(results.Invalid) > 0 && slices.ContainsFunc(m.Entries, isLost) {
		return m, requestError(remedy, "the journal in %s is damaged", out)
	}
	return m, nil
}

// Recover rewrites the reports of an output folder if [Decide] was interrupted there.
func Recover(out string, tracks report.Tracks) error {
	if !folder.Folder(out).Has(folder.Deciding) {
		return nil
	}
	_, err := edit(out, tracks, func(_ *session, m manifest.Run) (manifest.Run, error) { return m, nil })
	return err
}

// edit locks an output folder, and calls change, which may alter the session's decisions and the description of the last run.
// It then stores the changes and rewrites the reports. If tracks is nil, it stores only the decisions, and the next command
// rewrites the reports.
func edit(out string, tracks report.Tracks, change func(*session, manifest.Run) (manifest.Run, error)) (done Report, err error) {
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
		if tracks == nil {
			return w.WriteDecisions(s.facts)
		}
		// The change takes effect when WriteDecisions stores it. Set the Deciding mark first, so that [Recover] knows to
		// rewrite the reports if the process is interrupted before they are written.
		if err := w.Set(folder.Deciding); err != nil {
			return err
		}
		if err := w.WriteDecisions(s.facts); err != nil {
			return err
		}
		if done, err = s.publish(m); err != nil {
			return &ReportsError{out, "the change is", "run: " + suggest.Example("decide %s", out), err}
		}
		return nil
	})
	return done, err
}

// readFacts reads an output folder's decisions, and the facts (files, score, warnings) that its reports last showed of each
// student. m describes the folder's last run. Releases up to 1.3.0 stored no facts, so for their folders readFacts computes
// the facts from the results.
func readFacts(out folder.Folder, m manifest.Run, results *journal.Journal) (decision.Store, error) {
	store, err := out.Decisions()
	if err != nil || store.Shown != nil {
		return store, err
	}
	last := storedSession(Plan{Out: string(out)}, m, results, decision.Store{}.Clone())
	first, err := last.factsAfter(m, last.entries)
	return folder.UpgradeFacts(store, m, first), err
}

package class

import (
	"errors"
	"io/fs"
	"slices"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/internal/admin/manifest"
	"isrgrade/grader/internal/admin/pages"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/report"
)

// storedSession returns the session of the finished run that m describes. It can write reports, but not grade.
func storedSession(out folder.Folder, m manifest.Run, results *journal.Journal) *session {
	s := newSession(Plan{Out: string(out), Entries: fromStored(m.Entries), Roster: m.Roster, Shard: m.Shard, Overrides: m.Overrides}, results)
	s.key, s.firstReleaseSuite = m.Key, m.FirstSuite
	for _, entry := range s.entries {
		if at, found := results.ByID[entry.ID]; found && !slices.Contains(m.Ungraded, entry.ID) {
			s.keys[entry.ID] = at.Key
		}
	}
	return s
}

// reopen locks an output folder, and returns its last run.
func reopen(out string, tracks report.Tracks) (_ *session, m manifest.Run, err error) {
	if _, err := folder.Folder(out).Manifest(); errors.Is(err, fs.ErrNotExist) && !folder.Unfinished.IsSet(folder.Folder(out)) {
		return nil, m, notAnOutputFolder(out)
	}
	results, err := folder.Folder(out).Lock()
	if err != nil {
		return nil, m, err
	}
	defer func() {
		if err != nil {
			_ = results.Close() // nothing was added
		}
	}()
	if m, err = finishedRun(out, results); err != nil {
		return nil, m, err
	}
	s := storedSession(folder.Folder(out), m, results)
	s.plan.Tracks, s.plan.Feedback, s.previous = tracks, pages.StoredFeedback(out), m
	s.plan.Students = Recall(out).storedRoster()
	if s.facts, err = readFacts(s.folder, m, results); err != nil {
		return nil, m, err
	}
	m, err = s.withDecidedRows(m)
	return s, m, err
}

func notAnOutputFolder(out string) error {
	return requestError("give the folder that isrgrade batch -o wrote", "%s is not an output folder", out)
}

// finishedRun returns the description of a folder's last run, if all its results are there.
func finishedRun(out string, results *journal.Journal) (manifest.Run, error) {
	const remedy = "run the same batch or merge command again, and let it finish"
	if folder.Unfinished.IsSet(folder.Folder(out)) {
		return manifest.Run{}, requestError(remedy, "the last run in %s is unfinished", out)
	}
	m, err := folder.Folder(out).Manifest()
	if err != nil {
		return m, err
	}
	if m.Values == nil { // an early release may not have stored what --only left out
		book, _ := ReadGradebook(out)
		for _, result := range book.Ungraded {
			if m.Shard.Has(result.ID) {
				m.Ungraded = appendNew(m.Ungraded, result.ID)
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
	if !folder.Deciding.IsSet(folder.Folder(out)) {
		return nil
	}
	_, err := edit(out, tracks, func(_ *session, m manifest.Run) (manifest.Run, error) { return m, nil })
	return err
}

// edit locks an output folder, lets change alter the decisions and facts of its last run, stores them, and rewrites the
// reports. If tracks is nil, it leaves the reports to the next command.
func edit(out string, tracks report.Tracks, change func(*session, manifest.Run) (manifest.Run, error)) (Report, error) {
	s, m, err := reopen(out, tracks)
	if err != nil {
		return Report{}, err
	}
	defer s.close()
	if m, err = change(s, m); err != nil {
		return Report{}, err
	}
	if tracks == nil {
		return Report{}, s.folder.WriteDecisions(s.facts)
	}
	// Writing the log commits the change. From the mark on, [Recover] can do the rest.
	if err := folder.Deciding.Set(s.folder); err != nil {
		return Report{}, err
	}
	if err := s.folder.WriteDecisions(s.facts); err != nil {
		return Report{}, err
	}
	return s.publish(m)
}

// readFacts reads the decisions and facts of the output folder whose last run m describes. Releases up to 1.3.0 stored no
// facts, so those are computed from the results.
func readFacts(out folder.Folder, m manifest.Run, results *journal.Journal) (decision.Store, error) {
	store, err := out.Decisions()
	if err != nil || store.Shown != nil {
		return store, err
	}
	last := storedSession(out, m, results)
	last.facts = decision.Store{}.Clone()
	first, err := last.factsAfter(m, last.entries)
	return folder.UpgradeFacts(store, m, first), err
}

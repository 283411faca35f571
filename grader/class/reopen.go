package class

import (
	"errors"
	"io/fs"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/journal"
	"isrgrade/grader/report"
)

// storedSession returns the session of the finished run that m describes. It can write reports, but not grade.
func storedSession(m manifest, results *journal.Journal) (*session, error) {
	s := &session{
		plan:    Plan{Site: m.Site, Entries: fromStored(m.Entries), Roster: m.Roster, Shard: m.Shard, Overrides: m.Overrides},
		journal: results, key: m.Key, firstReleaseSuite: m.FirstSuite, keys: map[string]journal.Key{},
	}
	s.selectShard()
	for _, entry := range s.entries {
		at, found := results.ByID[entry.ID]
		if !found || slices.Contains(m.Ungraded, entry.ID) {
			continue
		}
		var err error
		if s.keys[entry.ID], _, err = results.Read(at); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// reopen locks an output folder, and returns its last run.
func reopen(out string, tracks report.Tracks) (_ *session, m manifest, err error) {
	if _, err := readManifest(out); errors.Is(err, fs.ErrNotExist) && !isUnfinished(out) {
		return nil, m, notAnOutputFolder(out)
	}
	results, err := openOutput(out)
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
	s, err := storedSession(m, results)
	if err != nil {
		return nil, m, err
	}
	s.plan.Out, s.plan.Tracks, s.plan.Feedback, s.previous = out, tracks, storedFeedback(out), m
	s.plan.Students = Recall(out).storedRoster()
	if s.facts, err = readFacts(out, m, results); err != nil {
		return nil, m, err
	}
	m, err = s.withDecidedRows(m)
	return s, m, err
}

func notAnOutputFolder(out string) error {
	return requestError("give the folder that isrgrade batch -o wrote", "%s is not an output folder", out)
}

// finishedRun returns the description of a folder's last run, if all its results are there.
func finishedRun(out string, results *journal.Journal) (manifest, error) {
	const remedy = "run the same batch or merge command again, and let it finish"
	if isUnfinished(out) {
		return manifest{}, requestError(remedy, "the last run in %s is unfinished", out)
	}
	m, err := readManifest(out)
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
	isLost := func(entry storedEntry) bool {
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
	if !isDeciding(out) {
		return nil
	}
	s, m, err := reopen(out, tracks)
	if err != nil {
		return err
	}
	defer s.close()
	return s.publish(m)
}

// publish stores the description of a reopened run, and brings its reports up to date.
func (s *session) publish(m manifest) error {
	if err := m.write(s.plan.Out); err != nil {
		return err
	}
	_, err := s.updateReports(m)
	return err
}

// anyResult returns one of the current results.
func (s *session) anyResult() (grader.Result, error) {
	for result, err := range s.results() {
		return result, err
	}
	return grader.Result{}, requestError("run batch first", "%s has no result", s.plan.Out)
}

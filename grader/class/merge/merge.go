package merge

import (
	"cmp"
	"errors"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/combine"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// Run adds the results and decisions of other output folders to the folder out, which need not exist. These are either
// all shards of a class, or copies of a whole output folder. Shards give the same reports as a single run on the whole
// class would.
//
// Each student keeps the result of the newest submission, and no student is removed. The settings and the roster are
// those of the folder that was graded last. If show is not "", it replaces that folder's setting for how much the
// reports reveal of hidden cases; a level that reveals their input holds only until the reports are written again. The
// error is a *refusal.Error if a shard is missing, repeated or unfinished, or if the shards were graded with different
// settings. It may also be a *session.OtherAssignmentError.
func Run(folders []string, out string, show result.Show, tracks report.Tracks) (done session.Report, err error) {
	var sources []*combine.Source
	for _, path := range folders {
		source, err := combine.Open(path, out, session.Scope{}.Upgrader())
		if err != nil {
			return session.Report{}, err
		}
		defer source.Journal.Close() // it is only read, so a failure loses no data
		sources = append(sources, source)
	}
	classes, err := combine.Group(sources)
	if err != nil {
		return session.Report{}, err
	}
	if err := checkMergePlace(out, classes[0][0].Submissions()); err != nil {
		return session.Report{}, err
	}
	err = folder.Folder(out).Change(func(w *folder.Writer) error {
		u, merged, err := mergeInto(w, classes, tracks)
		if err != nil {
			return err
		}
		if show != "" {
			merged.Run.PersistentShow = merged.Run.Show
			merged.Run.Show, merged.Run.PageShow = show, nil
		}
		lastTime := u.Session.Previous.Time
		done, err = commitMerge(u, merged)
		done.SameShards = len(classes[0]) > 1 && !lastTime.IsZero() && classes[0].Time().Equal(lastTime)
		return err
	})
	return done, err
}

// mergeInto opens the output folder of w, and plans how to merge the given classes into it. It writes nothing;
// [commitMerge] does that.
func mergeInto(
	w *folder.Writer, classes []combine.FolderSet, tracks report.Tracks,
) (*session.Update, *combine.Merger, error) {
	first := classes[0][0]
	track, err := first.Journal.Track()
	if err != nil {
		return nil, nil, err
	}
	u, err := session.StartUpdate(w, session.Scope{
		Out: string(w.Folder), Folder: first.Run.Folder,
		Submissions: collect.FromStored(first.Submissions()), Track: track, Tracks: tracks,
	}, nil)
	if err != nil {
		return nil, nil, err
	}
	own := &combine.Source{Path: string(w.Folder), Run: u.Session.Previous, Journal: w.Journal, Store: u.Session.Store}
	merged := combine.Into(combine.Target{
		Source: own, Missing: session.MissingStudents, Interrupted: u.LastRunInterrupted, Stamp: u.Session.Stamp,
	})
	for _, class := range classes {
		if err := merged.Add(class); err != nil {
			return nil, nil, err
		}
		if err := checkAssignment(u.Session, class); err != nil {
			return nil, nil, err
		}
	}
	u.Session = afterMerge(u.Session, merged)
	return u, merged, nil
}

// checkAssignment refuses the results of a class that batch would take for another assignment.
func checkAssignment(s *session.Session, class combine.FolderSet) error {
	files := map[string]string{}
	for _, source := range class {
		for _, student := range source.Run.Submissions {
			if source.Run.Shard.Has(student.ID) && !student.IsAbsent() {
				files[student.ID] = source.Journal.ByID[student.ID].Key.Content
			}
		}
	}
	theirs := class[0].Run
	if !theirs.IsFromMoodle { // The address is then only that of an earlier run.
		theirs.Moodle = ""
	}
	stated := manifest.Stated{LastValues: s.Previous.Values, Values: theirs.Values}
	return s.CheckAssignment(files, theirs.Moodle, stated.ChangesSeed())
}

// afterMerge returns a session for the same output folder, with the merged students, settings and decisions.
func afterMerge(s *session.Session, merged *combine.Merger) *session.Session {
	m := merged.Run
	scope := s.Scope.OfRun(m)
	scope.Roster = session.LoadState(merged.Settings.Path).StoredRoster()
	scope.SettingsKept = merged.Settings.Path == scope.Out
	scope.Feedback = cmp.Or(pages.Platform(m.Feedback), pages.RememberedFeedback(scope.Out, s.Previous))
	next := session.New(scope, s.Journal, s.Previous, merged.Store)
	next.Writer = s.Writer
	next.Stamp = s.Stamp
	next.Arrived = merged.Arrived
	next.Key = m.Key
	next.IsMerge = true
	return next
}

// commitMerge copies the chosen results and the stored files into the output folder, and writes the reports.
func commitMerge(u *session.Update, merged *combine.Merger) (done session.Report, err error) {
	s := u.Session
	m := merged.Run
	m.Feedback = string(s.Scope.Feedback)
	if err := u.Observe(); err != nil {
		return session.Report{}, err
	}
	if err := s.Writer.DropCheckpoint(); err != nil {
		return session.Report{}, err
	}
	if err := errors.Join(s.Writer.Set(folder.Deciding), s.Writer.Set(folder.Unfinished)); err != nil {
		return session.Report{}, err
	}
	// Find the settings that changed by accident by comparing with this folder's last run. The shards may have been
	// graded into new folders, which know nothing of earlier settings.
	if s.Previous.Values != nil {
		m.Dropped = manifest.DroppedSettings(s.Previous, manifest.Stated{Values: m.Values, Named: m.Named})
	}
	for _, submission := range s.Submissions {
		if err := takeResult(u, submission, merged.HolderOf(submission.ID)); err != nil {
			return session.Report{}, err
		}
	}
	if !s.Scope.SettingsKept { // the other folders were graded last
		s.Store.Rows = s.Store.Rows.Confirmed()
		if err := s.Writer.CopyInputs(folder.Folder(merged.Settings.Path)); err != nil {
			return session.Report{}, err
		}
	}
	m.Ungraded = nil // u.conclude recomputes this list
	if m, err = s.SyncAbsent(m); err != nil {
		return session.Report{}, err
	}
	if err := s.Writer.WriteDecisions(s.Store); err != nil {
		return session.Report{}, err
	}
	if m, err = u.Complete(m); err != nil {
		return session.Report{}, err
	}
	done, err = u.Write(m)
	done.KeptByMerge, done.TakenByMerge = merged.Kept, merged.Taken
	for _, submission := range s.Submissions {
		if s.Journal.ByID[submission.ID].IsJudgeError {
			done.FailedIn = lists.AppendNew(done.FailedIn, merged.HolderOf(submission.ID).Path)
		}
	}
	return done, err
}

// takeResult copies the result and the source code of a submission from the folder that holds them.
func takeResult(u *session.Update, submission collect.Submission, from *combine.Source) error {
	s := u.Session
	at, found := from.Journal.ByID[submission.ID]
	if !found || slices.Contains(from.Run.Ungraded, submission.ID) {
		return nil
	}
	// A result is not current if it was graded with other settings than the merged ones. It is still copied, but the
	// submission counts as ungraded until a batch grades it again.
	if at.Key.CountsIn(s.Key) {
		s.Keys[submission.ID] = at.Key
	}
	// The reports warn when a score has changed with the settings, and need the earlier score for that. Either folder
	// may be new and lack that score, so look in the output folder first, and then in the source folder.
	if err := errors.Join(
		u.UpdateFilesDigest(submission, at.Key.Content, at.Key.Content),
		u.RecordEarlierScore(submission, at.Key),
	); err != nil || from.Path == s.Scope.Out {
		return err
	}
	if earlier, found := from.Run.EarlierScores[submission.ID]; found {
		u.EarlierScores[submission.ID] = earlier
	}
	if err := s.Folder.Sources().CopyFrom(folder.Folder(from.Path).Sources(), at.Key.Content); err != nil {
		return err
	}
	key, result, err := from.Journal.Read(at)
	if err != nil {
		return err
	}
	if before, found := s.Journal.ByID[submission.ID]; found && before.KeyDigest == at.KeyDigest {
		// Equal keys can have different scores after --regrade, for example if a busy node had caused timeouts.
		_, old, err := s.Journal.Read(before)
		if err != nil || at.IsJudgeError ||
			before.Key == at.Key && old.Score() == result.Score() && old.Verdict == result.Verdict {
			return err
		}
	}
	return u.Record(submission, key, result.Result)
}

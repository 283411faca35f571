package session

import (
	"bytes"
	"errors"
	"reflect"
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
)

// An Update adds results to a session's journal, during batch.Run or merge.Run. It keeps track of how they differ from
// the results that they replace, for the reports.
type Update struct {
	Session            *Session
	LastRunInterrupted bool
	EarlierScores      map[string]manifest.EarlierScore // the score before the settings changed, by id
	// Gone lists the submissions that were graded earlier and have left the class's folder.
	Gone             []students.Student
	olderRoster      string   // see [Report.OlderRoster]
	hasSameWorksheet bool     // whether the roster is the worksheet of the last run
	changes          []Change // submissions that were graded again
	// lateness has the result of [Update.MatchLateness] by id, which earlier copies of a submission lack.
	lateness map[string]late.Lateness
}

// Observe moves the stored "isrgrade decide" commands and grade sheet rows to the ids that their students have in this
// run. An id changes when, for example, a student from the roster first hands something in. It then reads the roster.
func (u *Update) Observe() error {
	s := u.Session
	s.Store.Follow(s.Previous.Submissions, s.Scope.CurrentStudents(), s.Stamp)
	s.forgetWorksheets()
	return u.observeRoster()
}

// observeRoster adds to the facts what the roster shows, if it is Moodle's worksheet. It must come before grading,
// because the worksheet was downloaded before the submissions.
func (u *Update) observeRoster() error {
	s, roster := u.Session, u.Session.Scope.Roster
	if !roster.IsWorksheet() {
		return nil
	}
	submissions := collect.ToStored(s.Class)
	absentID := AbsentIDFunc(submissions, collect.ToStored(roster.MissingSubmissions(s.Scope.Gaps)))
	class := gradeplan.ClassWork{Ungraded: submissions, AbsentID: absentID}
	seen, err := sheetroute.Observe(roster.Stored().File, roster.Stored().Content, class, s.Store.Rows)
	// An older worksheet still names the students, so the run goes on without its dates.
	if older, ok := errors.AsType[*inputfile.Error](err); ok {
		u.olderRoster = older.Error()
		return nil
	}
	last := LoadState(s.Scope.Out).StoredRoster().Stored()
	u.hasSameWorksheet = last != nil && bytes.Equal(last.Content, roster.Stored().Content)
	if err != nil || u.hasSameWorksheet && s.Store.Rows != nil {
		return err
	}
	s.Store.Observe(decision.Sheet{Rows: seen, IsRoster: true}, nil)
	return nil
}

// Record adds a result to the journal. If it replaces an earlier one, record notes the change.
func (u *Update) Record(submission collect.Submission, key journal.Key, r result.Result) error {
	s := u.Session
	if matched, found := u.lateness[submission.ID]; found {
		submission.Late = matched
	}
	next := submission.Assess(r)
	if before, found := s.Journal.ByID[submission.ID]; found {
		oldKey, old, err := s.Journal.Read(before)
		if err != nil {
			return err
		}
		// If the old or the new result is only the placeholder for a student without a submission, nothing was graded
		// again, so there is no change to report.
		if old.Program == "" || submission.IsPlaceholder() {
			return s.Journal.Add(submission.ID, key, next)
		}
		changed := key.Diff(oldKey)
		change := u.changeOf(submission, old.Result, r)
		change.Why = append(reasonsOfChange(changed, old.Result, r), change.Why...)
		change.OnlyWeights = slices.Equal(changed, []journal.Part{journal.Weights})
		u.changes = append(u.changes, change)
	}
	return s.Journal.Add(submission.ID, key, next)
}

// changeOf compares a submission's score in the last run, which had the result old, with that in this run.
func (u *Update) changeOf(submission collect.Submission, old, next result.Result) Change {
	was, now := u.withDecisions(submission, old, next)
	change := Change{
		ID: submission.ID, Name: submission.Name, Before: was.Result.Score, After: now.Result.Score,
		FinalBefore: was.Score(), FinalAfter: now.Score(), HadNoScore: !was.HasScore(), HasNoScore: !now.HasScore(),
		OldVerdict: old.Verdict, NewVerdict: next.Verdict,
	}
	if was.LateDeduction() != now.LateDeduction() {
		change.Why = u.lateReasons(submission)
	}
	return change
}

// reasonsOfChange names the parts of a key that have changed. One digest covers the weights and the output penalty, so
// the two results must tell which of them it was.
func reasonsOfChange(changed []journal.Part, old, next result.Result) []string {
	if reflect.DeepEqual(old.OutputPenalty, next.OutputPenalty) {
		return journal.PartNames(changed)
	}
	samePoints := func(a, b result.StageResult) bool { return a.MaxScore == b.MaxScore }
	if slices.EqualFunc(old.Stages, next.Stages, samePoints) {
		changed = slices.DeleteFunc(slices.Clone(changed), func(part journal.Part) bool {
			return part == journal.Weights
		})
	}
	return append(journal.PartNames(changed), result.OutputPenaltyKey)
}

// UpdateFilesDigest handles a submission whose files are unchanged but have a new digest, which happens because the
// digest also depends on the release and on the instructor's choice of program. It stores the new digest with the
// student's decisions, so that the submission does not look as if it had been handed in again. content is the digest of
// the files as this release computes it, and digest is the one in the key of the current result.
func (u *Update) UpdateFilesDigest(submission collect.Submission, content, digest string) error {
	s := u.Session
	old := s.Store.Shown[submission.ID].Files
	if old == "" || old == digest {
		return nil
	}
	last, err := u.LastResult(submission, content)
	if err != nil {
		return err
	}
	if (last == nil || !last.SameContent || last.key.Content != old) && !u.differsOnlyInChoice(submission, old) {
		return nil
	}
	s.Store.UpdateDigest(submission.Student, digest, s.Stamp)
	return nil
}

// hasOtherChoice reports whether the last run had a submission with another choice of program.
func (u *Update) hasOtherChoice(submission collect.Submission) bool {
	last := u.Session.Previous.Submissions
	at := students.Index(last, submission.ID)
	return at >= 0 && last[at].Choice != submission.Choice
}

// differsOnlyInChoice reports whether the instructor's choice of program is all that has changed in a submission since
// the last run, when it had the given digest.
func (u *Update) differsOnlyInChoice(submission collect.Submission, digest string) bool {
	s := u.Session
	// A merge cannot read the submitted files.
	if s.IsMerge || !u.hasOtherChoice(submission) {
		return false
	}
	submission.Choice = s.Previous.Submissions[students.Index(s.Previous.Submissions, submission.ID)].Choice
	before, err := submission.Digest()
	return err == nil && before == digest
}

// Complete fills in m, the description of the run, with what is known only after grading: which scores changed
// with the settings, and which submissions have no result.
func (u *Update) Complete(m manifest.Manifest) (_ manifest.Manifest, err error) {
	s := u.Session
	u.acceptOwnChanges(m)
	if err := u.noteLateChanges(); err != nil {
		return m, err
	}
	m.Rescored, err = u.rescoredStudents()
	m.EarlierScores, m.Ungraded = u.EarlierScores, slices.DeleteFunc(collect.IDs(s.Submissions), s.HasResult)
	return m, err
}

// Write stores m, and writes the reports.
func (u *Update) Write(m manifest.Manifest) (Report, error) {
	s := u.Session
	done, err := s.publish(m)
	if err != nil {
		return Report{}, &ReportsError{s.Scope.Out, "the results are", "run the same command again", err}
	}
	done.OlderRoster = u.olderRoster
	if roster := s.Scope.Roster; roster.IsWorksheet() && u.olderRoster == "" {
		wasFilled := slices.Contains(s.Store.Downloads, SheetDigest(roster.Stored().Content))
		done.CanFillRoster = !wasFilled && osfile.Age(roster.Stored().File) <= sheetroute.MaxAge
	}
	order := downloadname.IDOrder()
	done.Changes = slices.SortedFunc(slices.Values(u.changes), func(a, b Change) int { return order(a.ID, b.ID) })
	return done, nil
}

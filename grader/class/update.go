package class

import (
	"bytes"
	"errors"
	"reflect"
	"slices"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
)

// An update adds results to a session's journal, during [Run] or [Merge]. It keeps track of how they differ from the results
// that they replace, for the reports.
type update struct {
	session            *session
	lastRunInterrupted bool
	earlierScores      map[string]manifest.EarlierScore // the score before the settings changed, by id
	gone               []students.Student               // submissions that were graded earlier and have left the class's folder
	olderRoster        string                           // see [Report.OlderRoster]
	changes            []Change                         // submissions that were graded again
}

// observe moves the stored "isrgrade decide" commands and grade sheet rows to the ids that their students have in this
// run. An id changes when, for example, a student from the roster first hands something in. It then reads the roster.
func (u *update) observe() error {
	s := u.session
	s.store.Follow(s.previous.Submissions, s.plan.currentStudents(), s.stamp)
	s.forgetWorksheets()
	return u.observeRoster()
}

// observeRoster adds to the facts what the roster shows, if it is Moodle's worksheet. It must come before grading, because
// the worksheet was downloaded before the submissions.
func (u *update) observeRoster() error {
	s, roster := u.session, u.session.plan.Students
	if !roster.IsWorksheet() {
		return nil
	}
	submissions := toStored(s.class)
	absentID := absentIDFunc(submissions, toStored(roster.missingSubmissions(s.plan.Roster)))
	class := gradeplan.ClassWork{Ungraded: submissions, AbsentID: absentID}
	seen, err := sheetroute.Observe(roster.source.File, roster.source.Content, class, s.store.Rows)
	// An older worksheet still names the students, so the run goes on without its dates.
	if older, ok := errors.AsType[*inputfile.Error](err); ok {
		u.olderRoster = older.Error()
		return nil
	}
	last := LoadState(s.plan.Out).storedRoster().stored()
	if err != nil || last != nil && bytes.Equal(last.Content, roster.source.Content) && s.store.Rows != nil {
		return err
	}
	s.store.Observe(decision.Sheet{Rows: seen, IsRoster: true}, nil)
	return nil
}

// record adds a result to the journal. If it replaces an earlier one, record notes the change.
func (u *update) record(submission Submission, key journal.Key, r result.Result) error {
	s := u.session
	next := submission.assess(r)
	if before, found := s.journal.ByID[submission.ID]; found {
		oldKey, old, err := s.journal.Read(before)
		if err != nil {
			return err
		}
		// If the old or the new result is only the placeholder for a student without a submission, nothing was graded again,
		// so there is no change to report.
		if old.Program == "" || submission.isAbsent() {
			return s.journal.Add(submission.ID, key, next)
		}
		changed := key.Diff(oldKey)
		finalBefore, finalAfter := u.withDecisions(submission, old.Result, r)
		u.changes = append(u.changes, Change{
			ID: submission.ID, Name: submission.Name,
			Before: old.Result.In(s.plan.Total).Score, After: r.In(s.plan.Total).Score,
			FinalBefore: finalBefore.Score(), FinalAfter: finalAfter.Score(),
			HadNoScore: !finalBefore.HasScore(), HasNoScore: !finalAfter.HasScore(),
			OldVerdict: old.Verdict, NewVerdict: r.Verdict, Why: reasonsOfChange(changed, old.Result, r),
			OnlyWeights: slices.Equal(changed, []journal.Part{journal.Weights}),
		})
	}
	return s.journal.Add(submission.ID, key, next)
}

// reasonsOfChange names the parts of a key that have changed. One digest covers the weights and the output penalty, so
// the two results must tell which of them it was.
func reasonsOfChange(changed []journal.Part, old, next result.Result) []string {
	if reflect.DeepEqual(old.OutputPenalty, next.OutputPenalty) {
		return journal.PartNames(changed)
	}
	if slices.EqualFunc(old.Stages, next.Stages, func(a, b result.StageResult) bool { return a.MaxScore == b.MaxScore }) {
		changed = slices.DeleteFunc(slices.Clone(changed), func(part journal.Part) bool { return part == journal.Weights })
	}
	return append(journal.PartNames(changed), result.OutputPenaltyKey)
}

// updateFilesDigest handles a submission whose files are unchanged but have a new digest, which happens because the digest also
// depends on the release and on the instructor's choice of program. It stores the new digest with the student's decisions, so
// that the submission does not look as if it had been handed in again. content is the digest of the files as this release
// computes it, and digest is the one in the key of the current result.
func (u *update) updateFilesDigest(submission Submission, content, digest string) error {
	s := u.session
	old := s.store.Shown[submission.ID].Files
	if old == "" || old == digest {
		return nil
	}
	last, err := u.lastResult(submission, content)
	if err != nil {
		return err
	}
	if (last == nil || !last.sameContent || last.key.Content != old) && !u.differsOnlyInChoice(submission, old) {
		return nil
	}
	s.store.UpdateDigest(submission.ID, digest, s.stamp)
	return nil
}

// hasOtherChoice reports whether the last run had a submission with another choice of program.
func (u *update) hasOtherChoice(submission Submission) bool {
	last := u.session.previous.Submissions
	at := students.Index(last, submission.ID)
	return at >= 0 && last[at].Choice != submission.Choice
}

// differsOnlyInChoice reports whether the instructor's choice of program is all that has changed in a submission since the
// last run, when it had the given digest.
func (u *update) differsOnlyInChoice(submission Submission, digest string) bool {
	s := u.session
	// A merge cannot read the submitted files.
	if s.isMerge || !u.hasOtherChoice(submission) {
		return false
	}
	submission.Choice = s.previous.Submissions[students.Index(s.previous.Submissions, submission.ID)].Choice
	before, err := submission.digest()
	return err == nil && before == digest
}

// complete fills in m, the description of the run, with what is known only after grading: which scores changed
// with the settings, and which submissions have no result.
func (u *update) complete(m manifest.Manifest) (_ manifest.Manifest, err error) {
	s := u.session
	u.acceptOwnChanges(m)
	m.Rescored, err = u.rescoredStudents()
	m.EarlierScores, m.Ungraded = u.earlierScores, slices.DeleteFunc(ids(s.submissions), s.hasResult)
	return m, err
}

// write stores m, and writes the reports.
func (u *update) write(m manifest.Manifest) (Report, error) {
	s := u.session
	done, err := s.publish(m)
	if err != nil {
		return Report{}, &ReportsError{s.plan.Out, "the results are", "run the same command again", err}
	}
	done.OlderRoster = u.olderRoster
	if roster := s.plan.Students; roster.IsWorksheet() && u.olderRoster == "" {
		wasFilled := slices.Contains(s.store.Downloads, sheetDigest(roster.source.Content))
		done.CanFillRoster = !wasFilled && osfile.Age(roster.source.File) <= sheetroute.MaxAge
	}
	order := downloadname.IDOrder()
	done.Changes = slices.SortedFunc(slices.Values(u.changes), func(a, b Change) int { return order(a.ID, b.ID) })
	return done, nil
}

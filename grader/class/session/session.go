package session

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/user"
	"slices"
	"time"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/submission"
	"isrgrade/internal/textfmt"
)

// A Session holds a locked output folder and the class's students during one call of batch.Run, merge.Run or
// decide.Record. Each of these functions changes the results or the decisions in the session, and then has it write
// the reports.
//
// Each result is stored with a key, the digests of the submission and of the settings that it was graded with. The
// result is up to date while that key equals the submission's key in the field Keys.
type Session struct {
	Scope    Scope // it never changes
	Folder   folder.Folder
	Writer   *folder.Writer    // nil if the session only reads
	Journal  *journal.Journal  // the stored results
	Previous manifest.Manifest // describes the last run in the output folder
	Store    decision.Store    // the instructor's decisions, and what the last reports showed of each student
	Stamp    decision.Stamp    // the time and user for the records that the session adds to the decision log

	Class       []collect.Submission   // the submissions of all shards; see [Session.SetClass]
	Submissions []collect.Submission   // the submissions of the scope's shard
	Key         journal.Key            // identifies this run's settings; Content, the digest of a submission, is empty
	Keys        map[string]journal.Key // the key that each submission's result must have to be current, by id
	IsMerge     bool
	Arrived     decision.Arrivals // when each student's files were downloaded, where that is known

	rescored map[string]string // see [decision.Snapshot.Rescored]
}

// New returns a session for a scope, with what its output folder has stored.
func New(scope Scope, results *journal.Journal, previous manifest.Manifest, store decision.Store) *Session {
	s := &Session{
		Scope: scope, Folder: folder.Folder(scope.Out), Journal: results, Previous: previous, Store: store,
		Keys: map[string]journal.Key{}, Arrived: decision.Arrivals{},
	}
	s.Stamp = decision.Stamp{Time: time.Now().UTC(), User: cmp.Or(os.Getenv("USER"), os.Getenv("USERNAME"))}
	if current, err := user.Current(); err == nil {
		s.Stamp.User = current.Username
	}
	s.SetClass(scope.Submissions)
	return s
}

// SetClass sets the submissions. They differ from the scope's by the instructor's commands, which can choose a program,
// or give points to a student without a submission.
func (s *Session) SetClass(class []collect.Submission) {
	s.Class = class
	s.Submissions = slices.DeleteFunc(slices.Clone(class), func(e collect.Submission) bool {
		return !s.Scope.Shard.Has(e.ID)
	})
}

// HasResult reports whether a submission of this run has an up-to-date result in the journal (the file of
// stored results), even a judge error.
func (s *Session) HasResult(id string) bool {
	at, found := s.Journal.ByID[id]
	return found && at.KeyDigest == s.Keys[id].Digest()
}

// IsGraded is like [Session.HasResult], but a judge error (a failure of the grader itself) does not count.
func (s *Session) IsGraded(id string) bool { return s.Journal.IsCurrent(id, s.Keys[id]) }

// MeasuredResult reads the latest result of a submission from the journal, and adds the student's names and
// file names.
func (s *Session) MeasuredResult(submission collect.Submission) (assessment.Assessment, error) {
	_, stored, err := s.Journal.Read(s.Journal.ByID[submission.ID])
	a := submission.Assess(submission.WithFileName(stored.Result))
	submission.AddUploadNamesToDoubts(&a)
	submission.WarnOfReplacedUploads(&a)
	err = errors.Join(err, s.warnOfNewPrograms(submission, &a), s.warnOfLostProgram(submission, &a))
	return a, err
}

// adjustmentOf returns what the instructor has decided about a submission. If that chooses a program that was not the
// one graded, the returned Program is "".
func (s *Session) adjustmentOf(submission collect.Submission) decision.Adjustment {
	set := s.Store.Commands[submission.ID].Adjustment
	if submission.Choice != set.Program && !submission.IsPlaceholder() {
		set.Program = ""
	}
	return set
}

// idsOnOtherCases detects reports that mix results on this run's cases with results that were kept from other
// cases. It returns the ids of one of the two groups.
func (s *Session) idsOnOtherCases() []string {
	var onThese, kept []string
	for _, submission := range s.Submissions {
		switch {
		case !s.IsGraded(submission.ID):
		case s.Keys[submission.ID].Suite == s.Key.Suite:
			onThese = append(onThese, submission.ID)
		default:
			kept = append(kept, submission.ID)
		}
	}
	return exceptionalGroup(onThese, kept)
}

// exceptionalGroup returns the smaller group, or the kept results if the groups have the same size.
func exceptionalGroup(onThese, kept []string) []string {
	if len(onThese) < len(kept) {
		return onThese
	}
	return kept
}

// anyResult returns the first current result of the class. Callers use it for what all results share, such as the
// maximum score and the list of cases.
func (s *Session) anyResult() (assessment.Assessment, error) {
	for _, submission := range s.Submissions {
		if s.HasResult(submission.ID) {
			return s.MeasuredResult(submission)
		}
	}
	return assessment.Assessment{}, RequestError("run batch first", "%s has no result", s.Scope.Out)
}

// RequestError is like [refusal.New], but escapes the control characters that a student's names may have.
func RequestError(remedy, format string, args ...any) error {
	return &refusal.Error{What: textfmt.Visible(fmt.Sprintf(format, args...)), Want: textfmt.Visible(remedy)}
}

// SuiteDigest hashes the cases, and the seed that determines the random ones.
func SuiteDigest(grading submission.Grader) string {
	return journal.HexDigest(fmt.Sprintf("%s %d", grading.Suite.CasesDigest(), grading.Seed))
}

// SheetDigest identifies the content of a sheet.
func SheetDigest(text []byte) string { return journal.HexDigest(string(text)) }

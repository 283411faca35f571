package class

import (
	"cmp"
	"errors"
	"os"
	"os/user"
	"slices"
	"time"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake"
)

// A session holds a locked output folder and the class's students during one call of [Run], [Merge] or
// [RecordDecision]. Each of these functions changes the results or the decisions in the session, and then calls
// [session.publish] to write the reports.
//
// Each result is stored with a key, the digests of the submission and of the settings that it was graded with. The result is
// up to date while that key equals the submission's key in the field keys.
type session struct {
	plan     Plan // it never changes
	folder   folder.Folder
	writer   *folder.Writer    // nil if the session only reads
	journal  *journal.Journal  // the stored results
	previous manifest.Manifest // describes the last run in the output folder
	store    decision.Store    // the instructor's decisions, and what the last reports showed of each student
	stamp    decision.Stamp    // the time and user for the records that the session adds to the decision log

	class       []Submission           // the submissions of all shards; see [session.setClass]
	submissions []Submission           // the submissions of the plan's shard
	key         journal.Key            // identifies this run's settings; Content, the digest of a submission, is empty
	keys        map[string]journal.Key // the key that each submission's result must have to be current, by id
	isMerge     bool
	arrived     decision.Arrivals // when each student's files were downloaded, where that is known

	rescored map[string]string // see [decision.Snapshot.Rescored]
}

func newSession(plan Plan, results *journal.Journal, previous manifest.Manifest, store decision.Store) *session {
	s := &session{
		plan: plan, folder: folder.Folder(plan.Out), journal: results, previous: previous, store: store,
		keys: map[string]journal.Key{}, arrived: decision.Arrivals{},
	}
	s.stamp = decision.Stamp{Time: time.Now().UTC(), User: cmp.Or(os.Getenv("USER"), os.Getenv("USERNAME"))}
	if current, err := user.Current(); err == nil {
		s.stamp.User = current.Username
	}
	s.setClass(plan.Submissions)
	return s
}

// setClass sets the submissions. They differ from the plan's by the instructor's commands, which can choose a program, or
// give points to a student without a submission.
func (s *session) setClass(class []Submission) {
	s.class = class
	s.submissions = slices.DeleteFunc(slices.Clone(class), func(e Submission) bool { return !s.plan.Shard.Has(e.ID) })
}

// hasResult reports whether a submission of this run has an up-to-date result in the journal (the file of
// stored results), even a judge error.
func (s *session) hasResult(id string) bool {
	at, found := s.journal.ByID[id]
	return found && at.KeyDigest == s.keys[id].Digest()
}

// isGraded is like hasResult, but a judge error (a failure of the grader itself) does not count.
func (s *session) isGraded(id string) bool { return s.journal.IsCurrent(id, s.keys[id]) }

// measuredResult reads the latest result of a submission from the journal, and adds the student's names and
// file names.
func (s *session) measuredResult(submission Submission) (assessment.Assessment, error) {
	_, stored, err := s.journal.Read(s.journal.ByID[submission.ID])
	a := submission.assess(submission.withFileName(stored.Result))
	submission.addUploadNamesToDoubts(&a)
	submission.warnOfReplacedUploads(&a)
	err = errors.Join(err, s.warnOfNewPrograms(submission, &a), s.warnOfLostProgram(submission, &a))
	return a, err
}

// adjustmentOf returns what the instructor has decided about a submission. If that chooses a program that was not the
// one graded, the returned Program is "".
func (s *session) adjustmentOf(submission Submission) decision.Adjustment {
	set := s.store.Commands[submission.ID].Adjustment
	if submission.Choice != set.Program && !submission.isAbsent() {
		set.Program = ""
	}
	return set
}

// idsOnOtherCases detects reports that mix results on this run's cases with results that were kept from other
// cases. It returns the ids of one of the two groups.
func (s *session) idsOnOtherCases() []string {
	var onThese, kept []string
	for _, submission := range s.submissions {
		switch {
		case !s.isGraded(submission.ID):
		case s.keys[submission.ID].Suite == s.key.Suite:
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

// anyResult returns the first current result of the class. Callers use it for what all results share, such as the maximum
// score and the list of cases.
func (s *session) anyResult() (assessment.Assessment, error) {
	for _, submission := range s.submissions {
		if s.hasResult(submission.ID) {
			return s.measuredResult(submission)
		}
	}
	return assessment.Assessment{}, requestError("run batch first", "%s has no result", s.plan.Out)
}

// newJob returns the job for one submission. If the submission cannot be read, the key has a placeholder
// instead of the digest of its files.
func newJob(settings journal.Key, submission Submission) job {
	j := job{key: settings, submissions: []Submission{submission}}
	if submission.keptContent != "" {
		j.key.Content = submission.keptContent
		return j
	}
	content, err := submission.digest()
	switch {
	case submission.isAbsent(): // a student without a submission, whose points the instructor sets
		j.key.Content, j.refused = content, nothingHandedIn()
	case err == nil:
		j.key.Content = content
	case errors.As(err, &j.refused):
		j.key.Content = intake.RefusalDigest(j.refused)
	default:
		// Unreadable submissions can share this placeholder: they get a judge error, which is never
		// reused.
		j.key.Content, j.readErr = journal.HexDigest("unreadable"), err
	}
	return j
}

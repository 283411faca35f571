package class

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// A forgotten flag changes the settings, and with them the scores. The instructor must learn of that
// before releasing grades, so the earlier scores are stored until a later run confirms the settings.
// The journal stores each result with a key: digests of the submitted files (Content) and of the settings.

// storedResult is the latest result of a submission in the journal.
type storedResult struct {
	key         journal.Key
	result      result.Result
	sameContent bool // whether the submitted files are still those that were graded
}

// lastResult returns the latest stored result of a submission, or nil if there is none. The argument content is the digest of
// the submission's present files.
func (u *update) lastResult(submission Submission, content string) (*storedResult, error) {
	s := u.session
	at, found := s.journal.ByID[submission.ID]
	if !found {
		return nil, nil
	}
	key, result, err := s.journal.Read(at)
	if err != nil {
		return nil, err
	}
	// Another build of isrgrade may have hashed the same files differently.
	same := key.Content == content ||
		at.Key.Grader != s.key.Grader && submission.matchesOldDigest(key.Content, result)
	return &storedResult{key, result.Result, same}, nil
}

// recordEarlierScore is called before a submission gets a result with the given key. If the files are unchanged but the
// settings differ from those of the stored result, it saves the stored score, so that the reports can warn that the new
// settings changed it.
func (u *update) recordEarlierScore(submission Submission, key journal.Key) error {
	s := u.session
	// A choice of program changes the digest of the files too, which then cannot tell whether they are the same.
	hasOtherChoice := u.hasOtherChoice(submission)
	earlier, pending := s.previous.EarlierScores[submission.ID]
	pending = pending && (earlier.Content == key.Content || hasOtherChoice)
	if hasOtherChoice {
		earlier.Content, earlier.Changed = key.Content, lists.AppendNew(slices.Clip(earlier.Changed), "program")
	}
	// pending means that the last run saved an earlier score for these files. If that run finished, its reports warned of the
	// change. If the user now gives the settings again for the whole class, that confirms them, and the earlier score is
	// dropped. Otherwise it is carried over.
	if pending && (u.lastRunInterrupted || s.plan.SettingsKept || len(s.plan.Only) > 0) {
		u.earlierScores[submission.ID] = earlier
	}
	// There is nothing new to record if the grader had failed, the settings are the same, or an interrupted
	// run has recorded the score already.
	at := s.journal.ByID[submission.ID]
	if at.IsJudgeError || at.Key.WithoutContent().Digest() == key.WithoutContent().Digest() ||
		pending && u.lastRunInterrupted {
		return nil
	}
	last, err := u.lastResult(submission, key.Content)
	if err != nil || last == nil || !last.sameContent && !hasOtherChoice {
		return err
	}
	if changed := slices.DeleteFunc(key.Diff(last.key), func(part journal.Part) bool { return !isSetting(part) }); len(changed) > 0 {
		names := s.settingNames(changed, last.result)
		if hasOtherChoice {
			names = append(names, "program")
		}
		u.earlierScores[submission.ID] = manifest.EarlierScore{Content: key.Content, Score: last.result.Score,
			Changed: names}
	}
	return nil
}

// isSetting reports whether a part of a journal key, which identifies the inputs of a result, is one that the user controls
// with flags or grading.yaml: the cases, the options or the weights.
func isSetting(part journal.Part) bool {
	return part == journal.Suite || part == journal.Options || part == journal.Weights
}

// acceptOwnChanges keeps the reports of the run m from asking about what the instructor has done on purpose. Decisions
// about late work carry over to the new scores, and a score that only an edited weight has moved needs no confirmation.
func (u *update) acceptOwnChanges(m manifest.Manifest) {
	s := u.session
	if len(m.Dropped) > 0 {
		return
	}
	// An interrupted run may have had further changes, and a merge may bring the weights of an outdated copy.
	isEdit := m.EditsWeights(s.previous) && !u.lastRunInterrupted && !s.isMerge
	needsRuns := func(name string) bool {
		return name != result.OutputPenaltyKey && name != journal.PartNames([]journal.Part{journal.Weights})[0]
	}
	s.rescored = map[string]string{}
	for id, earlier := range u.earlierScores {
		s.rescored[id] = earlier.Score.String()
		if isEdit && !slices.ContainsFunc(earlier.Changed, needsRuns) {
			delete(u.earlierScores, id)
		}
	}
}

// rescoredStudents returns the submissions whose score differs from the one that they had with other settings.
func (u *update) rescoredStudents() ([]students.Person, error) {
	s := u.session
	var people []students.Person
	for _, submission := range s.submissions {
		earlier, found := u.earlierScores[submission.ID]
		if !found || !s.isGraded(submission.ID) {
			continue
		}
		_, r, err := s.journal.Read(s.journal.ByID[submission.ID])
		if err != nil {
			return nil, err
		}
		old := result.Result{Grader: r.Grader, Score: earlier.Score, MaxScore: result.Hundred}
		was, now := u.withDecisions(submission, old, r.Result)
		before, after := was.Score(), now.Score()
		if r.Result.Score != earlier.Score && before != after {
			note := fmt.Sprintf("%s -> %s (other %s)", before, after, strings.Join(earlier.Changed, ", "))
			people = append(people, students.Person{ID: submission.ID, Name: submission.Name, Note: note})
		}
	}
	return people, nil
}

// withDecisions applies the student's decision to a result of the last run, and to one of this run.
func (u *update) withDecisions(submission Submission, old, next result.Result) (was, now assessment.Assessment) {
	s := u.session
	last := s.store.Commands[submission.ID].Adjustment
	was = last.Apply(submission.assess(old), s.plan.Total)
	return was, s.adjustmentOf(submission).Apply(submission.assess(next), s.plan.Total)
}

// settingNames names the settings in which this run differs from a stored result.
func (s *session) settingNames(changed []journal.Part, stored result.Result) []string {
	if suite := s.plan.Grading.Suite; suite != nil && slices.Contains(changed, journal.Weights) { // a merge has no suite
		if rescored, err := suite.Rescore(stored); err == nil {
			return reasonsOfChange(changed, stored, rescored)
		}
	}
	return journal.PartNames(changed)
}

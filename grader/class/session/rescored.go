package session

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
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
	Result      result.Result
	SameContent bool // whether the submitted files are still those that were graded
}

// LastResult returns the latest stored result of a submission, or nil if there is none. The argument content is the
// digest of the submission's present files.
func (u *Update) LastResult(submission collect.Submission, content string) (*storedResult, error) {
	s := u.Session
	at, found := s.Journal.ByID[submission.ID]
	if !found {
		return nil, nil
	}
	key, result, err := s.Journal.Read(at)
	if err != nil {
		return nil, err
	}
	// Another build of isrgrade may have hashed the same files differently.
	same := key.Content == content ||
		at.Key.Grader != s.Key.Grader && submission.MatchesOldDigest(key.Content, result)
	return &storedResult{key, result.Result, same}, nil
}

// RecordEarlierScore is called before a submission gets a result with the given key. If the files are unchanged but the
// settings differ from those of the stored result, it saves the stored score, so that the reports can warn that the new
// settings changed it.
func (u *Update) RecordEarlierScore(submission collect.Submission, key journal.Key) error {
	s := u.Session
	// A choice of program changes the digest of the files too, which then cannot tell whether they are the same.
	hasOtherChoice := u.hasOtherChoice(submission)
	earlier, pending := s.Previous.EarlierScores[submission.ID]
	pending = pending && (earlier.Content == key.Content || hasOtherChoice)
	if hasOtherChoice {
		earlier.Content, earlier.Changed = key.Content, lists.AppendNew(slices.Clip(earlier.Changed), "program")
	}
	// pending means that the last run saved an earlier score for these files. If that run finished, its reports warned of the
	// change. If the user now gives the settings again for the whole class, that confirms them, and the earlier score is
	// dropped. Otherwise it is carried over.
	if pending && (u.LastRunInterrupted || s.Scope.SettingsKept || len(s.Scope.Only) > 0) {
		u.EarlierScores[submission.ID] = earlier
	}
	// There is nothing new to record if the grader had failed, the settings are the same, or an interrupted
	// run has recorded the score already.
	at := s.Journal.ByID[submission.ID]
	if at.IsJudgeError || at.Key.WithoutContent().Digest() == key.WithoutContent().Digest() ||
		pending && u.LastRunInterrupted {
		return nil
	}
	last, err := u.LastResult(submission, key.Content)
	if err != nil || last == nil || !last.SameContent && !hasOtherChoice {
		return err
	}
	changed := slices.DeleteFunc(key.Diff(last.key), func(part journal.Part) bool { return !IsSetting(part) })
	if len(changed) > 0 {
		names := s.SettingNames(changed, last.Result)
		if hasOtherChoice {
			names = append(names, "program")
		}
		u.EarlierScores[submission.ID] = manifest.EarlierScore{Content: key.Content, Score: last.Result.Score,
			Changed: names}
	}
	return nil
}

// IsSetting reports whether a part of a journal key, which identifies the inputs of a result, is one that the user
// controls with flags or grading.yaml: the cases, the options or the weights.
func IsSetting(part journal.Part) bool {
	return part == journal.Suite || part == journal.Options || part == journal.Weights
}

// acceptOwnChanges keeps the reports of the run m from asking about what the instructor has done on purpose. Decisions
// about late work carry over to the new scores, and a score that only an edited weight has moved needs no confirmation.
func (u *Update) acceptOwnChanges(m manifest.Manifest) {
	s := u.Session
	if len(m.Dropped) > 0 {
		return
	}
	// An interrupted run may have had further changes, and a merge may bring the weights of an outdated copy.
	isEdit := m.EditsWeights(s.Previous) && !u.LastRunInterrupted && !s.IsMerge
	needsRuns := func(name string) bool {
		return name != result.OutputPenaltyKey && name != journal.PartNames([]journal.Part{journal.Weights})[0]
	}
	s.rescored = map[string]string{}
	for id, earlier := range u.EarlierScores {
		s.rescored[id] = earlier.Score.String()
		if isEdit && !slices.ContainsFunc(earlier.Changed, needsRuns) {
			delete(u.EarlierScores, id)
		}
	}
}

// rescoredStudents returns the submissions whose score differs from the one that they had with other settings.
func (u *Update) rescoredStudents() ([]students.Person, error) {
	s := u.Session
	var people []students.Person
	for _, submission := range s.Submissions {
		earlier, found := u.EarlierScores[submission.ID]
		if !found || !s.IsGraded(submission.ID) {
			continue
		}
		_, r, err := s.Journal.Read(s.Journal.ByID[submission.ID])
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

// withDecisions applies the late rule and the student's decision to a result of the last run, and to one of this
// run.
func (u *Update) withDecisions(
	submission collect.Submission, old, next result.Result,
) (was, now assessment.Assessment) {
	s := u.Session
	last := s.Store.Commands[submission.ID].Adjustment
	before := submission.Assess(old)
	before.Late = s.Store.Shown[submission.ID].Late
	was = last.Apply(before, decision.Terms{Total: s.Scope.Total, Rule: s.Previous.Late})
	terms := decision.Terms{Total: s.Scope.Total, Rule: s.Scope.Late}
	return was, s.adjustmentOf(submission).Apply(submission.Assess(next), terms)
}

// SettingNames names the settings in which this run differs from a stored result.
func (s *Session) SettingNames(changed []journal.Part, stored result.Result) []string {
	// A merge has no suite.
	if suite := s.Scope.Grading.Suite; suite != nil && slices.Contains(changed, journal.Weights) {
		if rescored, err := suite.Rescore(stored); err == nil {
			return reasonsOfChange(changed, stored, rescored)
		}
	}
	return journal.PartNames(changed)
}

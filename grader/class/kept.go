package class

import (
	"fmt"
	"slices"
)

// A result of another build of isrgrade is kept until its submission changes or
// Plan.Regrade is set. When cases or limits differ as well, nothing tells whether the
// user or the release changed them, and an upgrade must not change a grade.

// Kept describes the results of another build that a run left as they are.
type Kept struct {
	Count   int
	Differs []string // what this run would do otherwise, as in Key.Changed
}

// OtherStagesError says that a gradebook would mix results with different stages or points.
type OtherStagesError struct {
	Out string
	ID  string // of a kept result
}

func (e *OtherStagesError) Error() string {
	return fmt.Sprintf("%s holds results of another build of isrgrade, such as that of %q, whose stages or points differ from this run's; "+
		"repeat the flags of the run that made them, or grade the whole class again with --regrade and without --only", e.Out, e.ID)
}

// keep says whether the stored result of a job's submission is kept. The job then gets
// that result's key.
func (s *session) keep(one *job) (bool, error) {
	id := one.members[0].ID
	at, found := s.journal.byID[id]
	if !found || at.fault || at.grader == s.key.Grader || s.plan.Regrade && s.selected(id) {
		return false, nil
	}
	key, result, err := s.journal.at(at)
	if err != nil || key.Content != one.key.Content && !one.members[0].hadContent(key.Content, result) {
		return false, err
	}
	if s.reweighs(key) && s.selected(id) {
		key.Weights = s.key.Weights
		s.reweighed = append(s.reweighed, job{key: key, members: one.members})
	} else if !s.plan.Grading.Suite.HasStages(result.Stages) {
		s.otherStages = id
	}
	one.key = key
	s.kept.Count++
	for _, part := range s.changed(one.key, s.key) {
		if slices.Contains([]string{"cases", "limits or options", "weights"}, part) && !slices.Contains(s.kept.Differs, part) {
			s.kept.Differs = append(s.kept.Differs, part)
		}
	}
	return true, nil
}

// reweighs says that this run has the cases of a key and other weights. No release
// changes weights, so the user did.
func (s *session) reweighs(key Key) bool {
	return key.Suite == s.key.Suite && key.Weights != s.key.Weights
}

// checkKept refuses to put new results beside kept ones with other stages.
func (s *session) checkKept() error {
	if s.otherStages != "" && s.kept.Count < len(s.entries) {
		return &OtherStagesError{s.plan.Out, s.otherStages}
	}
	return nil
}

// changed is Key.Changed for keys of any release.
func (s *session) changed(one, other Key) []string {
	return s.comparable(one).Changed(s.comparable(other))
}

// comparable gives a key of release 3f9fb77 this run's digests, if it has this run's suite.
func (s *session) comparable(key Key) Key {
	if key.ofFirstRelease() && key.Suite == s.firstSuite {
		key.Suite, key.Weights = s.key.Suite, s.key.Weights
	}
	return key
}

// onOtherCases lists the submissions that were graded on this run's cases, if kept
// results were graded on others.
func (s *session) onOtherCases() []string {
	var ids []string
	mixed := false
	for _, entry := range s.entries {
		key := s.keys[entry.ID]
		switch {
		case !s.journal.current(entry.ID, key):
		case s.comparable(key).Suite == s.key.Suite:
			ids = append(ids, entry.ID)
		default:
			mixed = true
		}
	}
	if !mixed {
		return nil
	}
	return ids
}

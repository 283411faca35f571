package class

import (
	"fmt"
	"slices"

	"isrgrade/grader/internal/journal"
)

// A result of another build of isrgrade is kept until its submission changes or Plan.Regrade is
// set. When cases or limits differ as well, there is no way to know whether the user or the
// release changed them, and an upgrade must not change a grade.

// Kept describes the results of another build that a run left as they are.
type Kept struct {
	Count   int
	Differs []string // how this run's settings differ, as in Key.Changed
}

// OtherStagesError reports that a gradebook would mix results with different stages or points.
type OtherStagesError struct {
	Out string
	ID  string // of a kept result
}

func (e *OtherStagesError) Error() string {
	return fmt.Sprintf("%s holds results of another build of isrgrade, such as that of %q, whose stages or points differ from this run's; "+
		"repeat the flags of the run that made them, or grade the whole class again with --regrade and without --only", e.Out, e.ID)
}

// keep reports whether the stored result of a job's submission is kept. If so, it sets the
// job's key to that result's.
func (s *session) keep(one *job) (bool, error) {
	id := one.members[0].ID
	at, found := s.journal.ByID[id]
	if !found || at.Fault || at.Grader == s.key.Grader || s.plan.Regrade && s.selected(id) {
		return false, nil
	}
	key, result, err := s.journal.At(at)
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
	s.kept++
	for _, part := range s.changed(one.key, s.key) {
		isSetting := part == journal.Suite || part == journal.Options || part == journal.Weights
		if isSetting && !slices.Contains(s.keptDiffers, part) {
			s.keptDiffers = append(s.keptDiffers, part)
		}
	}
	return true, nil
}

// reweighs reports whether this run has the same cases as key but other weights. No release
// changes weights, so the user did.
func (s *session) reweighs(key journal.Key) bool {
	return key.Suite == s.key.Suite && key.Weights != s.key.Weights
}

// checkKept refuses to put new results beside kept ones with other stages.
func (s *session) checkKept() error {
	if s.otherStages != "" && s.kept < len(s.entries) {
		return &OtherStagesError{s.plan.Out, s.otherStages}
	}
	return nil
}

// changed is Key.Diff for keys of any release.
func (s *session) changed(one, other journal.Key) []journal.Part {
	return s.comparable(one).Diff(s.comparable(other))
}

// comparable converts a key of release 3f9fb77 to this run's digests, if it has the same suite.
func (s *session) comparable(key journal.Key) journal.Key {
	if key.OfFirstRelease() && key.Suite == s.firstSuite {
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
		case !s.journal.Current(entry.ID, key):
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

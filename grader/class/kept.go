package class

import (
	"fmt"
	"slices"

	"isrgrade/grader/internal/admin/journal"
)

// Upgrading isrgrade must not change a grade. A stored result that another build of isrgrade produced
// is therefore kept until its submission changes or Plan.Regrade is set. It is kept even if the cases
// or limits differ from this run's, because there is no way to know whether the user or the new release
// changed them.

// Kept describes the results that another build of isrgrade produced and that this run did not regrade.
type Kept struct {
	Count   int
	Differs []string // the settings that differ in this run, named as by [Key.Changed]
}

// OtherStagesError reports that a gradebook would mix results with different stages or points.
type OtherStagesError struct {
	Out string
	ID  string // the id of a submission whose result was kept
}

func (e *OtherStagesError) Error() string {
	return fmt.Sprintf("%s holds results of another build of isrgrade, such as that of %q, whose stages or points differ from this run's; "+
		"repeat the flags of the run that made them, or grade the whole class again with --regrade and without --only", e.Out, e.ID)
}

// keep reports whether the job's submission has a stored result from a different build of isrgrade that
// should be kept. If so, it replaces the job's key (the digests of everything that a result depends on)
// with the key of the stored result, so that the result counts as up to date.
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
		if isSetting(part) && !slices.Contains(s.keptDiffers, part) {
			s.keptDiffers = append(s.keptDiffers, part)
		}
	}
	return true, nil
}

// reweighs reports whether this run has the same cases as key but different case weights. Releases
// never change weights, so such a difference must come from the user.
func (s *session) reweighs(key journal.Key) bool {
	return key.Suite == s.key.Suite && key.Weights != s.key.Weights
}

// checkKept returns an error if the gradebook would mix new results with kept results that have
// different stages.
func (s *session) checkKept() error {
	if s.otherStages != "" && s.kept < len(s.entries) {
		return &OtherStagesError{s.plan.Out, s.otherStages}
	}
	return nil
}

// changed returns the fields in which two keys differ. Unlike Key.Diff, it also handles keys that the first
// release wrote.
func (s *session) changed(one, other journal.Key) []journal.Part {
	return s.comparable(one).Diff(s.comparable(other))
}

// comparable converts a key written by the first release (commit 3f9fb77) so that it can be compared with
// current keys. That release computed one digest for the cases and weights together. If that digest matches
// this run's cases and weights, it is replaced with this run's two separate digests.
func (s *session) comparable(key journal.Key) journal.Key {
	if key.OfFirstRelease() && key.Suite == s.firstSuite {
		key.Suite, key.Weights = s.key.Suite, s.key.Weights
	}
	return key
}

// onOtherCases detects a gradebook that mixes different sets of cases. If some kept results were graded
// on cases other than this run's, it returns the ids of the submissions that were graded on this run's
// cases. Otherwise it returns nil.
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

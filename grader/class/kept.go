package class

import (
	"fmt"
	"slices"

	"isrgrade/grader/internal/admin/journal"
	"isrgrade/internal/textfmt"
)

// Upgrading isrgrade must not change a grade. A stored result that another build of isrgrade produced
// is therefore kept until its submission changes or Plan.Regrade is set. It is kept even if the cases
// or limits differ from this run's, because there is no way to know whether the user or the new release
// changed them.
//
// The journal stores each result with a key, which has digests of the submitted files (Content), the cases
// (Suite), their weights, the options and the build of isrgrade (Grader). The session's key is this run's key.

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

// keepOldResult reports whether the job's submission has a stored result from another build that should be
// kept. If so, it gives the job the key of that result, so that the result counts as up to date.
func (b *batch) keepOldResult(j *job) (bool, error) {
	s := b.session
	id := j.entries[0].ID
	at, found := s.journal.ByID[id]
	if !found || at.IsJudgeError || at.GraderDigest == s.key.Grader || s.plan.Regrade && b.isSelected(id) {
		return false, nil
	}
	key, result, err := s.journal.Read(at)
	if err != nil || key.Content != j.key.Content && !j.entries[0].matchesOldDigest(key.Content, result) {
		return false, err
	}
	// Releases never change case weights, so if the cases are the same and only their weights differ, the user has changed the
	// weights. That change applies to kept results too.
	if key.Suite == s.key.Suite && key.Weights != s.key.Weights && b.isSelected(id) {
		key.Weights = s.key.Weights
		b.reweighted = append(b.reweighted, job{key: key, entries: j.entries}) // to be rescored without running
	} else if !s.plan.Grading.Suite.HasStages(result.Stages) {
		b.otherStagesID = id
	}
	j.key = key
	b.keptCount++
	for _, part := range b.update.diffKeys(j.key, s.key) {
		if isSetting(part) {
			b.keptSettingsDiff = textfmt.AppendNew(b.keptSettingsDiff, part)
		}
	}
	return true, nil
}

// checkKeptStages returns an error if the gradebook would mix new results with kept results that have
// different stages.
func (b *batch) checkKeptStages() error {
	if b.otherStagesID != "" && b.keptCount < len(b.session.entries) {
		return &OtherStagesError{b.session.plan.Out, b.otherStagesID}
	}
	return nil
}

// diffKeys returns the parts in which two journal keys differ, that is, which inputs of grading differ between two results.
// Unlike Key.Diff, it also handles keys that the first release of isrgrade wrote.
func (u *update) diffKeys(a, b journal.Key) []journal.Part {
	return u.session.upgradeKey(a).Diff(u.session.upgradeKey(b))
}

// caseWarnings returns the warnings about the cases, for the instructor. These are Plan.Warnings, and one more if results kept
// from another build of isrgrade may include cases that this release skips (Plan.Skipped).
func (b *batch) caseWarnings() []string {
	s := b.session
	if s.plan.Skipped == "" || !slices.Contains(b.keptSettingsDiff, journal.Suite) {
		return s.plan.Warnings
	}
	changed := "The cases have changed since the kept results were graded: " + s.plan.Skipped + " no longer count. --regrade uses the same cases for all."
	return append(slices.Clip(s.plan.Warnings), changed)
}

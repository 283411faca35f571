package diagnosis

import (
	"context"
	"slices"
	"strconv"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// maxFurtherFailures limits these findings, because one fault can spoil several kinds of replies.
const maxFurtherFailures = 2

// addFurtherFailures adds a finding for the commonest kinds of wrong replies that no example shows, and that no named
// fault predicts. It adds none if the rules were judged one by one, or if later stages are not written yet.
func (s *subject) addFurtherFailures(ctx context.Context, d *Diagnosis) error {
	isCovered := d.coverage != incomplete || d.Step != nil || d.absentHeader != nil || anyBroken(d.Rules)
	if isCovered || !s.canName() || !s.begin(ctx, "further failures") {
		return nil
	}
	for i := range maxFurtherFailures {
		byTitle, commonest := map[string][]trial.Run{}, ""
		for _, run := range d.size.within(s.runs) {
			if title := s.unshownFailure(d, &run); title != "" {
				byTitle[title] = append(byTitle[title], run)
				if len(byTitle[title]) > len(byTitle[commonest]) {
					commonest = title
				}
			}
		}
		if commonest == "" {
			break
		}
		isSame := func(r *trial.Run) bool { return s.unshownFailure(d, r) == commonest }
		example, err := s.reduce(ctx, smallestFailure(byTitle[commonest]), s.exercise.Open.Fair, isSame)
		if err != nil {
			return err
		}
		id := result.FaultFurther + strconv.Itoa(i+1)
		d.Findings = append(d.Findings, result.Finding{ID: id, Title: commonest, Counterexample: example})
	}
	return nil
}

// unshownFailure returns the title of a visible run's first wrong reply. It returns "" if an example has that title, or
// if a named fault changes the output up to there.
func (s *subject) unshownFailure(d *Diagnosis, run *trial.Run) string {
	difference := run.Difference()
	if difference == nil || run.Hidden || run.Long || len(run.Replies) < len(run.NormalizedLines) {
		return ""
	}
	isShown := func(e result.Example) bool { return e.Difference != nil && e.Difference.Title == difference.Title }
	untilWrong := prefixOf(run.Trace, difference.Step)
	if slices.ContainsFunc(d.Examples(), isShown) || s.Engine().Shows(s.shownFaults(d), untilWrong) {
		return ""
	}
	return difference.Title
}

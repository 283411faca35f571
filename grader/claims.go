package grader

import (
	"cmp"
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
)

// addClaims records in the result the mistakes that the diagnosis named, one [Claim] each. Mistakes in code
// that the student has written come first, ordered by the points they cost. They are followed, in stage
// order, by the mistakes that only mean that a stage is not begun.
func (s *Suite) addClaims(d *Diagnosis, verdict diagnosis.Verdict, runs []trial.Run) {
	summary := s.engine().Summarize(verdict)
	d.NotBegun, d.PrintsTheSame, d.Likeness = summary.NotBegun, summary.Same, summary.Likeness
	if !verdict.Certain {
		d.NotBegun = slices.DeleteFunc(d.NotBegun, func(stage string) bool { return s.seemsImplemented(stage, verdict.Named, runs) })
	}
	if len(d.Behavior) == 1 && d.Behavior[0].NotBegun != "" {
		d.NotBegun = []string{d.Behavior[0].NotBegun}
	}
	for _, mutation := range summary.Mistakes {
		claim := s.newClaim(mutation, verdict.Certain, runs)
		if summary.Rivalled.Has(mutation.Entry) { // other mistakes give the same output
			claim.Certain, claim.Rivalled = false, true
		}
		d.Mistakes = append(d.Mistakes, claim)
	}
	slices.SortStableFunc(d.Mistakes, func(a, b Claim) int {
		return cmp.Or(cmp.Compare(s.notBegunIndex(&a, d.NotBegun), s.notBegunIndex(&b, d.NotBegun)), cmp.Compare(b.Costs, a.Costs))
	})
	if len(verdict.Named) > 0 && !verdict.Certain && len(d.Behavior) == 0 {
		d.Explained = s.explainedBy(verdict.Named, runs)
	}
}

// minExplainedPercent is the share of the cases whose output "likely" mistakes must reproduce. Below it,
// they may be a side effect of another fault.
const minExplainedPercent = 60

// withoutWeakMistakes demotes the "likely" mistakes of a verdict to a mere resemblance if they reproduce too
// few cases. It keeps them if adding a decoy (an unnamed wrong rule) reproduces every run. In that case
// verdict.Likeness, the hypothesis that the program only resembles, is empty.
func (s *Suite) withoutWeakMistakes(verdict diagnosis.Verdict, runs []trial.Run) diagnosis.Verdict {
	if e := s.explainedBy(verdict.Named, runs); len(verdict.Likeness) == 0 || 100*e.Cases >= minExplainedPercent*e.Of {
		return verdict
	}
	return diagnosis.Verdict{Likeness: verdict.Named}
}

// notBegunIndex returns the index of the stage that a claim reports as not begun, or -1.
func (s *Suite) notBegunIndex(claim *Claim, notBegun []string) int {
	if !claim.StandsFor(notBegun) {
		return -1
	}
	return s.exercise.StageIndex(claim.NotBegun)
}

// newClaim describes a mistake, and counts the failed cases that trigger it (Explains) out of all (Of).
func (s *Suite) newClaim(mutation diagnosis.Mutation, certain bool, runs []trial.Run) Claim {
	metadata, entry := s.exercise.Metadata(mutation.Entry), s.engine().Entries[mutation.Entry]
	variant, missingStage := mutation.Way, entry.Unwritten
	claim := Claim{
		ID: metadata.ID, Title: metadata.Title, Certain: certain, Of: countFailures(runs), NotBegun: missingStage, Way: variant, Stage: cmp.Or(missingStage, entry.Stage),
		Does: metadata.DescribeVariant(variant), LessonSays: metadata.LessonSays, Hint: metadata.Hint,
	}
	for i := range runs {
		if runs[i].Failed() && s.engine().Shows(diagnosis.Hypothesis{mutation}, runs[i].Trace) {
			claim.Explains++
			claim.Costs += Points(runs[i].Max)
		}
	}
	return claim
}

// explainedBy counts the cases, passed or failed, whose output a hypothesis reproduces.
func (s *Suite) explainedBy(hypothesis diagnosis.Hypothesis, runs []trial.Run) *Explained {
	e := &Explained{Of: len(runs)}
	for i := range runs {
		if len(runs[i].Replies) == len(runs[i].NormalizedLines) && slices.Equal(s.engine().Lines(hypothesis, runs[i].Trace), runs[i].Replies) {
			e.Cases++
		}
	}
	return e
}

package explain

import (
	"cmp"
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// recordVerdict records the outcome of the search for mistakes in the pass. If account is not nil and has changes, it is used instead of
// the verdict. An account is a hypothesis with small edits of the rules that reproduces every run.
func (p *pass) recordVerdict(verdict diagnosis.Verdict, account *diagnosis.Account) {
	if account != nil && len(account.Changes) > 0 {
		verdict, p.edits = diagnosis.Verdict{Named: account.Set}, account.Edits
		for _, edits := range account.Changes {
			p.Behavior = append(p.Behavior, p.newBehavior(edits, account.NotBegun))
		}
	}
	p.named, p.certain, p.exact = verdict.Named, verdict.Certain, verdict.Certain || len(p.Behavior) > 0
	p.addClaims(verdict, p.runs)
	runs := p.probeRuns
	// Use the experiments too, unless the suite has hidden cases, from which an experiment might have been derived.
	if !slices.ContainsFunc(p.Cases, func(c trial.Case) bool { return c.Hidden }) {
		runs = slices.Concat(runs, p.visibleRuns())
	}
	p.wrongRuns = trial.Filter(runs, func(r trial.Run) bool { return !r.Hidden && r.Verdict == result.WrongAnswer })
}

// addClaims records in the result the mistakes that the diagnosis named, one [result.Claim] each. Mistakes in code
// that the student has written come first, ordered by the points they cost. They are followed, in stage
// order, by the mistakes that only mean that a stage is not begun.
func (p *pass) addClaims(verdict diagnosis.Verdict, runs []trial.Run) {
	summary := p.Engine().Summarize(verdict)
	p.NotBegun, p.PrintsTheSame, p.Likeness = summary.NotBegun, summary.Same, summary.Likeness
	if !verdict.Certain {
		p.NotBegun = slices.DeleteFunc(p.NotBegun, func(stage string) bool { return p.seemsImplemented(stage, verdict.Named, runs) })
	}
	if len(p.Behavior) == 1 && p.Behavior[0].NotBegun != "" {
		p.NotBegun = []string{p.Behavior[0].NotBegun}
	}
	for _, mutation := range summary.Mistakes {
		claim := p.newClaim(mutation, verdict.Certain, runs)
		if summary.Rivalled.Has(mutation.Entry) { // other mistakes give the same output
			claim.Certain, claim.Rivalled = false, true
		}
		p.Mistakes = append(p.Mistakes, claim)
	}
	slices.SortStableFunc(p.Mistakes, func(a, b result.Claim) int {
		return cmp.Or(cmp.Compare(p.notBegunIndex(&a, p.NotBegun), p.notBegunIndex(&b, p.NotBegun)), cmp.Compare(b.Costs, a.Costs))
	})
	if len(verdict.Named) > 0 && !verdict.Certain && len(p.Behavior) == 0 {
		p.Explained = p.explainedBy(verdict.Named, runs)
	}
}

// notBegunIndex returns the index of the stage that a claim reports as not begun, or -1.
func (p *pass) notBegunIndex(claim *result.Claim, notBegun []string) int {
	if !claim.StandsFor(notBegun) {
		return -1
	}
	return p.exercise.StageIndex(claim.NotBegun)
}

// newClaim describes a mistake for the report. Claim.Explains counts the failed cases that trigger the mistake, and Claim.Of
// counts all failed cases.
func (p *pass) newClaim(mutation diagnosis.Mutation, certain bool, runs []trial.Run) result.Claim {
	metadata, entry := p.exercise.Metadata(mutation.Entry), p.Engine().Entries[mutation.Entry]
	variant, missingStage := mutation.Way, entry.Unwritten
	claim := result.Claim{
		ID: metadata.ID, Title: metadata.Title, Certain: certain, Of: trial.CountFailures(runs), NotBegun: missingStage, Way: variant, Stage: cmp.Or(missingStage, entry.Stage),
		Does: metadata.DescribeVariant(variant), LessonSays: metadata.LessonSays, Hint: metadata.Hint,
	}
	for i := range runs {
		if runs[i].Failed() && p.Engine().Shows(diagnosis.Hypothesis{mutation}, runs[i].Trace) {
			claim.Explains++
			claim.Costs += result.Points(runs[i].Max)
		}
	}
	return claim
}

// explainedBy counts the cases, passed or failed, whose output a hypothesis reproduces.
func (p *pass) explainedBy(hypothesis diagnosis.Hypothesis, runs []trial.Run) *result.Explained {
	e := &result.Explained{Of: len(runs)}
	for i := range runs {
		if len(runs[i].Replies) == len(runs[i].NormalizedLines) && slices.Equal(p.Engine().Lines(hypothesis, runs[i].Trace), runs[i].Replies) {
			e.Cases++
		}
	}
	return e
}

const (
	maxCauses   = 3
	lowestPrior = 1 // the Prior of the least plausible edits
)

const copyHint = "If you did write that code, check that it runs at all, and whether it changes a copy, such as a loop variable or a struct that was assigned by value."

// newBehavior returns the report's description of a fault that has no name. The edits are wrong rules that all produce the
// same output, the likeliest first. The first one gives the description, and others may be listed as possible causes.
func (p *pass) newBehavior(edits []reference.Edit, notBegun string) result.Behavior {
	best := edits[0]
	behavior := result.Behavior{Rule: best.Rule, Does: p.translate(best.Does), Should: p.translate(best.Should), NotBegun: notBegun}
	for _, other := range edits[1:] {
		// An implausible edit would distract from a likely cause, so list it only if there is none yet.
		// The best edit is no likely cause itself if it only describes an Effect, or is implausible too.
		lacksCause := len(behavior.Causes) == 0 && (best.Effect || best.Prior == lowestPrior)
		if len(behavior.Causes) < maxCauses && (other.Prior > lowestPrior || lacksCause) {
			behavior.Causes = append(behavior.Causes, result.Cause{Rule: other.Rule, Does: p.translate(other.Does)})
		}
	}
	if slices.ContainsFunc(edits, func(e reference.Edit) bool { return e.MayBeCopy }) {
		behavior.Hint = copyHint
	}
	return behavior
}

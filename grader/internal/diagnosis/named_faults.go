package diagnosis

import (
	"cmp"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

// shownFaults returns d.named without the mistakes for which no example trace was found. The report omits those
// mistakes, so later analyses must not treat a failure as explained by them.
func (s *subject) shownFaults(d *Diagnosis) mistakesearch.Hypothesis {
	named := d.named
	for _, claim := range d.Mistakes {
		if !claim.IsShown() {
			named = named.Except(mistakesearch.Hypothesis{s.mutationOf(claim)})
		}
	}
	return named
}

// addNamedFaults records the outcome of the search for mistakes. If account is not nil and has changes, it is used
// instead of the verdict. An account is a hypothesis with small edits of the rules that reproduces every run.
func (s *subject) addNamedFaults(d *Diagnosis, verdict mistakesearch.Verdict, account *mistakesearch.Account) {
	if account != nil && len(account.Changes) > 0 {
		verdict = mistakesearch.Verdict{Named: account.Hypothesis}
		d.coverage, d.edits = byEdits, account.Edits
		for i, edits := range account.Changes {
			behavior := s.newBehavior(edits, account.NotBegun)
			behavior.FailsFrom = s.failsFrom(account.Edits[i])
			d.Behavior = append(d.Behavior, behavior)
		}
	} else if verdict.Certain {
		d.coverage = byMistakes
	}
	d.named = verdict.Named
	runs := s.usableRuns
	// Use the experiments too, unless the suite has hidden cases, from which an experiment might have been derived.
	if !slices.ContainsFunc(s.Cases, func(c trial.Case) bool { return c.Hidden }) {
		runs = slices.Concat(runs, s.visibleRuns())
	}
	d.wrongRuns = lists.Filter(runs, func(r trial.Run) bool { return !r.Hidden && r.Verdict == result.WrongAnswer })
	s.addClaims(d, verdict, s.runs)
}

// addClaims adds the mistakes that the verdict names, one [result.Claim] each.
func (s *subject) addClaims(d *Diagnosis, verdict mistakesearch.Verdict, runs []trial.Run) {
	summary := s.Engine().Summarize(verdict)
	d.NotBegun = summary.NotBegun
	d.PrintsTheSame = summary.Same
	d.Likeness = summary.Likeness
	if !verdict.Certain {
		d.NotBegun = slices.DeleteFunc(d.NotBegun, func(stage string) bool {
			return s.seemsImplemented(stage, verdict.Named, runs)
		})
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
	if len(verdict.Named) > 0 && !d.coverage.isExact() {
		d.Explained = s.explainedBy(verdict.Named, runs)
	}
}

// newClaim describes a mistake for the report. Claim.Explains counts the failed cases that trigger the mistake, and Claim.Of
// counts all failed cases.
func (s *subject) newClaim(mutation mistakesearch.Mutation, certain bool, runs []trial.Run) result.Claim {
	metadata, entry := s.exercise.Metadata(mutation.Entry), s.Engine().Entries[mutation.Entry]
	claim := claimOf(*metadata, mutation.Variant)
	claim.Certain = certain
	claim.Of = trial.CountFailures(runs)
	claim.NotBegun = entry.Unwritten
	claim.Stage = cmp.Or(entry.Unwritten, entry.Stage)
	claim.FailsFrom = s.failsFrom(mutation)
	for i := range runs {
		if runs[i].Failed() && s.Engine().Shows(mistakesearch.Hypothesis{mutation}, runs[i].Trace) {
			claim.Explains++
			claim.Costs += result.Points(runs[i].Max)
		}
	}
	return claim
}

// failsFrom returns the stage of the first failed visible case whose output a mutation changes, or "".
func (s *subject) failsFrom(mutation mistakesearch.Mutation) string {
	for _, run := range s.runs {
		if !run.Hidden && run.Failed() && s.Engine().Shows(mistakesearch.Hypothesis{mutation}, run.Trace) {
			return run.Stage
		}
	}
	return ""
}

func claimOf(mistake reference.Metadata, variant int) result.Claim {
	return result.Claim{
		ID: mistake.ID, Title: mistake.Title, Stage: mistake.Stage, Variant: variant, Classic: mistake.CommonName != "",
		Does: mistake.DescribeVariant(variant), LessonSays: mistake.LessonSays, Hint: mistake.Hint,
	}
}

// shownMistakes returns the mutations of the mistakes that have an example.
func (s *subject) shownMistakes(d *Diagnosis) (shown mistakesearch.Hypothesis) {
	for _, claim := range d.Mistakes {
		if claim.IsShown() && !claim.ByEffect {
			shown = shown.With(s.mutationOf(claim))
		}
	}
	return shown
}

// explainedBy counts the cases, passed or failed, whose output a hypothesis reproduces.
func (s *subject) explainedBy(hypothesis mistakesearch.Hypothesis, runs []trial.Run) *result.Explained {
	e := &result.Explained{Of: len(runs)}
	for i := range runs {
		if len(runs[i].Replies) == len(runs[i].NormalizedLines) && slices.Equal(s.Engine().Lines(hypothesis, runs[i].Trace), runs[i].Replies) {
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
func (s *subject) newBehavior(edits []reference.Edit, notBegun string) result.Behavior {
	best := edits[0]
	behavior := result.Behavior{Rule: best.Rule, Does: s.translate(best.Does), Should: s.translate(best.Should), NotBegun: notBegun}
	for _, other := range edits[1:] {
		// An implausible edit would distract from a likely cause, so list it only if there is none yet.
		// The best edit is no likely cause itself if it only describes an Effect, or is implausible too.
		lacksCause := len(behavior.Causes) == 0 && (best.Effect || best.Prior == lowestPrior)
		if len(behavior.Causes) < maxCauses && (other.Prior > lowestPrior || lacksCause) {
			behavior.Causes = append(behavior.Causes, result.Cause{Rule: other.Rule, Does: s.translate(other.Does)})
		}
	}
	if slices.ContainsFunc(edits, func(e reference.Edit) bool { return e.MayBeCopy }) {
		behavior.Hint = copyHint
	}
	return behavior
}

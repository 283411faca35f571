package findings

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
)

// This file builds the findings on wrong rules from the result.Result that the builder embeds: the stage that an
// unfinished program should add next (Step), the named mistakes (each is a result.Claim), the faults that are
// described but have no name (Behavior), and the failures that remain unexplained (Remaining).

// nextStage returns the one step that an unfinished program should take next.
func (b builder) nextStage() []Finding {
	if b.Step == nil {
		return nil
	}
	name := wording.JoinWith(", ", b.Step.Stage, b.Step.Title)
	finding := Finding{Fault: result.FaultStep, Title: "Next: stage " + name, ShortTitle: name, Text: wording.NonEmpty(b.Step.Rule)}
	if claim := b.claimOfStep(); claim != nil {
		finding.ShortTitle = b.Step.Stage + "; fix " + claim.ID + " (" + claim.Title + ")"
	}
	if slices.Contains(b.NotBegun, b.Step.Stage) {
		finding.Text = append(finding.Text, "This stage is missing or does not work yet.")
	}
	if finding.Trace = b.trace(result.FaultStep, "goes wrong"); finding.Trace == nil {
		finding.Case = b.failedCase(func(c result.CaseResult) bool { return c.Stage == b.Step.Stage })
	}
	return []Finding{finding}
}

// claimOfStep returns the mistake that the trace of the next stage shows, or nil.
func (b builder) claimOfStep() *result.Claim {
	if b.Step == nil || b.Step.Counterexample == nil {
		return nil
	}
	claims, _ := b.splitClaims()
	for _, claim := range claims {
		if claim.Counterexample != nil && claim.Counterexample.Trace == b.Step.Counterexample.Trace {
			return &claim
		}
	}
	return nil
}

// withoutBegunStep lets a mistake take the place of the next stage, if that stage is begun and fails by this mistake.
// The stage stays if later ones crash, since the crash would otherwise come first.
func (b builder) withoutBegunStep() builder {
	claim := b.claimOfStep()
	if claim == nil || slices.Contains(b.NotBegun, b.Step.Stage) {
		return b
	}
	without := b
	without.Step, without.Locations = nil, slices.Clone(b.Locations)
	if without.abnormalCase() != nil {
		return b
	}
	for i := range without.Locations {
		if without.Locations[i].Fault == result.FaultStep {
			without.Locations[i].Fault = claim.ID
		}
	}
	if b.Divergence != nil && b.Divergence.Fault == result.FaultStep {
		divergence := *b.Divergence
		divergence.Fault, without.Divergence = claim.ID, &divergence
	}
	return without
}

// splitClaims returns the mistakes that the report describes, and the number of those that it leaves out
// because no trace shows them alone. A mistake that is a missing rule (its NotBegun is set) is in neither group
// if its whole stage is reported as not begun.
func (b builder) splitClaims() (claims []result.Claim, unshown int) {
	for _, claim := range b.claimsOfBegunStages() {
		coveredByStep := claim.NotBegun != "" && b.Step != nil
		coveredByStage := claim.StandsFor(b.NotBegun) && !claim.Exact() && len(b.Behavior) == 0
		switch {
		case coveredByStep, coveredByStage:
			continue
		case claim.IsShown():
			claims = append(claims, claim)
		default:
			unshown++
		}
	}
	return claims, unshown
}

// claimsOfBegunStages returns the list of mistakes, cut off at the first that only means that a stage is not begun.
// It always keeps one, because the student may have written code for that stage without noticing that it has no
// effect.
func (b builder) claimsOfBegunStages() []result.Claim {
	claims := b.MistakesByStage()
	if i := slices.IndexFunc(claims, func(c result.Claim) bool { return c.StandsFor(b.NotBegun) }); i >= 0 {
		return claims[:max(i, 1)]
	}
	return claims
}

func (b builder) mistakes() []Finding {
	claims, unshown := b.splitClaims()
	var all []Finding
	for _, claim := range claims {
		finding := Finding{Fault: claim.ID, Name: claim.ID, Title: claim.Title, ShortTitle: claim.ID + " (" + claim.Title + ")", Certainty: wording.Certainty(claim)}
		finding.Text, finding.Trace = wording.NonEmpty(claim.Does), b.trace(claim.ID, "shows it")
		finding.fields = wording.NonEmpty(strings.Split(claim.Fields, ",")...)
		finding.asCause = "On some traces it prints what the mistake " + claim.ID + " would; your code may have another cause"
		if b.detailed && claim.LessonSays != "" {
			finding.Text = append(finding.Text, "What is right: "+claim.LessonSays)
		}
		if claim.Hint != "" {
			finding.Text = append(finding.Text, "Hint: "+claim.Hint)
		}
		all = append(all, finding)
	}
	if len(all) == 0 || b.Step != nil { // the confidence of the diagnosis does not help with the next step
		return all
	}
	// The statement of confidence goes with the first mistake that stands under no rule.
	first := &all[max(0, slices.IndexFunc(all, func(finding Finding) bool { return !b.isUnderRule(finding.Fault) }))]
	first.Text = append(first.Text, b.confidence(len(claims)-1+unshown))
	if !b.hasConfirmedLine(first.Fault) {
		first.Text[len(first.Text)-1] += " The cause in your code may differ."
	}
	if unshown == 0 && (!b.hasConfirmedLine(first.Fault) || b.detailed) { // a confirmed line outweighs other possible causes
		for _, ids := range b.PrintsTheSame {
			first.Text = append(first.Text, "It could also be "+strings.Join(ids, " and ")+", which prints the same.")
		}
	}
	return all
}

func (b builder) isUnderRule(fault string) bool {
	return slices.ContainsFunc(b.Rules, func(rule result.Rule) bool { return slices.Contains(rule.Faults, fault) })
}

func (b builder) hasConfirmedLine(fault string) bool {
	return slices.ContainsFunc(b.Locations, func(l result.Location) bool { return l.Fault == fault && wording.IsConfirmed(l) })
}

// confidence says how certain the diagnosis is, given the number of its other mistakes.
func (b builder) confidence(others int) string {
	mistakes := "this mistake"
	if others > 0 {
		mistakes += " and " + wording.Plural(others, "other", "others")
	}
	switch {
	case len(b.Behavior) > 0:
		return "Likely: together with the other findings, that explains all of your program's output."
	case !b.Mistakes[0].Exact():
		return "Likely: your program shows this mistake in our tests, but known mistakes do not explain all of its output."
	}
	text := "your program prints exactly what a program with " + mistakes + " prints"
	if len(b.NotBegun) > 1 {
		text += " if it also lacks the stages that do not work yet"
	}
	if slices.ContainsFunc(b.Mistakes, func(claim result.Claim) bool { return claim.Rivalled }) { // other mistakes print the same
		return capitalized(text) + "."
	}
	return "Certain: " + text + "."
}

func (b builder) behaviors() []Finding {
	var all []Finding
	lead := wording.BehaviorTitle(b.Result)
	for i, behavior := range b.Behavior {
		finding := Finding{Fault: result.BehaviorKey(i), Title: lead + " " + behavior.Does, ShortTitle: "it behaves as if " + behavior.Does}
		effect := "shows it"
		if behavior.Counterexample == nil && len(b.Mistakes) > 0 {
			effect = "goes wrong"
		}
		finding.Trace, finding.asCause, finding.advice = b.trace(finding.Fault, effect), finding.Title, []string{behavior.Should}
		if len(behavior.Causes) > 0 && (!slices.ContainsFunc(b.Locations, wording.IsConfirmed) || b.detailed) { // a confirmed line outweighs them
			finding.advice = append(finding.advice, wording.OtherCausesIntro)
			for _, cause := range behavior.Causes {
				finding.Items = append(finding.Items, cause.Does)
			}
		}
		finding.Text = finding.advice
		all = append(all, finding)
		if len(b.Behavior) > 1 {
			all[i].asCause = "Together with its other faults, your program behaves exactly as if " + behavior.Does
		}
		lead = "It also behaves as if"
	}
	return all
}

// unexplained returns a finding for the failures that the other findings do not explain, if there are any. The
// argument named holds the mistakes and behaviors, and leading the findings that precede them.
func (b builder) unexplained(leading, named []Finding) []Finding {
	finding := Finding{Fault: result.FaultUnexplained, Trace: b.trace(result.FaultUnexplained, "goes wrong")}
	hasExample := func(f Finding) bool { return f.Trace != nil || f.Case != nil }
	switch {
	case b.Verdict == result.Accepted && b.Counterexample != nil:
		finding.Title, finding.ShortTitle, finding.Text = "The program fails an unscored trace", "it fails an unscored trace", []string{wording.UnscoredText}
		finding.Trace = &Trace{wording.TraceTitle(*b.Counterexample, "goes wrong"), *b.Counterexample}
		return []Finding{finding}
	case b.Verdict == result.Accepted || b.Step != nil || b.Flaky != nil || len(b.BrokenRules()) > 0:
		return nil
	case len(named) > 0 && b.Remaining != nil:
		finding.Title = "What is not explained"
	case slices.ContainsFunc(named, hasExample), len(named) == 0 && slices.ContainsFunc(leading, hasExample):
		return nil
	default:
		finding.Title = "An example of what fails"
	}
	return b.withUnexplainedDetails(finding, len(named) > 0)
}

// withUnexplainedDetails adds what is known of the unexplained failures. It returns nil if nothing is known.
func (b builder) withUnexplainedDetails(finding Finding, hasNamed bool) []Finding {
	residual := cmp.Or(b.Remaining, &result.Residual{})
	if finding.Trace == nil && !hasNamed && b.Counterexample != nil {
		finding.Trace = &Trace{wording.TraceTitle(*b.Counterexample, "goes wrong"), *b.Counterexample}
	}
	if finding.Trace == nil {
		finding.Case = b.failedCase(func(c result.CaseResult) bool { return !hasNamed || b.Remaining == nil || c.Name == residual.Example })
	}
	if b.Remaining != nil && len(b.Rules) == 0 {
		finding.Items = residual.Words()
	}
	switch {
	case finding.Trace != nil && finding.Trace.Field != "" && !strings.Contains(finding.Trace.Field, " "): // a phrase such as "missing line" is no field
		finding.ShortTitle = "the wrong " + finding.Trace.Field + " on the report's trace"
	case finding.Trace != nil:
		finding.ShortTitle = "the wrong output on the report's trace"
	case finding.Case != nil:
		finding.ShortTitle = "the case " + wording.CaseName(*finding.Case)
	case len(finding.Items) > 0:
		finding.ShortTitle, finding.Text = finding.Items[0], nil
	default:
		return nil
	}
	return []Finding{finding}
}

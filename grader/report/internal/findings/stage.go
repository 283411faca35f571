package findings

import (
	"slices"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// nextStage returns the one step that an unfinished program should take next.
func (b builder) nextStage() []Finding {
	if b.Step == nil {
		return nil
	}
	name := wording.JoinWith(", ", b.Step.Stage, b.Step.Title)
	finding := Finding{Title: "Next: stage " + name, short: name, Text: wording.NonEmpty(b.Step.Rule), isNext: true}
	switch claim, isWritten := b.claimOfStep(), b.isStepWritten(); {
	case isWritten && claim != nil:
		finding = b.mistake(*claim)
	case isWritten:
		// The stage's title is left out, because it would read like a description of the fault.
		finding = Finding{Title: "a fault in stage " + b.Step.Stage}
	case claim != nil:
		finding.short = b.Step.Stage + "; " + summaryName(b.mistake(*claim))
	}
	finding.keys, finding.stage = []string{result.FaultStep}, b.Step.Stage
	if finding.Example = b.trace(result.FaultStep); finding.Example == nil {
		finding.Example = ExampleOfCase(b.failedCase(func(c result.CaseResult) bool { return c.Stage == b.Step.Stage }))
	}
	if b.abnormalCase() != nil {
		finding.keys = append(finding.keys, result.FaultCrash)
	}
	return []Finding{finding}
}

// isStepWritten reports whether an edit fixes cases of the stage that seemed to be missing.
func (b builder) isStepWritten() bool {
	fixesStage := func(l result.Location) bool { return l.Scope != nil && slices.Contains(l.Scope.Stages, b.Step.Stage) }
	return b.hasEdit(result.FaultStep) || slices.ContainsFunc(b.Locations, fixesStage)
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

// withoutBegunStep replaces the next stage by a fault if the student has already written that stage. That is so if an edit
// makes its cases pass, or if they fail because of a named mistake. In the second case the stage is kept if later stages
// crash, since the crash would otherwise come first.
func (b builder) withoutBegunStep() builder {
	if b.Step == nil {
		return b
	}
	without := b
	without.Step, without.Locations = nil, slices.Clone(b.Locations)
	hasMistake := b.claimOfStep() != nil && !slices.Contains(b.NotBegun, b.Step.Stage) && without.abnormalCase() == nil
	if !hasMistake && len(b.completeFix()) == 0 {
		return b
	}
	fault := ""
	for _, example := range without.Examples() {
		if b.Step.Counterexample != nil && example.Trace == b.Step.Counterexample.Trace {
			fault = example.Fault
		}
	}
	for i := range without.Locations {
		if without.Locations[i].Fault == result.FaultStep {
			without.Locations[i].Fault = fault
		}
	}
	if b.Divergence != nil && b.Divergence.Fault == result.FaultStep {
		divergence := *b.Divergence
		divergence.Fault, without.Divergence = fault, &divergence
	}
	return without
}

// splitClaims returns the mistakes that the report describes, and the number of those that it leaves out
// because no trace shows them alone. A mistake that is a missing rule (its NotBegun is set) is in neither group
// if its whole stage is reported as not begun.
func (b builder) splitClaims() (claims []result.Claim, unshown int) {
	all := b.MistakesByStage()
	// The first claim that only means that a stage is not begun is kept if there is no other, because the student may
	// have written code for that stage without noticing that it has no effect.
	if i := slices.IndexFunc(all, func(c result.Claim) bool { return c.StandsFor(b.NotBegun) }); i >= 0 {
		all = all[:max(i, 1)]
	}
	for _, claim := range all {
		coveredByStep := claim.NotBegun != "" && b.Step != nil
		coveredByStage := claim.StandsFor(b.NotBegun) && !claim.Exact() && len(b.Behavior) == 0
		switch {
		case coveredByStep, coveredByStage:
		case claim.IsShown():
			claims = append(claims, claim)
		default:
			unshown++
		}
	}
	return claims, unshown
}

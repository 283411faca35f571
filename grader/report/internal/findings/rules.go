package findings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// This file makes the findings on the rules: the next step, named mistakes, behaviors, and the rest.

const copyAdvice = "If you did write it, check that it runs at all, and whether it changes a copy instead of your state."

// step returns the one step that an unfinished program should take next.
func (b builder) step() []Finding {
	if b.Step == nil {
		return nil
	}
	name := wording.JoinWith(", ", b.Step.Stage, b.Step.Title)
	one := Finding{Fault: grader.FaultStep, Title: "Next: stage " + name, Short: name, Text: wording.NonEmpty(b.Step.Rule)}
	claims, _ := b.described()
	for _, claim := range claims {
		if own, step := claim.Counterexample, b.Step.Counterexample; own != nil && step != nil && own.Trace == step.Trace {
			one.Short = b.Step.Stage + "; fix " + claim.ID + " (" + claim.Title + ")"
		}
	}
	if slices.Contains(b.NotBegun, b.Step.Stage) {
		one.Text = append(one.Text, "Your code has no effect yet in this stage. "+copyAdvice)
	}
	if one.Trace = b.trace(grader.FaultStep, "goes wrong"); one.Trace == nil {
		one.Case = b.failedCase(func(c grader.CaseResult) bool { return c.Stage == b.Step.Stage })
	}
	return []Finding{one}
}

// described returns the mistakes that the report describes, and counts those that it leaves out because
// the program does not show them. Missing rules are in neither group if a stage stands for them.
func (b builder) described() (claims []grader.Claim, unshown int) {
	detailed, _ := wording.SplitClaims(b.Result)
	for _, claim := range detailed {
		switch {
		case claim.NotBegun != "" && b.Step != nil, claim.StandsFor(b.NotBegun) && !claim.Exact() && len(b.Behavior) == 0:
		case claim.IsShown():
			claims = append(claims, claim)
		default:
			unshown++
		}
	}
	return claims, unshown
}

func (b builder) mistakes() []Finding {
	claims, unshown := b.described()
	var all []Finding
	for _, claim := range claims {
		one := Finding{Fault: claim.ID, Name: claim.ID, Title: claim.Title, Short: claim.ID + " (" + claim.Title + ")", Certainty: wording.Certainty(claim)}
		one.Text, one.Trace = wording.NonEmpty(claim.Does), b.trace(claim.ID, "shows it")
		if b.detailed && claim.LessonSays != "" {
			one.Text = append(one.Text, "What is right: "+claim.LessonSays)
		}
		if claim.Hint != "" {
			one.Text = append(one.Text, "Hint: "+claim.Hint)
		}
		all = append(all, one)
	}
	if len(all) == 0 || b.Step != nil { // what the other mistakes add up to is of no use for the next step
		return all
	}
	first := &all[max(0, slices.IndexFunc(all, func(one Finding) bool { return b.rank(one) == 0 }))]
	first.Text = append(first.Text, b.confidence(len(claims)-1+unshown))
	if unshown == 0 && (b.rank(*first) > 0 || b.detailed) { // a confirmed line outweighs other possible causes
		first.Text = append(first.Text, wording.EquivalentTexts(b.Result)...)
	}
	return all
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
		return "Likely: your program shows this mistake in our tests, but known mistakes do not explain all of its output." + explainedText(b.Explained)
	}
	text := "your program prints exactly what a program with " + mistakes + " prints"
	if len(b.NotBegun) > 1 {
		text += " if it also lacks the stages that are not begun"
	}
	if slices.ContainsFunc(b.Mistakes, func(claim grader.Claim) bool { return claim.Rivalled }) {
		return capitalized(text) + "."
	}
	return "Certain: " + text + "."
}

// explainedText describes how many cases the diagnosis explains, or returns "" if that is unknown.
func explainedText(e *grader.Explained) string {
	switch {
	case e == nil:
		return ""
	case e.Cases == e.Of:
		return " The difference appears only on further traces, or in how the program exits."
	default:
		return fmt.Sprintf(" They explain it in %d of %s.", e.Cases, wording.Plural(e.Of, "case", "cases"))
	}
}

func (b builder) behaviors() []Finding {
	var all []Finding
	lead := wording.BehaviorTitle(b.Result)
	for i, behavior := range b.Behavior {
		one := Finding{Fault: grader.BehaviorKey(i), Title: lead + " " + behavior.Does, Short: "it behaves as if " + behavior.Does, Text: []string{behavior.Should}}
		effect := "shows it"
		if behavior.Counterexample == nil && len(b.Mistakes) > 0 {
			effect = "goes wrong"
		}
		one.Trace, lead = b.trace(one.Fault, effect), "It also behaves as if"
		if !slices.ContainsFunc(b.Locations, wording.IsConfirmed) || b.detailed { // a confirmed line outweighs other possible causes
			one.Text, one.Items = otherCauses(one.Text, behavior)
		}
		all = append(all, one)
	}
	return all
}

func otherCauses(text []string, behavior grader.Behavior) (_, items []string) {
	if behavior.Hint != "" {
		text = append(text, "Hint: "+behavior.Hint)
	}
	for _, cause := range behavior.Causes {
		items = append(items, cause.Does)
	}
	if len(items) > 0 {
		text = append(text, wording.OtherCauses)
	}
	return text, items
}

// unexplained returns a finding for the failures that the given findings leave, if there are any.
func (b builder) unexplained(first, named []Finding) []Finding {
	one := Finding{Fault: grader.FaultUnexplained, Trace: b.trace(grader.FaultUnexplained, "goes wrong")}
	hasExample := func(f Finding) bool { return f.Trace != nil || f.Case != nil }
	switch {
	case b.Verdict == grader.Accepted && b.Counterexample != nil:
		one.Title, one.Short, one.Text = "The program fails an unscored trace", "it fails an unscored trace", []string{wording.UnscoredText}
		one.Trace = &Trace{wording.TraceTitle(*b.Counterexample, "goes wrong"), *b.Counterexample}
		return []Finding{one}
	case b.Verdict == grader.Accepted || b.Step != nil || b.Flaky != nil:
		return nil
	case len(named) > 0 && b.Remaining != nil:
		one.Title = "What is not explained"
	case slices.ContainsFunc(named, hasExample), len(named) == 0 && slices.ContainsFunc(first, hasExample):
		return nil
	case len(named) > 0 || b.Remaining == nil && (len(b.Hints) > 0 || b.NotRun > 0) || b.Error != "":
		one.Title = "An example of what fails"
	case b.FailsWhen == nil:
		one.Title = "No known mistake explains it"
		one.Text = []string{"Run the trace below, and compare each step with what your program does."}
	}
	return b.withResidual(one, len(named) > 0)
}

// withResidual adds what is known of the unexplained failures. It returns nothing if nothing is.
func (b builder) withResidual(one Finding, besideNames bool) []Finding {
	rest := cmp.Or(b.Remaining, &grader.Residual{})
	if one.Trace == nil && !besideNames && b.Counterexample != nil {
		one.Trace = &Trace{wording.TraceTitle(*b.Counterexample, "goes wrong"), *b.Counterexample}
	}
	if one.Trace == nil {
		one.Case = b.failedCase(func(c grader.CaseResult) bool { return !besideNames || b.Remaining == nil || c.Name == rest.Example })
	}
	if b.Remaining != nil {
		one.Items = rest.Words()
	}
	if b.detailed && len(b.Likeness) > 0 { // a chance resemblance could lead a student to change code that is right
		one.Items = append(one.Items, "It sometimes behaves like "+strings.Join(b.Likeness, " or ")+" from the catalogue of mistakes, but that may be a coincidence.")
	}
	switch {
	case one.Trace != nil && one.Trace.Field != "" && !strings.Contains(one.Trace.Field, " "): // a phrase such as "missing line" is no field
		one.Short = "the wrong " + one.Trace.Field + " on the trace above"
	case one.Trace != nil:
		one.Short = "the wrong reply on the trace above"
	case one.Case != nil:
		one.Short = "the case " + wording.CaseName(*one.Case)
	case len(one.Items) > 0:
		one.Short, one.Text = one.Items[0], nil
	default:
		return nil
	}
	return []Finding{one}
}

package findings

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// wrongRules returns the findings about the rules of the exercise. A result can describe one fault twice: as a cause,
// which is a mistake or a behavior, and as a rule that this cause breaks. A rule gets a finding only if it has no
// cause.
func (b builder) wrongRules() (all []Finding) {
	for _, claim := range lists.Filter(b.Mistakes, result.Claim.IsShown) {
		all = append(all, b.mistake(claim))
	}
	for i, behavior := range b.Behavior {
		f := b.behavior(result.BehaviorKey(i), behavior)
		if at := indexOf(all, behavior.Mistake); at >= 0 {
			all[at] = withDescription(all[at], f)
			continue
		}
		all = append(all, f)
	}
	for _, rule := range b.BrokenRules() {
		broken := brokenRule(rule)
		at := slices.IndexFunc(all, func(f Finding) bool {
			return slices.Contains(rule.Faults, f.Key) || f.Kind == Mistake && slices.Contains(rule.Faults, f.ID)
		})
		if at < 0 {
			// Two rules on one field in one stage, such as those on when a follower leaves, mostly break for one reason.
			isAlike := func(f Finding) bool { return f.Stage == broken.Stage && areRulesOnOneField(f, broken) }
			broken.IsMinor = broken.IsMinor || slices.ContainsFunc(all, isAlike)
			all = append(all, broken)
			continue
		}
		cause := &all[at]
		if cause.Rules == nil && (cause.Kind == Behavior || cause.Stage == "" || rule.Stage < cause.Stage) {
			cause.Stage = rule.Stage
		}
		cause.Example = cmp.Or(cause.Example, broken.Example)
		cause.Rules = append(cause.Rules, rule.ID)
	}
	return all
}

// withDescription returns the finding of a mistake with the behavior that describes it more closely.
func withDescription(mistake, behavior Finding) Finding {
	mistake.Key = behavior.Key
	mistake.Does = wording.Capitalized(behavior.Title) + "."
	mistake.Advice = behavior.Should
	mistake.Text = slices.Concat(NoteLabel.of(mistake.Does, mistake.Example.earlierFault()), behavior.Text)
	mistake.failsFrom = behavior.failsFrom
	mistake.Items = behavior.Items
	return mistake
}

func brokenRule(rule result.Rule) Finding {
	f := Finding{
		Kind: Rule, ID: rule.ID, Name: rule.ID, Key: rule.Key(), Stage: rule.Stage, rank: wrongRule,
		Text:  slices.Concat(NoteLabel.of(rule.Observed), RuleLabel.of(rule.Text)),
		Rules: []string{rule.ID},
		Does:  rule.Observed, Should: rule.Text,
		// Results of releases up to 1.15.0 have no Violation.
		Label: "the program " + cmp.Or(rule.Violation, "breaks the rule that "+rule.Text),
	}
	f.Title = f.Label
	if rule.Counterexample == nil {
		return f
	}
	f.recheck = rule.Counterexample.Trace
	// Another fault may have made the field right again. The trace would then show only that fault.
	c := cmp.Or(rule.Example, rule.Counterexample)
	expected, actual := wording.LineAt(c.Expected, c.Line), wording.LineAt(c.Actual, c.Line)
	if c.Field != "" && trial.FieldValues(expected)[c.Field] == trial.FieldValues(actual)[c.Field] {
		f.rank = consequence
		f.IsMinor = true
		return f
	}
	f.Example = exampleOfTrace(c)
	return f
}

func areRulesOnOneField(a, b Finding) bool {
	haveExamples := a.Kind == Rule && b.Kind == Rule && a.Example != nil && b.Example != nil
	return haveExamples && a.Example.Trace.Field != "" && a.Example.Trace.Field == b.Example.Trace.Field
}

func (b builder) mistake(claim result.Claim) Finding {
	f := Finding{
		Kind: Mistake, ID: claim.ID, Name: claim.ID, Key: claim.ID, rank: wrongRule,
		Stage:      cmp.Or(claim.Stage, claim.NotBegun),
		Title:      claim.Title,
		Likely:     claim.IsLikely(),
		isClassic:  claim.Classic,
		isByEffect: claim.ByEffect,
		Example:    cmp.Or(exampleOfTrace(claim.Counterexample), b.trace(claim.ID)),
		failsFrom:  claim.FailsFrom,
		Text:       HintLabel.of(claim.Hint),
		details:    slices.Concat(NoteLabel.of(claim.Does), RuleLabel.of(claim.LessonSays)),
		Label:      claim.Title, Does: claim.Does, Should: claim.LessonSays, Advice: claim.Hint,
		Explains: claim.Explains, Of: claim.Of,
		isUnwritten: slices.Contains(b.NotBegun, claim.NotBegun),
	}
	// If the real fault is a misuse of the language, the mistake's hint would send the student to code that is correct.
	if b.isLanguageMisuse() {
		f.Title = "it looks as if " + claim.Title
		f.details = append(f.details, f.Text...)
		f.Text = nil
	}
	if claim.FollowsISR {
		f.rank = consequence
		f.details = append(f.details, f.Text...)
		f.Text = NoteLabel.of("The ISR is wrong in this reply too. Correct that first, since " + claim.Fields +
			" may only follow it")
		f.Title += ", perhaps only because its ISR is wrong"
	}
	f.Text = slices.Concat(NoteLabel.of(f.Example.earlierFault()), f.Text)
	return f
}

func labeled(label, text string) string {
	if text == "" {
		return ""
	}
	return label + text
}

func (b builder) behavior(key string, behavior result.Behavior) Finding {
	f := Finding{
		Kind: Behavior, ID: behavior.Rule, Key: key, Stage: b.NextStage, rank: wrongRule,
		Label: "behaves as if " + behavior.Does, Does: behavior.Does, Should: behavior.Should,
	}
	f.Title = "the program " + f.Label
	f.Example = cmp.Or(exampleOfTrace(behavior.Counterexample), b.trace(key))
	f.Text = RuleLabel.of(behavior.Should)
	f.failsFrom = behavior.FailsFrom
	for _, cause := range behavior.Causes {
		f.Causes = append(f.Causes, cause.Does)
	}
	f.Items = f.Causes
	// A confirmed line may belong to one of the other causes, and the program may then already do what Should says.
	if f.Causes != nil && slices.ContainsFunc(b.Locations, wording.IsConfirmed) {
		f.Items = nil
		f.Text = NoteLabel.of("It would print the same if " + strings.Join(f.Causes, ", or if "))
	}
	return f
}

// analyses converts the elements of Result.Findings, which the analyses of package diagnosis have worded themselves.
func (b builder) analyses() (all []Finding) {
	for _, found := range b.Findings {
		f := Finding{
			Kind: Analysis, ID: found.ID, Key: found.ID, Title: found.Title, rank: unexplained,
			Example: exampleOfTrace(found.Counterexample),
			Text:    HintLabel.of(found.Text),
			Does:    found.Text,
			notes:   []string{found.Title},
		}
		if strings.HasPrefix(found.ID, result.FaultFurther) {
			continue // see [builder.withFurtherFailures]
		}
		if found.ID == result.FaultSize {
			f = b.asSizeFinding(f)
		}
		all = append(all, f)
	}
	return all
}

// asSizeFinding adjusts the finding that the program fails once its input exceeds some size.
func (b builder) asSizeFinding(f Finding) Finding {
	f.rank = largeInput
	f.failsFrom = b.firstStage(func(c result.CaseResult) bool { return slices.Contains(b.TooLarge, c.Name) })
	if b.Verdict == result.Accepted {
		f.Text = append(f.Text, NoteLabel.of(keepsPoints)...)
	}
	if f.Example == nil {
		return f
	}
	// In a long trace, the fault comes from the number of commands, so no command's explanation has to be shown.
	const manyCommands = 12
	if f.Example.Trace.Commands > manyCommands {
		f.Example.Notes = nil
	}
	// A program that crashes may lose replies that were still in its output buffer, so the example compares no lines.
	if f.Example.Trace.Verdict == result.RunTimeError {
		f.Example.Line = 0
		f.Example.Reasons, f.Example.Notes = nil, nil
		f.Example.Text = "the program crashes on this input"
	}
	return f
}

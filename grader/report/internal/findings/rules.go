package findings

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// wrongRules returns the named mistakes, the described behaviors and the broken rules, and lists each fault only once. If
// the mistakes and behaviors reproduce all of the output, they replace the rules that they break. Otherwise the names of
// the mistakes are guesses, and each mistake is replaced by the first rule that it breaks.
func (b builder) wrongRules() []Finding {
	var causes, rules []Finding
	claims, _ := b.splitClaims()
	for _, claim := range claims {
		causes = append(causes, b.mistake(claim))
	}
	causes = append(causes, b.behaviors()...)
	if b.IsExact() {
		return b.causesFirst(causes)
	}
	for _, rule := range b.BrokenRules() {
		if at := indexOf(rules, rule.Faults...); at >= 0 && !b.detailed {
			rules[at].keys = append(rules[at].keys, rule.Key())
			continue
		}
		finding := b.rule(rule)
		finding.keys = append(finding.keys, rule.Faults...)
		rules, causes = append(rules, finding), slices.DeleteFunc(causes, func(f Finding) bool { return finding.is(f.Name) })
	}
	return append(rules, causes...)
}

// causesFirst returns the causes in the order of the rules that they break, and then the rules without a cause.
func (b builder) causesFirst(causes []Finding) []Finding {
	var ordered, rules []Finding
	for _, rule := range b.BrokenRules() {
		finding := b.rule(rule)
		if at := indexOf(causes, rule.Faults...); at >= 0 && indexOf(ordered, rule.Faults...) < 0 {
			cause := causes[at]
			cause.stage, cause.Example = rule.Stage, cmp.Or(cause.Example, finding.Example)
			ordered, causes = append(ordered, cause), slices.Delete(causes, at, at+1)
		}
		at := indexOf(ordered, rule.Faults...)
		if at >= 0 {
			ordered[at].keys = append(ordered[at].keys, rule.Key())
		}
		if at < 0 || b.detailed {
			rules = append(rules, finding)
		}
	}
	return slices.Concat(ordered, causes, rules)
}

func (b builder) rule(rule result.Rule) Finding {
	finding := Finding{Title: strings.TrimSuffix(rule.Observed, "."), Name: rule.ID, Text: []string{"Rule: " + rule.Text + "."}}
	finding.keys, finding.stage = []string{rule.Key()}, rule.Stage
	if trace := cmp.Or(rule.Example, rule.Counterexample); trace != nil {
		finding.Example = exampleOfTrace(trace, wording.NonEmpty(trace.Field)...)
	}
	for _, key := range rule.Faults {
		if b.detailed && !b.IsExact() {
			finding.Text = append(finding.Text, "On some traces it prints what the mistake "+key+" would; your code may have another cause.")
		}
	}
	return finding
}

func (b builder) mistake(claim result.Claim) Finding {
	finding := Finding{Title: claim.Title, Name: claim.ID, Likely: !claim.Certain, keys: []string{claim.ID}, stage: claim.Stage}
	finding.Example = b.trace(claim.ID, wording.NonEmpty(strings.Split(claim.Fields, ",")...)...)
	// The hint would send the student to code that is right.
	if rest, found := strings.CutPrefix(claim.Title, "the program "); found && b.isFixedByLanguage() && !b.detailed {
		finding.Title = "the program behaves like one that " + rest
		return finding
	}
	if b.detailed {
		finding.Text = wording.NonEmpty(claim.Does, labeled("What is right: ", claim.LessonSays))
	}
	finding.Text = append(finding.Text, wording.NonEmpty(labeled("Hint: ", claim.Hint))...)
	return finding
}

func labeled(label, text string) string {
	if text == "" {
		return ""
	}
	return label + text
}

// behaviors returns the faults that are described, but have no name.
func (b builder) behaviors() (all []Finding) {
	for i, behavior := range b.Behavior {
		key := result.BehaviorKey(i)
		finding := Finding{Title: "your program behaves as if " + behavior.Does, keys: []string{key}}
		finding.Example, finding.Text = b.trace(key), []string{behavior.Should}
		// Other possible causes are not worth listing once a source line is confirmed.
		if len(behavior.Causes) > 0 && (b.detailed || !slices.ContainsFunc(b.Locations, wording.IsConfirmed)) {
			finding.Text = append(finding.Text, wording.OtherCausesIntro)
			for _, cause := range behavior.Causes {
				finding.Items = append(finding.Items, cause.Does)
			}
		}
		all = append(all, finding)
	}
	return all
}

const keepsPoints = "It passes the scored cases, and keeps its points."

// withUnexplained adds a finding for the failures that the others do not explain, if there are any.
func (b builder) withUnexplained(others []Finding) []Finding {
	finding := Finding{Title: "the program prints a wrong line", Example: b.trace(result.FaultUnexplained), keys: []string{result.FaultUnexplained}}
	hasNamed := slices.ContainsFunc(others, func(f Finding) bool { return f.Name != "" }) || len(b.Behavior) > 0
	switch {
	case wording.FailsUnscored(b.Result):
		finding.Title = "the program fails an unscored trace"
		finding.Example, finding.Text = exampleOfTrace(b.Counterexample), []string{keepsPoints}
		return append(others, finding)
	case b.Verdict == result.Accepted || b.Step != nil || b.Flaky != nil || len(b.BrokenRules()) > 0:
		return others
	case b.hasEdit(result.FaultUnexplained) && indexOf(others, result.FaultCrash) >= 0 && finding.Example != nil:
		// The edit's line must not be blamed for the crash.
		return append(others, finding)
	case (!hasNamed || b.Remaining == nil) && slices.ContainsFunc(others, func(f Finding) bool { return f.Example != nil }):
		return others
	}
	if finding.Example == nil && !hasNamed {
		finding.Example = exampleOfTrace(b.Counterexample)
	}
	if finding.Example == nil {
		isExample := func(c result.CaseResult) bool {
			return !hasNamed || b.Remaining == nil || c.Name == b.Remaining.Example
		}
		finding.Example = ExampleOfCase(b.failedCase(isExample))
	}
	switch {
	// The I/O error explains the failures, and lacks only an example.
	case !hasNamed && b.hasIOError() && len(others) > 0:
		others[0].Example, others[0].keys = finding.Example, append(finding.keys, others[0].keys...)
		return others
	case finding.Example != nil && finding.Example.Text != "":
		finding.Title = finding.Example.Text
	// Beside another finding, "a wrong HW" without an example gives the student nothing to go on.
	case finding.Example == nil && len(others) > 0 && !b.detailed && !b.hasEdit(result.FaultUnexplained):
		return others
	// A phrase with spaces, such as "the kind of reply", does not name a field.
	case b.Remaining != nil && !strings.Contains(b.Remaining.Field, " "):
		finding.Title = "the program prints a wrong " + b.Remaining.Field
	case finding.Example == nil && b.Remaining == nil:
		return others
	}
	if b.Remaining != nil && (b.detailed || finding.Example == nil) {
		finding.Text = []string{strings.Join(b.Remaining.Words(), "; ") + "."}
	}
	return append(others, finding)
}

package interchange

import (
	"fmt"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// A diagnosis is one diagnosed fault, in the form that all formats in this package use. The fault is a named mistake from the
// catalogue, a behavior (a wrong rule that has a description but no name), a broken rule of the exercise, or a
// [result.Finding].
type diagnosis struct {
	kind string // "mistake", "behavior", "rule" or "finding"
	rule string // the rule id under which SARIF reports the fault
	// summary describes the fault in one line.
	summary string
	details string // further explanation, which may have several lines
	message string // a one-line text for formats that do not show the details
	// title and description are the short and the full description of the SARIF rule.
	title, description string
}

// diagnoses returns the mistakes of a result, followed by its behaviors, its broken rules and its other findings.
func diagnoses(result result.Result) []diagnosis {
	var all []diagnosis
	for _, claim := range wording.ShownMistakes(result) {
		summary := fmt.Sprintf("%s: %s (%s)", wording.Certainty(claim), claim.Title, claim.ID)
		if claim.Of > 0 { // the counts are 0 if they were removed so as not to reveal hidden cases
			summary += fmt.Sprintf(", explains %d of %s", claim.Explains, textfmt.Plural(claim.Of, "failed case", "failed cases"))
		}
		all = append(all, diagnosis{
			kind: "mistake", rule: claim.ID, title: claim.Title, description: claim.Does,
			summary: summary, message: summary, details: joinLines(claim.Does, claim.LessonSays, claim.Hint),
		})
	}
	for _, b := range result.Behavior {
		summary := behaviorText(b)
		all = append(all, diagnosis{
			kind: "behavior", rule: "behavior/" + b.Rule, title: "the rule " + b.Rule + " is wrong", description: summary,
			summary: summary, message: summary + ". " + b.Should, details: behaviorLines(b),
		})
	}
	for _, rule := range result.BrokenRules() {
		summary := fmt.Sprintf("breaks the rule that %s (%s)", rule.Text, rule.ID)
		all = append(all, diagnosis{
			kind: "rule", rule: "rule/" + rule.ID, title: "the rule " + rule.ID + " is broken", description: summary,
			summary: summary, message: summary, details: rule.Observed,
		})
	}
	for _, f := range result.Findings {
		all = append(all, diagnosis{
			kind: "finding", rule: "finding/" + f.ID, title: f.Title, description: f.Title,
			summary: f.Title, message: wording.JoinWith(". ", f.Title, f.Text), details: f.Text,
		})
	}
	return all
}

func behaviorText(b result.Behavior) string {
	return fmt.Sprintf("behaves as if %s (%s)", b.Does, b.Rule)
}

// behaviorLines returns the details of a behavior: what the program should do, and which other faults would
// give the same output.
func behaviorLines(b result.Behavior) string {
	lines := []string{b.Should}
	if len(b.Causes) > 0 {
		lines = append(lines, wording.OtherCausesIntro)
	}
	for _, cause := range b.Causes {
		lines = append(lines, "- "+cause.Does)
	}
	return joinLines(lines...)
}

// failureText describes a failed case, followed by the diagnoses of the submission.
func failureText(result result.Result, c result.CaseResult) string {
	lines := failureLines(result, c)
	for _, d := range diagnoses(result) {
		lines = append(lines, fmt.Sprintf("%-9s %s", d.kind+":", d.summary))
	}
	return strings.Join(lines, "\n")
}

func failureLines(result result.Result, c result.CaseResult) []string {
	lines := wording.NonEmpty(wording.CaseReason(c))
	difference := wording.DifferenceOfCase(c)
	if c.Command != "" && difference.Kind != extra {
		lines = append(lines, "command:  "+c.Command)
	}
	lines = append(lines, comparisonLines("", difference)...)
	// Evidence.Replayed holds the flags with which check runs just this case. A hidden case can be replayed only with
	// result.Command, the command that graded the program, because a plain check does not have the hidden cases.
	if c.Evidence != nil && c.Evidence.Replayed != "" && (!c.Hidden || result.Command != "") {
		lines = append(lines, "replay:   "+wording.ReplayCommand(result, c.Evidence))
	}
	return lines
}

// extra is the kind of difference in which the program printed a line too many. [failureLines] omits CaseResult.Command for
// it: that is the command of the line expected at this position, which need not be the command that caused the extra line.
const extra = result.DifferenceExtra

// comparisonLines returns the expected and the actual lines of a difference, or nothing if it has neither.
func comparisonLines(indent string, d result.Difference) []string {
	if len(d.Expected)+len(d.Actual) == 0 {
		return nil
	}
	next := "\n" + indent + strings.Repeat(" ", len("expected: "))
	return strings.Split(indent+"expected: "+strings.Join(wording.ShownLines(d.Expected), next)+"\n"+
		indent+"actual:   "+strings.Join(wording.ShownLines(d.Actual), next), "\n")
}

func buildText(build *result.Build) string {
	return joinLines(build.Command, build.Output, build.Note)
}

func joinLines(texts ...string) string { return strings.Join(wording.NonEmpty(texts...), "\n") }

// runNotes returns the remarks that follow the score in GitHub's log and summary.
func runNotes(result result.Result) []string {
	return wording.NonEmpty(wording.ConfinementText(result), wording.HiddenText(result), wording.Note(result))
}

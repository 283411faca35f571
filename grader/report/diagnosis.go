package report

import (
	"cmp"
	"fmt"
	"strings"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// A diagnosis is a finding about the rules, in the words that all formats for other programs use.
type diagnosis struct {
	findings.Finding
	rule string // the rule id under which SARIF reports the fault
	// summary describes the fault in one line.
	summary string
	details string // further explanation, which may have several lines
	message string // a one-line text for formats that do not show the details
	example string // the input that shows the fault, and the wrong line
	// title and description are the short and the full description of the SARIF rule.
	title, description string
}

// explainedCases returns a clause that says how many failed cases a mistake explains, or "" if its counts would
// mislead. They are 0 for a mistake that is known only by its effect, or if they would reveal hidden cases, and they
// omit the cases that fail only by faults of output.
func explainedCases(r result.Result, f findings.Finding) string {
	if f.Of == 0 || r.Hints.Overlookable() != nil {
		return ""
	}
	return fmt.Sprintf(", explains %d of %s", f.Explains, textfmt.Plural(f.Of, "failed case", "failed cases"))
}

// diagnoses returns the findings of a result that are about the rules. The formats show the others as failed cases.
func diagnoses(r result.Result) (all []diagnosis) {
	for _, f := range findings.List(r) {
		d := diagnosis{Finding: f, rule: string(f.Kind) + "/" + f.ID, title: f.Title, details: f.Does}
		switch f.Kind {
		case findings.Mistake:
			d.rule, d.description = f.ID, f.Does
			d.summary = fmt.Sprintf("%s: %s (%s)%s", certaintyOf(f), f.Title, f.ID, explainedCases(r, f))
			d.details = joinLines(f.Does, f.Should, f.Advice)
		case findings.Behavior:
			d.title = "the rule " + f.ID + " is wrong"
			d.summary = f.Label + " (" + f.ID + ")"
			d.message = d.summary + ". " + f.Should
			d.details = f.Should
			if f.Causes != nil {
				d.details = joinLines(f.Should, wording.OtherCausesIntro, "- "+strings.Join(f.Causes, "\n- "))
			}
		case findings.Rule:
			d.title = "the rule " + f.ID + " is broken"
			d.summary = fmt.Sprintf("breaks the rule that %s (%s)", f.Should, f.ID)
		case findings.Analysis:
			d.summary = f.Title
			d.message = wording.JoinWith(". ", f.Title, f.Does)
		default:
			continue
		}
		d.message = cmp.Or(d.message, d.summary)
		d.description = cmp.Or(d.description, d.summary)
		d.example = exampleText(f.Example, "shows it")
		all = append(all, d)
	}
	return all
}

func certaintyOf(f findings.Finding) string {
	if f.Likely {
		return "likely"
	}
	return "certain"
}

// exampleText formats an example under the heading "the smallest trace that ...", which effect completes. It returns ""
// unless the example is a small trace.
func exampleText(e *findings.Example, effect string) string {
	if e == nil || e.Trace == nil {
		return ""
	}
	size := textfmt.Plural(e.Trace.Commands, "command", "commands")
	heading := fmt.Sprintf("the smallest trace that %s (%s, %s)", effect, size, wording.MinimalText(e.Trace.Minimal))
	text := heading + "\n    " + strings.Join(e.Input, "\n    ")
	if e.Line == 0 {
		return text
	}
	sentence := cmp.Or(e.Text, fmt.Sprintf("output line %d", e.Line))
	return joinLines(text, sentence, strings.Join(comparisonLines("    ", e.Difference), "\n"))
}

// failureText describes a failed case, followed by found, the [diagnoses] of the submission.
func failureText(result result.Result, c result.CaseResult, found []diagnosis, options Options) string {
	lines := failureLines(result, c, options)
	for _, d := range found {
		lines = append(lines, fmt.Sprintf("%-9s %s", d.Kind+":", d.summary))
		if c.Evidence != nil && d.Kind == findings.Mistake { // only a few cases have evidence
			lines = append(lines, wording.NonEmpty(d.Advice, d.example)...)
		}
	}
	return strings.Join(lines, "\n")
}

func failureLines(result result.Result, c result.CaseResult, options Options) []string {
	lines := wording.NonEmpty(wording.CaseReason(c))
	difference := wording.DifferenceOfCase(c)
	if c.Command != "" && difference.Kind != extra {
		lines = append(lines, "command:  "+c.Command)
	}
	lines = append(lines, comparisonLines("", difference)...)
	if command := wording.ReplayCommand(result, c, options); command != "" {
		lines = append(lines, "replay:   "+command)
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
	return wording.NonEmpty(wording.ConfinementText(result), wording.HiddenText(result), findings.Note(result))
}

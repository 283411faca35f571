package terminal

import (
	"fmt"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// maxFailures is how many failed cases are shown without --verbose, one of a
// kind.
const maxFailures = 3

func (t *text) counterexample(result grader.Result) {
	c := result.Counterexample
	if c == nil {
		return
	}
	t.title("%s trace that %s (%s, %s)", sizeText(c.Minimal), wording.CounterexampleEffect(result), wording.Plural(c.Commands, "command", "commands"), wording.MinimalText(c.Minimal))
	t.smallest(*c, len(result.Mistakes) == 0 || onlyUnwritten(result))
}

// smallest writes a small trace with the line that is wrong, and if no name says why,
// the reasoning below each command.
func (t *text) smallest(c grader.Counterexample, why bool) {
	why = why || t.options.Verbose
	apart := wording.InDialect(t.result) // so that the trace can be pasted
	for _, line := range smallestLines(c, why && !apart) {
		t.line("    %s", wording.Visible(line))
	}
	if c.Line > 1 {
		t.line("  output line %d", c.Line)
	}
	if c.Line > 0 {
		t.compared(wording.LineAt(c.Expected, c.Line), wording.LineAt(c.Actual, c.Line))
	}
	if why && apart {
		t.reasoning(c.Reasoning)
	}
	t.paste(wording.InputOf(c))
}

// paste gives the command that runs the program on the input.
func (t *text) paste(input []string) {
	if command := wording.PasteCommand(t.result, input); command != "" {
		t.line("  try it yourself\n    %s", wording.Visible(command))
	}
}

func sizeText(minimal string) string {
	if minimal == grader.Reduced {
		return "A small"
	}
	return "The smallest"
}

// smallestLines gives the input of a small trace. The reasoning has the commands too.
func smallestLines(c grader.Counterexample, why bool) []string {
	input := wording.InputOf(c)
	if !why || len(c.Reasoning) == 0 || len(input) < c.Commands {
		return input
	}
	return append(input[:len(input)-c.Commands], c.Reasoning...)
}

// residualShown says that what no name explains has a smallest trace as well.
func residualShown(result grader.Result) bool {
	shown := result.Counterexample
	if len(result.Mistakes) > 0 {
		if result.Remaining == nil {
			return false
		}
		shown = result.Remaining.Counterexample
	}
	return shown != nil && shown.Minimal != grader.Reduced
}

// failures shows failed cases, and gives how many.
func (t *text) failures(result grader.Result) (shown int) {
	wantHidden := t.options.FirstHidden
	for _, one := range result.Cases {
		if one.Verdict == grader.Accepted || one.Evidence == nil || isLongTrace(result, one) {
			continue
		}
		if t.options.Verbose || wantHidden && one.Hidden || shouldShow(result, one) && shown < t.failuresToShow(result) {
			shown++
			wantHidden = wantHidden && !one.Hidden
			t.failure(result, one)
		}
	}
	return shown
}

// failuresInAll says how many cases failed, and how to see those that are not shown.
func (t *text) failuresInAll(result grader.Result, shown int) {
	failed := 0
	for _, one := range result.Cases {
		if one.Verdict != grader.Accepted {
			failed++
		}
	}
	if shown < failed && !t.options.Verbose {
		t.line("\n%s", quiet.Sprintf("%s in all; --verbose shows each.", wording.Plural(failed, "case failed", "cases failed")))
	}
}

// shouldShow says that a failed case is worth reading in the ordinary report: one in which
// the program dies before all others; beside named mistakes that leave something
// unexplained, the example of that and nothing that they do explain;
// otherwise one of the stage to work on, since later ones can wait.
func shouldShow(result grader.Result, one grader.CaseResult) bool {
	if hasCrash(result) {
		return one.Verdict == grader.RunTimeError
	}
	if len(result.Mistakes) > 0 && result.Remaining != nil {
		return one.Name == result.Remaining.Example && one.Name != ""
	}
	return result.NextStage == "" || one.Stage == result.NextStage
}

// isLongTrace says that a case is one of the exam's long traces, for which the
// counterexample stands.
func isLongTrace(result grader.Result, one grader.CaseResult) bool {
	return result.Counterexample != nil && one.Line > 0 && len(one.Evidence.Trace) == 0
}

// failuresToShow: none is needed beside the smallest traces of all that is wrong, one
// beside a trace that is not said to be of all.
func (t *text) failuresToShow(result grader.Result) int {
	switch {
	case hasCrash(result):
		return 1
	case wording.FullyExplained(result) || residualShown(result):
		return 0
	case result.Counterexample != nil:
		return 1
	default:
		return maxFailures
	}
}

func (t *text) failure(result grader.Result, one grader.CaseResult) {
	t.title("%s: %s", wording.CaseName(one), bad.Sprint(wording.VerdictText(one.Verdict)))
	if one.Reason != "" {
		fmt.Fprint(t, t.wrapped(one.Reason, "  "))
	}
	e := one.Evidence
	crashed := one.Verdict == grader.RunTimeError
	if crashed {
		t.stderr(e.Stderr)
	}
	if one.Line > 0 {
		t.input(e.Trace)
	}
	if one.Line > 0 && !crashed {
		t.line("  output line %d", one.Line)
		t.compared(one.Expected, one.Actual)
		t.reasoning(e.Reasoning)
	}
	if !crashed {
		t.stderr(e.Stderr)
	}
	if t.options.Verbose {
		t.diff(e.Diff)
	}
	if len(e.Trace) <= maxInputLines || t.options.Verbose {
		t.paste(e.Trace)
	}
	if e.Replayed != "" && result.Command != "" {
		t.line("  %s", quiet.Sprint("Replay: "+wording.Visible(wording.ReplayCommand(result, e))))
	}
}

// maxInputLines is how many input lines are shown at the most; more only --verbose.
const maxInputLines = 30

func (t *text) input(lines []string) {
	const header = 3
	skipped := 0
	if !t.options.Verbose && len(lines) > maxInputLines {
		skipped = len(lines) - maxInputLines
	}
	t.line("  input")
	for i, line := range lines {
		if skipped > 0 && i == header {
			t.line("    … %s left out; --verbose shows all", wording.Plural(skipped, "command", "commands"))
		}
		if i < header || i >= header+skipped {
			t.line("    %s", line)
		}
	}
}

func (t *text) reasoning(lines []string) {
	if len(lines) == 0 {
		return
	}
	t.line("  why")
	for _, line := range lines {
		t.line("    %s", line)
	}
}

func (t *text) stderr(lines []string) {
	if len(lines) == 0 {
		return
	}
	t.line("  last lines on standard error")
	for _, line := range lines {
		t.line("    %s", strings.ReplaceAll(wording.Visible(line), wording.Visible("\t"), "    ")) // as in a Java stack trace
	}
}

func (t *text) diff(lines []string) {
	if len(lines) == 0 {
		return
	}
	t.line("  all lines (- expected, + printed)")
	for _, line := range lines {
		paint := quiet
		switch line[0] {
		case '-':
			paint = good
		case '+':
			paint = bad
		}
		t.line("    %s", paint.Sprint(wording.VisibleBlanks(line)))
	}
}

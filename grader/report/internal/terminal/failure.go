package terminal

import (
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// maxFailures is the number of failed cases shown without --verbose.
const maxFailures = 3

func (t *text) counterexample(result grader.Result) {
	c := result.Counterexample
	if c == nil {
		return
	}
	t.title("%s trace that %s (%s, %s)",
		sizeText(c.Minimal), wording.CounterexampleEffect(result), wording.Plural(c.Commands, "command", "commands"), wording.MinimalText(c.Minimal))
	t.smallest(*c, len(result.Mistakes) == 0 || onlyUnwritten(result))
}

// smallest writes a counterexample (a small trace on which the program fails) and its wrong output line.
// If the argument why is true, the method also explains how the rules apply to each command.
func (t *text) smallest(c grader.Counterexample, why bool) {
	why = why || t.options.Verbose
	// In a format other than that of the handout, users will paste the trace, so the explanations are
	// written after the trace instead of between its commands.
	separate := wording.InDialect(t.result)
	for _, line := range smallestLines(c, why && !separate) {
		t.line("    %s", wording.Visible(line))
	}
	if c.Line > 1 {
		t.line("  output line %d", c.Line)
	}
	if c.Line > 0 {
		t.compared(wording.LineAt(c.Expected, c.Line), wording.LineAt(c.Actual, c.Line))
	}
	if why && separate {
		t.reasoning(c.Reasoning)
	}
	t.paste(wording.InputOf(c))
}

// paste writes a shell command that runs the program on the input.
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

// smallestLines returns the input lines of a counterexample. If the argument why is true, the commands
// are replaced by c.Reasoning, which repeats each command and explains it.
func smallestLines(c grader.Counterexample, why bool) []string {
	input := wording.InputOf(c)
	if !why || len(c.Reasoning) == 0 || len(input) < c.Commands {
		return input
	}
	return append(input[:len(input)-c.Commands], c.Reasoning...)
}

// residualShown reports whether the report has a minimal counterexample for the failures that no named
// mistake explains.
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

// failures writes a selection of the failed cases and returns how many it wrote.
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

// failuresInAll writes the number of failed cases, if some were not shown.
func (t *text) failuresInAll(result grader.Result, shown int) {
	failed := len(wording.FailedCases(result))
	if shown < failed && !t.options.Verbose {
		t.line("\n%s", quiet.Sprintf("%s in all; --verbose shows each.", wording.Plural(failed, "case failed", "cases failed")))
	}
}

// shouldShow reports whether a failed case belongs in the report without --verbose. If the program
// crashed, only the crashes are shown. Otherwise, if the named mistakes leave some failures unexplained,
// only the case chosen as an example of those failures is shown. Otherwise the report shows the cases of
// the stage that the student should work on next.
func shouldShow(result grader.Result, one grader.CaseResult) bool {
	if hasCrash(result) {
		return one.Verdict == grader.RunTimeError
	}
	if len(result.Mistakes) > 0 && result.Remaining != nil {
		return one.Name == result.Remaining.Example && one.Name != ""
	}
	return result.NextStage == "" || one.Stage == result.NextStage
}

// isLongTrace reports whether a failed case is a trace of the exam, which is too long to print. The
// report shows the counterexample instead.
func isLongTrace(result grader.Result, one grader.CaseResult) bool {
	return result.Counterexample != nil && one.Line > 0 && len(one.Evidence.Trace) == 0
}

// failuresToShow returns how many failed cases to show without --verbose. It is zero if minimal
// counterexamples already show every fault. It is one after a crash, or if the counterexample may show
// only some of the faults.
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
		t.indented(one.Reason)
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

// maxInputLines is the number of input lines shown without --verbose.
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
		t.line("    %s", strings.ReplaceAll(wording.Visible(line), wording.Visible("\t"), "    ")) // Java indents stack traces with tabs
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

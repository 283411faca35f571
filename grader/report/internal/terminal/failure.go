package terminal

import (
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// smallest writes a counterexample (a small trace on which the program fails), its wrong output line, and
// how the rules apply to each command.
func (t *text) smallest(c grader.Counterexample) {
	// In a format other than that of the handout, users will paste the trace, so the explanations are
	// written after the trace instead of between its commands.
	separate := wording.InDialect(t.result)
	for _, line := range smallestLines(c, !separate) {
		t.line("    %s", wording.Visible(line))
	}
	if c.Line > 1 {
		t.line("  output line %d", c.Line)
	}
	if c.Line > 0 {
		t.compared(wording.LineAt(c.Expected, c.Line), wording.LineAt(c.Actual, c.Line))
	}
	t.stderr(c.Stderr)
	if separate {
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

// smallestLines returns the input lines of a counterexample. If the argument why is true, the commands
// are replaced by c.Reasoning, which repeats each command and explains it.
func smallestLines(c grader.Counterexample, why bool) []string {
	input := wording.InputOf(c)
	if !why || len(c.Reasoning) == 0 || len(input) < c.Commands {
		return input
	}
	return append(input[:len(input)-c.Commands], c.Reasoning...)
}

// isLongTrace reports whether a failed case is a trace of the exam, which is too long to print. The
// report shows the counterexample instead.
func isLongTrace(result grader.Result, one grader.CaseResult) bool {
	return result.Counterexample != nil && one.Line > 0 && len(one.Evidence.Trace) == 0
}

func (t *text) failure(one grader.CaseResult) {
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
	if e.Replayed != "" && t.result.Command != "" {
		t.line("  %s", quiet.Sprint("Replay: "+wording.Visible(wording.ReplayCommand(t.result, e))))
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
		t.line("    %s", withSpaces(line))
	}
}

// withSpaces returns a line of a tool's output with spaces for its tabs, with which Java indents.
func withSpaces(line string) string {
	return strings.ReplaceAll(wording.Visible(line), wording.Visible("\t"), "    ")
}

func (t *text) diff(lines []string) {
	if len(lines) == 0 {
		return
	}
	t.line("  all lines (- expected, + printed)")
	for _, line := range lines {
		paint := quiet
		switch {
		case strings.HasPrefix(line, "-"):
			paint = good
		case strings.HasPrefix(line, "+"):
			paint = bad
		}
		t.line("    %s", paint.Sprint(wording.VisibleBlanks(line)))
	}
}

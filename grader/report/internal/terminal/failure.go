package terminal

import (
	"strings"

	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
)

// counterexample writes a counterexample (a small trace on which the program fails), its wrong output line, and
// how the rules apply to each command.
func (p *printer) counterexample(c result.Counterexample) {
	// In a format other than that of the handout, users will paste the trace, so the explanations are
	// written after the trace instead of between its commands.
	separate := wording.UsesOtherDialect(p.result)
	for _, line := range counterexampleLines(c, !separate) {
		p.line("    %s", wording.Visible(line))
	}
	if c.Line > 1 {
		p.line("  output line %d", c.Line)
	}
	if c.Line > 0 {
		p.comparison(wording.LineAt(c.Expected, c.Line), wording.LineAt(c.Actual, c.Line))
	}
	p.stderr(c.Stderr)
	if separate {
		p.reasoning(c.Reasoning)
	}
	p.paste(wording.InputOf(c))
}

// paste writes a shell command that runs the program on the input.
func (p *printer) paste(input []string) {
	if command := wording.PasteCommand(p.result, input); command != "" {
		p.line("  try it yourself\n    %s", wording.Visible(command))
	}
}

// counterexampleLines returns the input lines of a counterexample. If withReasoning is set, the commands
// are replaced by c.Reasoning, which repeats each command and explains it.
func counterexampleLines(c result.Counterexample, withReasoning bool) []string {
	input := wording.InputOf(c)
	if !withReasoning || len(c.Reasoning) == 0 || len(input) < c.Commands {
		return input
	}
	return append(input[:len(input)-c.Commands], c.Reasoning...)
}

// isLongTrace reports whether a failed case is a trace of the exam, which is too long to print. The
// report shows the counterexample instead.
func isLongTrace(result result.Result, c result.CaseResult) bool {
	return result.Counterexample != nil && c.Line > 0 && len(c.Evidence.Trace) == 0
}

func (p *printer) failure(c result.CaseResult) {
	if c.Reason != "" {
		p.indented(c.Reason)
	}
	e := c.Evidence
	crashed := c.Verdict == result.RunTimeError
	if crashed {
		p.stderr(e.Stderr)
	}
	if c.Line > 0 {
		p.input(e.Trace)
	}
	if c.Line > 0 && !crashed {
		p.line("  output line %d", c.Line)
		p.comparison(c.Expected, c.Actual)
		p.reasoning(e.Reasoning)
	}
	if !crashed {
		p.stderr(e.Stderr)
	}
	if p.options.Verbose {
		p.diff(e.Diff)
	}
	if len(e.Trace) <= maxInputLines || p.options.Verbose {
		p.paste(e.Trace)
	}
	if e.Replayed != "" && p.result.Command != "" { // Replayed holds the flags that select this case
		p.line("  %s", faint.Sprint("Replay: "+wording.Visible(wording.ReplayCommand(p.result, e))))
	}
}

// maxInputLines is the number of input lines shown without --verbose.
const maxInputLines = 30

func (p *printer) input(lines []string) {
	p.line("  input")
	if p.options.Verbose || len(lines) <= maxInputLines {
		p.block("", lines)
		return
	}
	p.block("", lines[:maxInputLines])
	p.line("    … %s left out; --verbose shows all", wording.Plural(len(lines)-maxInputLines, "command", "commands"))
}

func (p *printer) reasoning(lines []string) { p.block("why", lines) }

func (p *printer) stderr(lines []string) {
	p.block("last lines on standard error", wording.MapStrings(lines, expandTabs))
}

// block writes indented lines under a heading, which may be "", or nothing if there are none.
func (p *printer) block(heading string, lines []string) {
	if len(lines) > 0 && heading != "" {
		p.line("  %s", heading)
	}
	for _, line := range lines {
		p.line("    %s", line)
	}
}

// expandTabs makes a line safe to print, and expands its tabs, which Java's stack traces use, to spaces.
func expandTabs(line string) string {
	return strings.ReplaceAll(wording.Visible(line), wording.Visible("\t"), "    ")
}

func (p *printer) diff(lines []string) {
	p.block("all lines (- expected, + printed)", wording.MapStrings(lines, func(line string) string {
		paint := faint
		switch {
		case strings.HasPrefix(line, "-"):
			paint = green
		case strings.HasPrefix(line, "+"):
			paint = red
		}
		return paint.Sprint(wording.VisibleBlanks(line))
	}))
}

package terminal

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/report/internal/findings"
)

// example writes a run: the input with its arithmetic, what differs, and the end of standard error. The sentence on
// the difference may be "".
func (p *printer) example(e *findings.Example, sentence string) {
	p.input(e)
	if sentence != "" {
		p.indented(wording.Visible(sentence) + ".")
	} else if e.Text == "" && e.Line > 1 {
		p.line("  output line %d", e.Line)
	}
	if e.Line > 0 {
		p.comparison(e.Difference)
	}
	p.block("last lines on standard error", e.Stderr[max(0, len(e.Stderr)-p.detail.output):])
	if e.Case != nil && p.options.Verbose {
		p.diff(e.Case.Evidence.Diff)
	}
}

// input writes the whole input, or nothing of it. The arithmetic of a command is beside it if that fits, and otherwise
// under it.
func (p *printer) input(e *findings.Example) {
	if len(e.Input) > p.detail.input {
		p.indented(fmt.Sprintf("The input has %d lines; --verbose shows it.", len(e.Input)))
		return
	}
	reasoned := p.reasoned(e)
	column := 0
	for _, i := range reasoned {
		column = max(column, len(e.Input[i])+len("   "))
	}
	for i, line := range e.Input {
		var reasons []string
		if slices.Contains(reasoned, i) {
			reasons = e.Reasons[i]
		}
		line, indent := "    "+wording.Visible(line), "      "
		if len(reasons) > 0 && !slices.ContainsFunc(reasons, func(reason string) bool { return len("    ")+column+len(reason) > p.width }) {
			indent = strings.Repeat(" ", len("    ")+column)
			line, reasons = padded(line, len(indent))+faint.Sprint(wording.Visible(reasons[0])), reasons[1:]
		}
		p.line("%s", line)
		for _, reason := range reasons {
			p.line("%s%s", indent, faint.Sprint(wording.Visible(reason)))
		}
	}
}

// reasoned returns the commands whose arithmetic is written: the important ones, and the latest others if there is room.
func (p *printer) reasoned(e *findings.Example) []int {
	all := slices.Sorted(maps.Keys(e.Reasons))
	for i := 0; i < len(all) && len(all) > p.detail.reasoned; {
		if slices.Contains(e.Important, all[i]) {
			i++
		} else {
			all = slices.Delete(all, i, i+1)
		}
	}
	return all
}

// howToRun writes one way to repeat a run: a check of its case, or else a shell command with the input.
func (p *printer) howToRun(e *findings.Example) {
	if e.Case != nil && e.Case.Evidence.Replayed != "" && p.result.Command != "" {
		p.line("  %s", faint.Sprint("Replay: "+wording.Visible(wording.ReplayCommand(p.result, e.Case.Evidence))))
	} else if paste := wording.PasteCommand(p.result, e.Input); paste != "" {
		p.line("  try it yourself\n    %s", wording.Visible(paste))
	}
}

// block writes indented lines under a heading, which may be "", or nothing if there are none.
func (p *printer) block(heading string, lines []string) {
	if len(lines) > 0 && heading != "" {
		p.line("  %s", heading)
	}
	for _, line := range lines {
		p.line("    %s", expandTabs(line))
	}
}

// expandTabs makes a line safe to print, and expands its tabs, which Java's stack traces use, to spaces.
func expandTabs(line string) string {
	return strings.ReplaceAll(wording.Visible(line), wording.Visible("\t"), "    ")
}

func (p *printer) diff(lines []string) {
	if len(lines) > 0 {
		p.line("  all lines (- expected, + printed)")
	}
	for _, line := range lines {
		paint := faint
		switch {
		case strings.HasPrefix(line, "-"):
			paint = green
		case strings.HasPrefix(line, "+"):
			paint = red
		}
		p.line("    %s", paint.Sprint(wording.VisibleBlanks(line)))
	}
}

package terminal

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// WriteDiff writes a unified diff for each failed case, and then the points. A diff would show more of a hidden case than
// a short report does, so only the option Verbose includes those.
func WriteDiff(w io.Writer, r result.Result, options TextOptions) error {
	if r.Build != nil || r.Verdict == result.JudgeError { // there is no output to compare
		return Write(w, r, options, Stages, Findings, Summary)
	}
	p := newPrinter(r, options, false /* isEarly */)
	hidden := 0
	for _, c := range wording.FailedCases(p.result) {
		switch {
		case c.Hidden && !options.Verbose:
			hidden++
		case c.Verdict != result.WrongAnswer:
			p.line("%s", red.Sprint(textfmt.Visible(wording.JoinWith(": ", caseTitle(c), findings.ErrorOfCase(c)))))
		default:
			p.caseDiff(c)
		}
	}
	if hidden > 0 {
		p.line("%s", textfmt.Plural(hidden, "hidden case fails", "hidden cases fail")+"; --verbose shows the diffs")
	}
	p.aboutPoints()
	p.line("%s of %s points", r.Score, r.MaxScore)
	_, err := io.WriteString(w, p.String())
	return err
}

// aboutPoints writes what the reader of a diff needs in order to understand the points. It says what was graded only if
// the command line may not tell.
func (p *printer) aboutPoints() {
	r := p.result
	if r.Chosen != "" || wording.UsesOtherDialect(r) {
		p.program()
	}
	texts := slices.Clone(r.Notes)
	if r.Chosen != "" {
		texts = lists.AppendNew(texts, r.ChosenNote())
	}
	texts = append(texts, wording.PenaltyText(r), wording.UnreadableText(r), wording.NotRunText(r))
	for _, text := range wording.NonEmpty(texts...) {
		p.line("%s", textfmt.Visible(text))
	}
}

func (p *printer) caseDiff(c result.CaseResult) {
	name := textfmt.Visible(wording.CaseName(c))
	p.line("%s\n%s", bold.Sprint("--- "+name+" expected"), bold.Sprint("+++ "+name+" actual"))
	if c.Evidence == nil || len(c.Evidence.Diff) == 0 {
		p.line("The output is too long to compare; it first differs in line %d.", c.Line)
		p.hunk(slices.Concat(prefixed("-", c.Expected), prefixed("+", c.Actual)), c.Line, c.Line)
		return
	}
	diff := c.Evidence.Diff
	for _, h := range hunksOf(diff) {
		expected, actual := countLines(diff[:h.from])
		p.hunk(diff[h.from:h.to], expected+1, actual+1)
	}
}

func prefixed(mark, line string) []string {
	if line == "" {
		return nil
	}
	return []string{mark + line}
}

// A hunk is a range of the lines of a diff.
type hunk struct{ from, to int }

// hunksOf returns the changed lines with their context.
func hunksOf(diff []string) (all []hunk) {
	const context = 3
	for i, line := range diff {
		next := hunk{max(0, i-context), min(len(diff), i+context+1)}
		switch last := len(all) - 1; {
		case strings.HasPrefix(line, " "):
		case last >= 0 && next.from <= all[last].to:
			all[last].to = next.to
		default:
			all = append(all, next)
		}
	}
	return all
}

// countLines returns how many lines of each output a part of a diff has.
func countLines(diff []string) (expected, actual int) {
	for _, line := range diff {
		if strings.IndexAny(line, " -") == 0 {
			expected++
		}
		if strings.IndexAny(line, " +") == 0 {
			actual++
		}
	}
	return expected, actual
}

// hunk writes lines of a diff that begin at the given line of each output.
func (p *printer) hunk(lines []string, firstExpected, firstActual int) {
	span := func(first, count int) string {
		if count == 0 { // an empty range is named by the line before it
			first--
		}
		return fmt.Sprintf("%d,%d", first, count)
	}
	expected, actual := countLines(lines)
	p.line("%s", faint.Sprintf("@@ -%s +%s @@", span(firstExpected, expected), span(firstActual, actual)))
	for _, line := range paintedDiff(lines) {
		p.line("%s", line)
	}
}

// paintedDiff makes the lines of a diff safe to print, and gives each the color of its side.
func paintedDiff(diff []string) (lines []string) {
	for _, line := range diff {
		mark := line[:min(1, len(line))]
		text := mark + textfmt.VisibleBlanks(line[len(mark):])
		switch mark {
		case `\`: // This is a remark of ours, and not a line of output.
			text = textfmt.Visible(line)
		case "-":
			text = green.Sprint(text)
		case "+":
			text = red.Sprint(text)
		}
		lines = append(lines, text)
	}
	return lines
}

package mistakesearch

import (
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// A Program simulates a hypothesis on traces. It yields its output line by line as data, which is much
// cheaper than text. It is not safe for concurrent use.
type Program interface {
	// Begin starts a trace, which must not change while it is played.
	Begin(trace *cases.Trace)
	// Next returns the next line, which is valid until the next call, or nil at the end.
	Next() *reference.Line
}

// AppendText appends a line as a program must print it for the trace.
func AppendText(text []byte, trace *cases.Trace, line *reference.Line) []byte {
	return trace.Model.Grammar.AppendLine(text, &trace.Config, line)
}

// comparedLine is a predicted line that was compared with a printed one.
type comparedLine struct {
	reference.Line
	wrongWords int
}

// maxCachedComparisons is how many comparisons are cached for each printed line.
const maxCachedComparisons = 8

// wrongWords counts the words in which a predicted line differs from the printed one.
func (r *Observation) wrongWords(at int, line *reference.Line) int {
	if r.compared == nil {
		r.compared = make([][]comparedLine, len(r.Printed))
	}
	cached := r.compared[at]
	for i := range cached {
		if cached[i].Equal(line) {
			return cached[i].wrongWords
		}
	}
	r.text = AppendText(r.text[:0], r.Trace, line)
	if string(r.text) == r.Printed[at] {
		r.compared[at] = slices.Insert(cached, 0, comparedLine{Line: line.Clone()})
		return 0
	}
	wrong := differingWords(string(r.text), r.Printed[at])
	if len(cached) < maxCachedComparisons {
		r.compared[at] = append(cached, comparedLine{line.Clone(), wrong})
	}
	return wrong
}

// differingWords counts the words in which two different lines differ, at least 1.
func differingWords(a, b string) int {
	count := 0
	for (a != "" || b != "") && count < tuning.maxWrongWords {
		var first, second string
		first, a, _ = strings.Cut(a, " ")
		second, b, _ = strings.Cut(b, " ")
		if first != second {
			count++
		}
	}
	return max(1, count)
}

func linesOf(program Program, trace *cases.Trace) []reference.Line {
	var lines []reference.Line
	program.Begin(trace)
	for line := program.Next(); line != nil; line = program.Next() {
		lines = append(lines, line.Clone())
	}
	return lines
}

// divergence returns the index of the first line at which a program's output differs from the given lines,
// and the program's line there. If there is no difference, the index is noDivergence.
func divergence(program Program, trace *cases.Trace, lines []reference.Line) (at int, line *reference.Line) {
	program.Begin(trace)
	for at = range lines {
		if line = program.Next(); line == nil || !lines[at].Equal(line) {
			return at, line
		}
	}
	if line = program.Next(); line != nil {
		return len(lines), line
	}
	return noDivergence, nil
}

// matchingLines counts the lines at the start of the run's output that match the given predicted lines.
func (r *Observation) matchingLines(lines []reference.Line) int {
	n := 0
	for n < len(lines) && n < len(r.Printed) && r.wrongWords(n, &lines[n]) == 0 {
		n++
	}
	return n
}

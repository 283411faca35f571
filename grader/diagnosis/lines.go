package diagnosis

import (
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Program plays traces and gives the lines that it prints one after the other, as data:
// writing them as text would cost more than finding them. It is used by one goroutine.
type Program interface {
	// Begin starts anew with a trace, which must outlive the game.
	Begin(trace *cases.Trace)
	// Next gives the next line, valid until the next call; nil says that there are no more.
	Next() *reference.Line
}

// AppendText appends a line as a program must print it for the trace.
func AppendText(text []byte, trace *cases.Trace, line *reference.Line) []byte {
	return trace.Model.Grammar.AppendLine(text, &trace.Config, line)
}

// comparedLine is a line that was held against a printed one.
type comparedLine struct {
	reference.Line
	wrongWords int
}

// mostWrongWords is from how many on one line is as unlike as another; mostCompared is how many
// wrong lines are kept for a printed one.
const mostWrongWords, mostCompared = 4, 8

// wrongWords counts the words in which a line differs from what was printed at a place. Most
// sets print one of a few lines there; these are kept, and compared as data.
func (r *Run) wrongWords(at int, line *reference.Line) int {
	if r.compared == nil {
		r.compared = make([][]comparedLine, len(r.Printed))
	}
	known := r.compared[at]
	for i := range known {
		if known[i].Equal(line) {
			return known[i].wrongWords
		}
	}
	r.text = AppendText(r.text[:0], r.Trace, line)
	if string(r.text) == r.Printed[at] {
		r.compared[at] = slices.Insert(known, 0, comparedLine{Line: line.Clone()})
		return 0
	}
	wrong := unlikeWords(string(r.text), r.Printed[at])
	if len(known) < mostCompared {
		r.compared[at] = append(known, comparedLine{line.Clone(), wrong})
	}
	return wrong
}

// unlikeWords compares two lines that differ, place by place; it gives 1 to mostWrongWords.
func unlikeWords(a, b string) int {
	unlike := 0
	for (a != "" || b != "") && unlike < mostWrongWords {
		var first, second string
		first, a, _ = strings.Cut(a, " ")
		second, b, _ = strings.Cut(b, " ")
		if first != second {
			unlike++
		}
	}
	return max(1, unlike)
}

func linesOf(program Program, trace *cases.Trace) []reference.Line {
	var lines []reference.Line
	program.Begin(trace)
	for line := program.Next(); line != nil; line = program.Next() {
		lines = append(lines, line.Clone())
	}
	return lines
}

// parting gives the first line in which a program departs from lines, or whole, and
// what it prints there, valid until it is asked for its next line.
func parting(program Program, trace *cases.Trace, lines []reference.Line) (at int, line *reference.Line) {
	program.Begin(trace)
	for at = range lines {
		if line = program.Next(); line == nil || !lines[at].Equal(line) {
			return at, line
		}
	}
	if line = program.Next(); line != nil {
		return len(lines), line
	}
	return whole, nil
}

// agreeing counts the lines at the beginning of a run that are as those given.
func (r *Run) agreeing(lines []reference.Line) int {
	n := 0
	for n < len(lines) && n < len(r.Printed) && r.wrongWords(n, &lines[n]) == 0 {
		n++
	}
	return n
}

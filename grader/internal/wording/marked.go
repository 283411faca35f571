package wording

import (
	"strings"
	"unicode/utf8"

	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// MarkedLine is an expected or actual line of output, split into parts so that a report can highlight
// where it differs from the other line. Control characters and stray spaces are replaced by visible
// symbols.
type MarkedLine struct {
	Parts  []LinePart
	Absent string // shown instead of a missing line; "" if the line exists
}

// LinePart is a piece of a MarkedLine. Wrong is true if the piece differs from the other line.
type LinePart struct {
	Text  string
	Wrong bool
}

// MarkDifference returns the expected and the actual lines of a difference, ready for display. If the difference is one line
// with a wrong value (see [HasWrongField]), the parts that differ are marked. Missing, extra and reordered lines get no
// marks.
func MarkDifference(d result.Difference) (expected, actual []MarkedLine) {
	if HasWrongField(d) {
		right, wrong := MarkLines(d.Expected[0], d.Actual[0])
		return []MarkedLine{right}, []MarkedLine{wrong}
	}
	return unmarked(d.Expected), unmarked(d.Actual)
}

func unmarked(lines []string) []MarkedLine {
	if len(lines) == 0 {
		return []MarkedLine{{Absent: "no such line"}}
	}
	var all []MarkedLine
	for _, line := range ShownLines(lines) {
		all = append(all, partsOf(line, ""))
	}
	return all
}

// MarkLines compares an expected and an actual line word by word, and returns both with the differing words marked. If the
// lines have different numbers of words, or only one each, it marks everything from the first differing character.
func MarkLines(expected, actual string) (MarkedLine, MarkedLine) {
	expected, actual = textfmt.VisibleBlanks(expected), textfmt.VisibleBlanks(actual)
	if expected == "" || actual == "" {
		return wholeLine(expected, "no further line"), wholeLine(actual, "no line")
	}
	left, right := strings.Split(expected, " "), strings.Split(actual, " ")
	if len(left) != len(right) || len(left) == 1 {
		at := commonPrefix(expected, actual)
		return partsOf(expected[:at], expected[at:]), partsOf(actual[:at], actual[at:])
	}
	return markWords(left, right), markWords(right, left)
}

func wholeLine(line, absent string) MarkedLine {
	if line == "" {
		return MarkedLine{Absent: absent}
	}
	return partsOf("", line)
}

// partsOf returns a line that consists of the unmarked text same, followed by the text different, which is marked as wrong.
// Either may be empty.
func partsOf(same, different string) MarkedLine {
	var line MarkedLine
	line.add(same, false)
	line.add(different, true)
	return line
}

func markWords(words, others []string) MarkedLine {
	var line MarkedLine
	for i, word := range words {
		if i > 0 {
			line.add(" ", false)
		}
		line.add(word, word != others[i])
	}
	return line
}

// add appends text to the line, marked if wrong is true. Unmarked text that follows an unmarked part is merged into that
// part.
func (m *MarkedLine) add(text string, wrong bool) {
	last := len(m.Parts) - 1
	switch {
	case text == "":
	case last >= 0 && !wrong && !m.Parts[last].Wrong:
		m.Parts[last].Text += text
	default:
		m.Parts = append(m.Parts, LinePart{text, wrong})
	}
}

// commonPrefix returns the length in bytes of the longest common prefix of whole runes.
func commonPrefix(a, b string) int {
	at := 0
	for at < min(len(a), len(b)) {
		r, size := utf8.DecodeRuneInString(a[at:])
		if other, _ := utf8.DecodeRuneInString(b[at:]); other != r {
			break
		}
		at += size
	}
	return min(at, len(a), len(b))
}

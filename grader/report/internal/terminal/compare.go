package terminal

import (
	"strings"
	"unicode/utf8"

	"github.com/fatih/color"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// comparison writes the expected lines above the actual ones, among the right lines of the same command. It marks only a wrong field.
func (p *printer) comparison(d result.Difference) {
	if len(d.Before) > 0 {
		p.side("matches", faint, d.Before)
	}
	if wording.HasWrongField(d) {
		p.fieldComparison(wording.ClipLine(d.Expected[0]), wording.ClipLine(d.Actual[0]))
	} else {
		p.side("expected", green, d.Expected)
		p.side("actual", red, d.Actual)
	}
	if len(d.After) > 0 {
		p.side("matches", faint, d.After)
	}
	if d.Rule != "" {
		p.indented("Rule: " + wording.Visible(d.Rule))
	}
}

func (p *printer) side(label string, paint *color.Color, lines []string) {
	for _, line := range wording.ShownLines(lines) {
		p.line("    %-8s  %s", label, paint.Sprint(wording.ClipLine(line)))
		label = ""
	}
}

// fieldComparison breaks long lines between fields.
func (p *printer) fieldComparison(expected, actual string) {
	for _, row := range alignedRows(expected, actual, p.width-len("    expected  ")) {
		p.line("    expected  %s", green.Sprint(row.expected))
		p.line("    actual    %s", red.Sprint(row.actual))
		if row.marks != "" {
			p.line("              %s", row.marks)
		}
	}
}

// row is a section of the expected line and the same section of the actual line, short enough to fit the
// terminal. Its marks field has a ^ under each character of a field that differs.
type row struct{ expected, actual, marks string }

// alignedRows pads the fields of two lines so that they line up, splits the lines into rows no wider than
// the given number of columns, and marks the fields that differ. If the lines have different numbers of
// fields, it marks everything from the first differing character.
func alignedRows(expected, actual string, columns int) []row {
	wanted, got := strings.Split(expected, " "), strings.Split(wording.VisibleBlanks(actual), " ")
	if len(wanted) != len(got) {
		return []row{unalignedRow(expected, wording.VisibleBlanks(actual))}
	}
	var rows []row
	var current row
	for i := range wanted {
		width := max(utf8.RuneCountInString(wanted[i]), utf8.RuneCountInString(got[i]))
		if current.expected != "" && utf8.RuneCountInString(current.expected)+1+width > columns {
			rows = append(rows, current.trimmed())
			current = row{}
		}
		current.add(wanted[i], got[i], width)
	}
	return append(rows, current.trimmed())
}

func (r *row) add(wanted, got string, width int) {
	if r.expected != "" {
		r.expected, r.actual, r.marks = r.expected+" ", r.actual+" ", r.marks+" "
	}
	mark := " "
	if wanted != got {
		mark = "^"
	}
	r.expected += padded(wanted, width)
	r.actual += padded(got, width)
	r.marks += strings.Repeat(mark, width)
}

func (r *row) trimmed() row {
	return row{strings.TrimRight(r.expected, " "), strings.TrimRight(r.actual, " "), strings.TrimRight(r.marks, " ")}
}

func padded(text string, width int) string {
	return text + strings.Repeat(" ", max(0, width-utf8.RuneCountInString(text)))
}

func unalignedRow(expected, actual string) row {
	wanted, got := []rune(expected), []rune(actual)
	same := 0
	for same < min(len(wanted), len(got)) && wanted[same] == got[same] {
		same++
	}
	return row{expected, actual, strings.Repeat(" ", same) + strings.Repeat("^", max(1, len(got)-same))}
}

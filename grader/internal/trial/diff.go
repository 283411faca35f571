package trial

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/internal/lists"

	"github.com/sergi/go-diff/diffmatchpatch"
)

// Diff compares the output with the expected one. It prefixes common lines with " ", missing lines with "-" and extra
// lines with "+". A line that a leniency accepts is a common one. Diff returns nil if an output has more than maxLines.
func (r *Run) Diff(maxLines int) (lines []string) {
	if max(len(r.Expected), len(r.Lines)) > maxLines {
		return nil
	}
	compared := r.NormalizedLines
	if r.isStrict {
		compared = slices.Clone(r.Lines)
	}
	lacksNewline := r.isStrict && len(compared) > 0 && slices.Contains(r.Leniencies, NoLastNewline)
	if lacksNewline {
		compared[len(compared)-1] += "\x00" // so that it equals no expected line
	}
	differ := diffmatchpatch.New()
	a, b, _ := differ.DiffLinesToRunes(joinLines(r.Expected), joinLines(compared))
	expected, printed := r.Expected, r.Lines
	for _, part := range differ.DiffMainRunes(a, b, false /* checklines */) {
		for range part.Text { // each rune stands for a line
			switch part.Type {
			case diffmatchpatch.DiffEqual:
				lines = append(lines, " "+Shortened(expected[0]))
				expected, printed = expected[1:], printed[1:]
			case diffmatchpatch.DiffDelete:
				lines = append(lines, "-"+Shortened(expected[0]))
				expected = expected[1:]
			case diffmatchpatch.DiffInsert:
				lines = append(lines, "+"+Shortened(r.withoutLenientEnd(printed[0])))
				printed = printed[1:]
			}
		}
	}
	if r.isCut {
		return append(withoutLastMissing(lines),
			fmt.Sprintf(`\ Only the first %d lines of the output were compared`, len(r.Lines)))
	}
	if lacksNewline {
		lines = append(lines, `\ No newline at end of file`)
	}
	return lines
}

// withoutLastMissing removes the missing lines after the last common one. If the output was cut, the program may have
// printed them later.
func withoutLastMissing(diff []string) []string {
	end := len(diff)
	for end > 0 && !strings.HasPrefix(diff[end-1], " ") {
		end--
	}
	rest := lists.Filter(diff[end:], func(line string) bool { return !strings.HasPrefix(line, "-") })
	return append(diff[:end], rest...)
}

func (r *Run) withoutLenientEnd(line string) string {
	if r.isStrict {
		return line
	}
	return strings.TrimSuffix(line, "\r")
}

func joinLines(lines []string) string {
	var text strings.Builder
	for _, line := range lines {
		text.WriteString(line + "\n")
	}
	return text.String()
}

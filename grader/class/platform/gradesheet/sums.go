package gradesheet

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"isrgrade/grader/internal/table"
)

// sumPattern matches a number as a spreadsheet shows it, such as 15.75, 1.234,5 or 80%, or an error in its place, such
// as the #DIV/0! of the average of an empty column.
var sumPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^-?\d[\d.,]* ?%?$|^#[A-Z/0]+!?$`) })

// rowsWithoutSums returns the rows without the sums and averages that an instructor's own list may end with.
func (l *List) rowsWithoutSums() []table.Row {
	end := len(l.Rows)
	for end > 0 && l.isRowOfSums(l.Rows[end-1]) {
		end--
	}
	return l.Rows[:end]
}

// isRowOfSums reports whether a row has only numbers and one word such as "Total". A number in a column of ids is no
// sum, because some of these words are also names.
func (l *List) isRowOfSums(row table.Row) bool {
	var words, numbers int
	for at, text := range row.Texts() {
		switch {
		case text == "":
		case isTitleOfSums(text):
			words++
		case sumPattern().MatchString(text) && !l.IsIDColumn(at):
			numbers++
		default:
			return false
		}
	}
	return words == 1 && numbers > 0
}

func isTitleOfSums(text string) bool {
	titles := []string{
		"total", "totals", "grand total", "sum", "sums", "average", "averages", "class average", "avg", "mean",
		"median", "standard deviation", "std. dev.", "std dev", "stdev", "pass rate",
		"summe", "gesamt", "durchschnitt", "mittelwert", "somme", "moyenne", "suma", "promedio", "totale", "totaal",
	}
	return slices.Contains(titles, NormalizeTitle(strings.TrimSuffix(text, ":")))
}

// isTitleOfMaximum reports whether a cell names the row in which an instructor's own list has the maximum points. The
// word "Max" alone does not, because it is also a name.
func isTitleOfMaximum(text string) bool {
	return maximumPattern().MatchString(NormalizeTitle(text))
}

var maximumPattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^(?:maximum|max(?:\.|imum)? (?:points|score|grade|marks?)|points possible|out of):?$`)
})

package report_test

import (
	"strings"
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/grader/report"
	"isrgrade/reference"
)

// Pairs are counted among the mistakes that some case exposes; an author must not take the
// count for one of all.
func TestTheMatrixSaysOfWhichMistakesItCountsThePairs(t *testing.T) {
	one, two, three := reference.Words{ID: "one"}, reference.Words{ID: "two"}, reference.Words{ID: "three"}
	table := gen.Table{
		Cases: []string{"a"}, Mistakes: []reference.Words{one, two, three},
		Exposed: [][]bool{{true}, {true}, {false}}, Unexposed: []reference.Words{three},
	}
	for _, row := range []struct {
		reason string
		pairs  []gen.Pair
		says   string
	}{
		{"all are told apart", nil, "1 case exposes 2 of 3 mistakes\n  ! no case exposes three\nthe cases distinguish all exposed mistakes"},
		{"one pair is not", []gen.Pair{{one, two}}, "among the exposed mistakes, 1 pair is not distinguished\n  ! no case distinguishes one from two"},
	} {
		table.Unseparated = row.pairs
		var text strings.Builder
		if err := report.WriteMatrixText(&text, table); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(text.String(), row.says) {
			t.Errorf("%s: it says\n%s\nwant %q in it", row.reason, text.String(), row.says)
		}
	}
}

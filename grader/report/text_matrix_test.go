package report_test

import (
	"strings"
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/grader/report"
	"isrgrade/reference"
)

// Pairs are counted only among the mistakes that some case exposes, and the text must say so.
func TestMatrixCountsPairsAmongExposedMistakes(t *testing.T) {
	one, two, three := reference.Metadata{ID: "one"}, reference.Metadata{ID: "two"}, reference.Metadata{ID: "three"}
	table := gen.Table{
		Cases: []string{"a"}, Mistakes: []reference.Metadata{one, two, three},
		Exposed: [][]bool{{true}, {true}, {false}}, Unexposed: []reference.Metadata{three},
	}
	for _, row := range []struct {
		reason string
		pairs  []gen.Pair
		says   string
	}{
		{"all pairs are distinguished", nil, "  ! no case exposes three\n\n1 case exposes 2 of 3 mistakes\nthe cases distinguish all exposed mistakes\n"},
		{"one pair is not", []gen.Pair{{one, two}}, "  ! no case distinguishes one from two\n\n1 case exposes 2 of 3 mistakes\namong the exposed mistakes, 1 pair is not distinguished\n"},
	} {
		table.Unseparated = row.pairs
		var text strings.Builder
		if err := report.WriteMatrixText(&text, table); err != nil {
			t.Fatal(err)
		}
		if !strings.HasSuffix(text.String(), row.says) {
			t.Errorf("%s: it says\n%s\nwant %q at its end", row.reason, text.String(), row.says)
		}
	}
}

package tracktest

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Row is one entry of a table-driven test: a trace, and the output expected on it from programs
// with particular mistakes. The expected output must be worked out from the handout and from the
// definition of each mistake, not by running the code.
type Row struct {
	Trace    string
	Variants []Variant // the mistakes to simulate
	Why      string    // describes the row in failure messages
}

// Variant names one variant of a mistake and gives the output expected from it. A mistake in the
// catalogue can be written in several ways; variant 0 is the main one.
type Variant struct {
	ID      string
	Variant int
	Want    string
}

// Rows simulates each variant in each row and compares its output with Variant.Want. It also checks
// that every variant other than variant 0 appears in some row. format
// converts a program's output lines to the form of Variant.Want.
func Rows(t *testing.T, model *reference.Model, rows []Row, format func(lines []string) string) {
	t.Helper()
	tried := map[reference.Mutation]bool{}
	for _, row := range rows {
		track := cases.Track{Model: model}
		trace, err := track.Parse("by hand", []byte(row.Trace))
		if err != nil {
			t.Fatalf("%s: %v", row.Why, err)
		}
		for _, v := range row.Variants {
			mutation := reference.Mutation{Entry: model.Find(v.ID), Variant: v.Variant}
			if mutation.Entry < 0 {
				t.Fatalf("%s: the catalogue has no %s", row.Why, v.ID)
			}
			tried[mutation] = true
			if got := format(slices.Concat(trace.RepliesOf(model.NewSimulator(mutation))...)); got != v.Want {
				t.Errorf("%s: variant %d of %s prints %q, want %q", row.Why, v.Variant, v.ID, got, v.Want)
			}
		}
	}
	for entry := range model.Catalogue {
		// model.Variants[entry] is the number of variants of that mistake. Variant 0 needs no row.
		for variant := 1; variant < model.Variants[entry]; variant++ {
			if !tried[reference.Mutation{Entry: entry, Variant: variant}] {
				t.Errorf("variant %d of %s has no row", variant, model.Catalogue[entry].ID)
			}
		}
	}
}

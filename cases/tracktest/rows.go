package tracktest

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Row is the expected output of some mistake variants on one trace. It is derived from
// the exercise and from what each variant changes, not from running the code.
type Row struct {
	Trace string
	Ways  []Way
	Why   string
}

// Way is one variant of a mistake. Variant 0 is the catalogue entry itself.
type Way struct {
	ID      string
	Variant int
	Want    string
}

// Rows checks the rows against the simulated programs, and that every variant has a row.
// said formats a program's output like Way.Want.
func Rows(t *testing.T, model *reference.Model, rows []Row, said func(lines []string) string) {
	t.Helper()
	tried := map[reference.Made]bool{}
	for _, row := range rows {
		track := cases.Track{Model: model}
		trace, err := track.Parse("by hand", []byte(row.Trace))
		if err != nil {
			t.Fatalf("%s: %v", row.Why, err)
		}
		for _, way := range row.Ways {
			made := reference.Made{Entry: model.Find(way.ID), Variant: way.Variant}
			if made.Entry < 0 {
				t.Fatalf("%s: the catalogue has no %s", row.Why, way.ID)
			}
			tried[made] = true
			if got := said(slices.Concat(trace.RepliesOf(model.NewPlayer(made))...)); got != way.Want {
				t.Errorf("%s: variant %d of %s prints %q, want %q", row.Why, way.Variant, way.ID, got, way.Want)
			}
		}
	}
	for entry := range model.Catalogue {
		for variant := 1; variant < model.Ways[entry]; variant++ {
			if !tried[reference.Made{Entry: entry, Variant: variant}] {
				t.Errorf("variant %d of %s has no row", variant, model.Catalogue[entry].ID)
			}
		}
	}
}

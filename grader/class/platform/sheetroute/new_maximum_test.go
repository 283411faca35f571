package sheetroute

import (
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// Student 5 has 80% and student 6 has all points. The scores were uploaded of 20, before the total became 150.
func TestWrittenGradesAreRecognizedUnderAnotherMaximum(t *testing.T) {
	fill := func(t *testing.T, known uploaded.Rows, total result.Total, cells string) Result {
		var results []assessment.Assessment
		for _, r := range []assessment.Assessment{resultOf("5", 8000), resultOf("6", 10000)} {
			results = append(results, r.In(total))
		}
		return fillWith(t, "ID,Lab (1)\n,"+total.String()+"\n"+cells, Options{Rows: known}, results...)
	}
	const converted = "5,120\n6,150\n"
	for _, test := range []struct {
		name        string
		sheets      []string
		written     string
		changedFrom string
	}{
		{"the numbers were kept", []string{"5,16\n6,20\n"}, "120 150 ", ""},
		{"that upload was skipped", []string{"5,16\n6,20\n", "5,16\n6,20\n"}, "120 150 ", ""},
		{"the numbers were converted", []string{converted}, "", ""},
		{"one was typed", []string{"5,17\n6,20\n"}, "150 ", "16 of 20"},
		{"the old number was typed after the conversion", []string{converted, "5,16\n6,150\n"}, "", "120"},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := fill(t, nil, 2000, "5,\n6,\n")
			for _, cells := range test.sheets {
				got = fill(t, got.Record.Rows, 15000, cells)
			}
			var written, changedFrom string
			for _, change := range got.Changes {
				written += change.New + " "
			}
			for _, d := range got.Differences {
				changedFrom += d.Before
			}
			if written != test.written || changedFrom != test.changedFrom {
				t.Errorf("wrote %q, and found a change from %q; want %q and %q",
					written, changedFrom, test.written, test.changedFrom)
			}
		})
	}
}

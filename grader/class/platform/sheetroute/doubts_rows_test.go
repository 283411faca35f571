package sheetroute

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
)

// resultsOfRows returns results for those of the students 5, 6 and 7 whose bit is set.
func resultsOfRows(bits int) (results []assessment.Assessment) {
	for i, id := range []string{"5", "6", "7"} {
		if bits>>i&1 == 1 {
			results = append(results, resultOf(id, 8000))
		}
	}
	return results
}

func TestTheDoubtAboutAColumnDoesNotDependOnWhichRowsGotScores(t *testing.T) {
	const (
		sheet    = "ID,Lab (1),Exam (2)\n5,,\n6,,\n7,,\n"
		everyone = 0b111
	)
	for graded := 1; graded <= everyone; graded++ {
		t.Run(fmt.Sprintf("rows %03b", graded), func(t *testing.T) {
			m := new(term)
			m.fill(t, sheet, Options{Column: "Lab"}, resultsOfRows(graded)...)
			got := m.fill(t, sheet, Options{Column: "Exam"}, resultsOfRows(everyone)...)
			if got.Text != nil || len(got.ToConfirm) != 3 {
				t.Errorf("wrote %q into another column, and asks to confirm %q", got.Text, got.ToConfirm)
			}

			got = m.fill(t, sheet, Options{Column: "Exam"}, resultsOfRows(graded)...)
			m.fill(t, sheet, Options{Column: "Exam", Replace: got.ToConfirm}, resultsOfRows(graded)...)
			if got := m.fill(t, sheet, Options{Column: "Exam"}, resultsOfRows(everyone)...); got.Text == nil {
				t.Errorf("a column that was confirmed is doubted again: %+v", got.Doubts)
			}
		})
	}
}

func TestAColumnThatWasOnlyReadIsNoOtherColumn(t *testing.T) {
	const sheet = "ID,Lab (1),Exam (2)\n5,40,\n6,50,\n7,60,\n"
	m := new(term)
	m.fill(t, sheet, Options{Column: "Lab"}, resultsOfRows(0b010)...)
	if got := m.fill(t, sheet, Options{Column: "Exam"}, resultsOfRows(0b010)...); got.Text == nil {
		t.Errorf("nothing is written: %+v", got.Doubts)
	}
}

func TestAColumnFullOfOtherGradesRaisesOneDoubt(t *testing.T) {
	const header = "ID,Lab (1),Exam (2)\n"
	for _, test := range []struct {
		name, cell        string // the cell is that of the student 7
		verify, wasFilled bool
		doubts            int
		overwrites        string
	}{
		{name: "a word is spared", cell: "ill", doubts: 1, overwrites: "5,6"},
		{name: "the results went elsewhere too", wasFilled: true, doubts: 1, overwrites: "5,6"},
		{name: "verify would advise filling it", verify: true, doubts: 1, overwrites: "5,6"},
		{name: "verify finds no empty cell", cell: "60", verify: true},
	} {
		m, results := new(term), resultsOfRows(0b111)
		if test.wasFilled {
			m.fill(t, header+"5,,\n6,,\n7,,\n", Options{Column: "Lab"}, results...)
		}
		sheet := sheetOf(t, header+"7,,"+test.cell+"\n5,,40\n6,,50\n")
		got, err := sheet.planAlone(results, Options{Column: "Exam", Rows: m.known}, test.verify)
		if err != nil || len(got.Doubts) != test.doubts || strings.Join(got.ToOverwrite, ",") != test.overwrites {
			t.Errorf("%s: doubts %+v, and would overwrite %q (%v)", test.name, got.Doubts, got.ToOverwrite, err)
		}
		// Verify needs the text to recognize a file that fill wrote.
		if (got.Text != nil) != test.verify {
			t.Errorf("%s: the text is %q", test.name, got.Text)
		}
	}
}

func TestOnlyAFillThatWritesNamesTheGradesInAnEarlierColumn(t *testing.T) {
	const header = "ID,Lab (1),Exam (2)\n"
	m, results := new(term), resultsOfRows(0b011)
	m.fill(t, header+"5,,\n6,,\n", Options{Column: "Lab"}, results...)
	if got := m.fill(t, header+"5,80,80\n6,80,80\n", Options{Column: "Exam"}, results...); got.Warnings != nil {
		t.Errorf("warns %q", got.Warnings)
	}
}

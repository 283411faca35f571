package gradebook

import (
	"fmt"
	"testing"

	"isrgrade/grader/class/assessment"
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

package grader

import (
	"strings"
	"testing"

	"isrgrade/grader/internal/residual"
)

// What remains is said of several cases, and of one without a word of "always".
func TestWhatRemainsIsSaidInWordsThatFitHowManyCasesThereAre(t *testing.T) {
	for _, row := range []struct {
		reason string
		is     Remaining
		words  string
	}{
		{"all of several", Remaining{Cases: 3, Field: "HW", Times: 3, Direction: "too low", Always: "LEO", After: "FETCH"},
			"HW is wrong in all 3 unexplained cases, always too low; the wrong HW always equals LEO; the command before the first wrong line is always FETCH"},
		{"some of several", Remaining{Cases: 3, Field: "ISR", Times: 2, Direction: "too many"},
			"ISR is wrong in 2 of the 3 unexplained cases, always too many"},
		{"one of several", Remaining{Cases: 2, Field: "ISR", Times: 1, After: "FETCH"},
			"ISR is wrong in 1 of the 2 unexplained cases; the command before the first wrong line is FETCH"},
		{"before any other command", Remaining{Cases: 2, Field: "HW", Times: 2, After: residual.NoCommand},
			"HW is wrong in all 2 unexplained cases; the first wrong line always answers the first command"},
		{"one alone", Remaining{Cases: 1, Field: "HW", Times: 1, Direction: "too high", Always: "LEO"},
			"HW is wrong in one unexplained case, too high; the wrong HW equals LEO"},
	} {
		if said := strings.Join(row.is.Words(), "; "); said != row.words {
			t.Errorf("%s:\n%s\nwant\n%s", row.reason, said, row.words)
		}
	}
}

package result

import (
	"testing"
)

// The word "always" is used only if there are several cases.
func TestResidualWords(t *testing.T) {
	for _, row := range []struct {
		reason string
		is     Residual
		words  string
	}{
		{"all of several", Residual{Cases: 3, Field: "HW", Times: 3, Direction: "too low"},
			"HW is wrong in all 3 unexplained cases, always too low"},
		{"some of several", Residual{Cases: 3, Field: "ISR", Times: 2, Direction: "too many"},
			"ISR is wrong in 2 of the 3 unexplained cases, always too many"},
		{"one of several", Residual{Cases: 2, Field: "ISR", Times: 1},
			"ISR is wrong in 1 of the 2 unexplained cases"},
		{"one alone", Residual{Cases: 1, Field: "HW", Times: 1, Direction: "too high"},
			"HW is wrong in one unexplained case, too high"},
	} {
		if got := row.is.Words(); got != row.words {
			t.Errorf("%s:\n%s\nwant\n%s", row.reason, got, row.words)
		}
	}
}

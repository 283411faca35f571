package session

import (
	"testing"
)

func TestWhichWorkLooksLikeAnotherAssignment(t *testing.T) {
	for _, test := range []struct {
		name                  string
		work                  workCounts
		hasOtherSeed, isOther bool
	}{
		{"a new seed, and most work has changed", workCounts{stayed: 1, changed: 2}, true, true},
		{"a new seed, and most students are new", workCounts{stayed: 1, added: 2}, true, true},
		{"a new seed, and half of the work is new", workCounts{stayed: 2, changed: 1, added: 1}, true, false},
		{"the same seed, and all work has changed", workCounts{changed: 2}, false, true},
		{"one student's work has stayed", workCounts{stayed: 1, changed: 9}, false, false},
		{"the only student has handed in again, and others are late", workCounts{changed: 1, added: 5}, false, false},
	} {
		if err := test.work.check("out", test.hasOtherSeed); (err != nil) != test.isOther {
			t.Errorf("%s: got %v", test.name, err)
		}
	}
}

package class

import (
	"context"
	"errors"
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

func TestOnlyAFolderWithWrittenGradesRefusesTheNextAssignment(t *testing.T) {
	t.Parallel()
	forEachTerm(t, termPlatforms{"Canvas": newCanvasPlatform}, 1, func(m *termModel) {
		isRefused := func(only ...string) bool {
			m.class.plan.Only = only
			_, err := m.class.tryRun(context.Background())
			if !errors.As(err, new(*OtherAssignmentError)) {
				m.must(err)
			}
			return err != nil
		}
		allHandIn := func() {
			m.handIn("1")
			m.handIn("2")
			m.download(m.fresh(), false)
		}
		first := m.fresh()
		if allHandIn(); isRefused() {
			m.Error("new work is refused before any grade is written")
		}
		m.fillAndUpload(m.fresh())
		if m.download(first, false); isRefused() {
			m.Error("an old download of the same assignment is refused")
		}
		if allHandIn(); !isRefused() || !isRefused("1") {
			m.Error("the next assignment is graded")
		}
	})
}

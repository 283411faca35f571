package class

import (
	"context"
	"errors"
	"testing"

	"isrgrade/grader/class/batch"
)

func TestOnlyAFolderWithWrittenGradesRefusesTheNextAssignment(t *testing.T) {
	t.Parallel()
	forEachTerm(t, termPlatforms{"Canvas": newCanvasPlatform}, 1, func(m *termModel) {
		isRefused := func(only ...string) bool {
			m.class.plan.Only = only
			_, err := m.class.tryRun(context.Background())
			if !errors.As(err, new(*batch.OtherAssignmentError)) {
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

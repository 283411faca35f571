package class

import (
	"context"
	"errors"
	"testing"

	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
)

func TestOnlyAFolderWithWrittenGradesRefusesTheNextAssignment(t *testing.T) {
	t.Parallel()
	forEachTerm(t, termPlatforms{"Canvas": newCanvasPlatform}, 1, func(m *termModel) {
		isRefused := func(only ...string) bool {
			m.class.plan.Only = only
			_, err := m.class.tryRun(context.Background())
			if !errors.As(err, new(*session.OtherAssignmentError)) {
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
		if m.class.plan.Regrade = true; !isRefused() {
			m.Error("the next assignment is graded with --regrade")
		}
		acceptNewWork(m, m.class.plan.Out)
		if allHandIn(); !isRefused() {
			m.Error("an answer about other work lets the next assignment in")
		}
		acceptNewWork(m, m.class.plan.Out)
		m.handIn("1")
		if m.download(m.fresh(), false); isRefused() {
			m.Error("accepted resubmissions are refused, because one more has arrived")
		}
	})
}

// acceptNewWork does what "decide OUT --accept" does.
func acceptNewWork(t interface{ Fatal(...any) }, out string) {
	work := folder.Folder(out).NewWork()
	work.IsAccepted = true
	if err := folder.Folder(out).WriteNewWork(work); err != nil {
		t.Fatal(err)
	}
}

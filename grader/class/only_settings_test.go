package class

import (
	"context"
	"testing"
)

func TestOnlyIsRefusedIfItWouldInvalidateOtherResults(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith("never-shrinks"), "alan.sh": scriptWith(), "grace.sh": scriptWith("hw-decreases")})
	s.plan.Grading.Suite = hiddenSuite()
	s.run()
	want, about, runs := s.reports(), s.file("state/run.json"), s.runs.Load()
	s.write("ada.sh", scriptWith())
	s.plan.Only, s.plan.Grading.Suite = []string{"ada"}, ordinarySuite()
	_, err := s.tryRun(context.Background())
	if !isRefusal(err, "(2; what differs: cases), and --only") {
		t.Fatalf("without the hidden cases the error is %v; want one that names the cases of 2 others", err)
	}
	sameReports(t, s.reports(), want)
	if s.runs.Load() != runs || s.file("state/run.json") != about {
		t.Error("something was run or written before the refusal")
	}
	s.plan.Grading.Suite = hiddenSuite()
	if report := s.run(); len(report.Changes) != 1 || report.Changes[0].ID != "ada" || report.Left != 0 {
		t.Errorf("with the same cases: changes %+v, %d left out; want only ada's change, and none left out", report.Changes, report.Left)
	}
}

package failover_test

import (
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracktest"
)

// By the handout's "Stages", a case uses no header of a later stage, no leader dies before stage 3,
// and no crash loses records before stage 5. One case is exempt, because a log can be truncated below
// its HW only if records were lost.
func TestCasesUseNoFeatureOfALaterStage(t *testing.T) {
	for _, c := range tracktest.BuiltIn(t, &track) {
		checkNoLaterFeature(t, c)
		if elr := strings.Join(c.Trace.Header(), "\n"); c.Stage == "8-elr" && !strings.Contains(elr, "ELR on") {
			t.Errorf("%s: ELR is off", c.Name)
		}
		for i, step := range c.Trace.Steps {
			line := c.Trace.Text(i)
			if isBefore(c, "3-election") && strings.Contains(strings.Join(step.Replies, " "), "EPOCH=1") {
				t.Errorf("%s: the leader changes", c.Name)
			}
			lost := strings.Contains(line, " lost ") && !strings.HasSuffix(line, " lost 0")
			if lost && isBefore(c, "5-loss") && c.Name != "4-truncation/a-shorter-log-a-lower-hw" {
				t.Errorf("%s: %s belongs to stage 5-loss", c.Name, line)
			}
		}
	}
}

func isBefore(c cases.Case, stage string) bool {
	return track.StageIndex(c.Stage) < track.StageIndex(stage)
}

// checkNoLaterFeature checks the header and the replies of a hand-written or generated trace.
func checkNoLaterFeature(t *testing.T, c cases.Case) {
	t.Helper()
	text := c.Trace.String()
	if isBefore(c, "7-min-isr") && !strings.Contains(text, "MIN_ISR 1\n") {
		t.Errorf("%s: a MIN_ISR above 1 belongs to stage 7-min-isr", c.Name)
	}
	if isBefore(c, "8-elr") && !strings.Contains(text, "ELR off\n") {
		t.Errorf("%s: ELR on belongs to stage 8-elr", c.Name)
	}
	if isBefore(c, "5-loss") && strings.Contains(text, "LOST=m") {
		t.Errorf("%s: a record is lost", c.Name)
	}
}

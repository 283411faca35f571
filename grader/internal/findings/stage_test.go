package findings

import (
	"slices"
	"testing"

	"isrgrade/grader/result"
)

func TestWhatMayComeFromAStageThatIsNotWritten(t *testing.T) {
	var b builder
	b.Stages = []result.StageResult{{ID: "3-shrink", Passed: 5, Cases: 10}, {ID: "5-rejoin", Passed: 4, Cases: 10}}
	line := []result.Location{{Evidence: result.EvidenceEdit}}
	for _, row := range []struct {
		name string
		f    Finding
		want bool
	}{
		{"a crash with a message", Finding{Kind: Crash, Stage: "5-rejoin", Cause: "KeyError"}, true},
		{"a crash without one", Finding{Kind: Crash, Stage: "5-rejoin"}, false},
		{"a crash in a stage that half passes", Finding{Kind: Crash, Stage: "3-shrink", Cause: "KeyError"}, false},
		{"a crash without a stage", Finding{Kind: Crash, Cause: "KeyError"}, false},
		{"a likely mistake", Finding{Kind: Mistake, Stage: "5-rejoin", Likely: true}, true},
		{"a certain mistake", Finding{Kind: Mistake, Stage: "5-rejoin"}, false},
		{"a classic mistake", Finding{Kind: Mistake, Stage: "5-rejoin", Likely: true, isClassic: true}, false},
		{"a mistake with a line", Finding{Kind: Mistake, Stage: "5-rejoin", Likely: true, Locations: line}, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			isKept := func(first Kind) bool {
				all := b.withUnwrittenJoined([]Finding{{Kind: first}, row.f})
				return slices.ContainsFunc(all[1:], func(f Finding) bool { return f.Kind == row.f.Kind })
			}
			if isKept(NextStage) == row.want || !isKept(Unexplained) {
				t.Errorf("kept after the next stage: %t; after a fault: %t", isKept(NextStage), isKept(Unexplained))
			}
		})
	}
}

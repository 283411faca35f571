package diagnosis_test

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

func TestACrashAndAnUnscoredFailureGetTheirCondition(t *testing.T) {
	crashes := gradertest.ProgramOf(isr.CorrectRules())
	crashes.Edit = func(_ int, output string) runner.Outcome {
		if strings.Contains(output, "NOT_ENOUGH_REPLICAS") {
			return runner.Outcome{Ending: runner.Signaled, Signal: "SIGSEGV"}
		}
		return gradertest.Printed(output)
	}
	if found := gradeProgram(t, builtInSuite(t), crashes).FailsWhen; found == nil || found.ID != "writes-refused" {
		t.Errorf("for the crash, found %+v", found)
	}
	allLarge := isr.CorrectRules()
	leaves := allLarge.Leaves
	allLarge.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		return slices.Min(c.Replicas) <= 127 && leaves(c, s, i, t)
	}
	if r := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(allLarge)); r.Verdict != result.Accepted || r.FailsWhen == nil || r.FailsWhen.ID != "id-above-127" {
		t.Errorf("for the unscored trace, %s and %+v", r.Verdict, r.FailsWhen)
	}
	if found := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(gradertest.RulesWith(t, "never-rejoins"))).FailsWhen; found != nil {
		t.Errorf("with a certain mistake, found %+v, want no condition", found)
	}
}

package diagnosis_test

import (
	"testing"
	"time"

	"isrgrade/grader"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/reference/isr/mistakes"
	"isrgrade/runner"
)

func TestResultReportsDiagnosisDeadline(t *testing.T) {
	suite := builtInSuite(t)
	for name, test := range map[string]struct {
		budget time.Duration
		want   bool
	}{
		"no time at all": {time.Nanosecond, true},
		"enough of it":   {time.Hour, false},
	} {
		t.Run(name, func(t *testing.T) {
			program := gradertest.ProgramOf(mistakes.Apply(mistakes.All()[0]))
			options := grader.Options{Limits: runner.DefaultLimits(), ExperimentTime: test.budget}
			result, err := suite.grade(t.Context(), program, options)
			if err != nil {
				t.Fatal(err)
			}
			if result.EndedByClock != test.want {
				t.Errorf("EndedByClock = %t, want %t", result.EndedByClock, test.want)
			}
		})
	}
}

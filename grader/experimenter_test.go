package grader

import (
	"testing"
	"time"

	"isrgrade/grader/internal/trial"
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
			program := programOf(mistakes.Apply(mistakes.All()[0]))
			options := Options{Limits: runner.DefaultLimits(), ExperimentTime: test.budget}
			result, err := suite.Grade(t.Context(), []runner.Runner{program}, Program{Name: "test"}, options, nil)
			if err != nil {
				t.Fatal(err)
			}
			if result.EndedByClock != test.want {
				t.Errorf("EndedByClock = %t, want %t", result.EndedByClock, test.want)
			}
		})
	}
}

func TestExperimentLimitsFollowTheSlowestRun(t *testing.T) {
	ended := func(cpu time.Duration) trial.Run {
		return trial.Run{Verdict: trial.WrongAnswer, Outcome: runner.Outcome{CPU: cpu}}
	}
	hung := trial.Run{Verdict: trial.TimeLimitExceeded, Outcome: runner.Outcome{CPU: 2 * time.Second}}
	for _, row := range []struct {
		reason string
		runs   []trial.Run
		want   time.Duration
	}{
		{"a quick program", []trial.Run{ended(time.Millisecond)}, 250 * time.Millisecond},
		{"a slow start", []trial.Run{ended(20 * time.Millisecond), ended(90 * time.Millisecond)}, 900 * time.Millisecond},
		{"a timeout is ignored", []trial.Run{ended(40 * time.Millisecond), hung}, 400 * time.Millisecond},
		{"near the limit", []trial.Run{ended(time.Second)}, 2 * time.Second},
	} {
		if got := experimentLimits(row.runs, runner.Limits{CPU: 2 * time.Second}).CPU; got != row.want {
			t.Errorf("%s: %v, want %v", row.reason, got, row.want)
		}
	}
}

func TestExperimentsStopAfterThreeTimeouts(t *testing.T) {
	e := &experimenter{runsLeft: 100, deadline: time.Now().Add(time.Hour)}
	for _, row := range []struct {
		hung  int
		spent bool
	}{{0, false}, {2, false}, {3, true}} {
		if e.timeouts = row.hung; e.Spent() != row.spent {
			t.Errorf("after %d timeouts: Spent() = %t", row.hung, e.Spent())
		}
	}
}

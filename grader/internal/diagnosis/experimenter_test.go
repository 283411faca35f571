package diagnosis

import (
	"slices"
	"testing"
	"time"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

func TestExperimentLimitsFollowTheSlowestRun(t *testing.T) {
	t.Parallel()
	ended := func(cpu time.Duration) trial.Run {
		return trial.Run{Verdict: result.WrongAnswer, Outcome: runner.Outcome{CPU: cpu}}
	}
	hung := trial.Run{Verdict: result.TimeLimitExceeded, Outcome: runner.Outcome{CPU: 2 * time.Second}}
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
	t.Parallel()
	e := &Experimenter{runsLeft: 100, deadline: time.Now().Add(time.Hour)}
	for _, row := range []struct {
		hung  int
		spent bool
	}{{0, false}, {2, false}, {3, true}} {
		if e.timeouts = row.hung; e.Spent() != row.spent {
			t.Errorf("after %d timeouts: Spent() = %t", row.hung, e.Spent())
		}
	}
}

func TestLongRunsAreKeptOnlyUpToALimit(t *testing.T) {
	t.Parallel()
	e := NewExperimenter(nil, runner.Limits{}, 0, 0)
	keep := func(input string, commands int) bool {
		trace := &cases.Trace{Steps: make([]cases.Step, commands)}
		e.keep(trial.Run{Trace: trace, Input: []byte(input)})
		return e.Latest([]byte(input)) != nil
	}
	const half = trial.MaxKeptCommands / 2
	got := []bool{keep("a", half), keep("a", half), keep("b", half), keep("c", half), keep("short", 10)}
	if want := []bool{true, true, true, false, true}; !slices.Equal(got, want) {
		t.Errorf("kept %v, want %v", got, want)
	}
}

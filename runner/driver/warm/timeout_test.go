//go:build unix

package warm

import (
	"strings"
	"testing"
	"time"

	"isrgrade/runner"
)

func TestATimeoutEndsWarmRunsOnlyIfTheProgramIsSlow(t *testing.T) {
	for _, test := range []struct {
		name  string
		fresh runner.Outcome // of the input that times out
		want  string
	}{
		{"a busy machine", runner.Outcome{CPU: 100 * time.Millisecond, Wall: 5 * time.Second}, "ab"},
		{"a slow program", runner.Outcome{CPU: 3 * time.Second}, "abcd"},
		{"a program that blocks", runner.Outcome{Ending: runner.WallLimit}, "abcd"},
	} {
		t.Run(test.name, func(t *testing.T) {
			f, spec := newFakeHost(), pythonSpec("/python", "/main.py")
			f.warm["b"], f.fresh["b"] = nil, test.fresh // the server never answers
			session := NewSession(t.Context(), Hosts{First: f}, pythonLaunch(spec), spec, runner.Limits{})
			defer session.Close()
			session.runTimeout = 10 * time.Millisecond
			r := session.Wrap([]runner.Runner{f})[0]
			for input := range strings.SplitSeq("abcd", "") {
				if _, err := r.Run(t.Context(), spec, []byte(input), runner.Limits{}); err != nil {
					t.Fatal(err)
				}
			}
			if got := strings.Join(f.freshRuns, ""); got != test.want {
				t.Errorf("fresh runs: got %s, want %s", got, test.want)
			}
		})
	}
}

func TestAProgramThatHangsOnlyInWarmRunsLosesThem(t *testing.T) {
	spec := pythonSpec("/python", "/main.py")
	session := NewSession(t.Context(), Hosts{First: newFakeHost()}, pythonLaunch(spec), spec, runner.Limits{})
	session.judgeTimeout(t.Context(), runner.Outcome{Wall: busyRunTimeout}, runner.Outcome{})
	if !session.failed {
		t.Error("the warm runs go on after the longer limit was reached too")
	}
}

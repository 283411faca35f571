package main

import (
	"os/exec"
	"slices"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

func TestIntegrationReplay(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	programs, err := loadPrograms("tuning")
	if err != nil {
		t.Fatal(err)
	}
	const fetch = "t=7 FETCH 6 offset 2"
	const trace = "LAG_MAX 9\nMIN_ISR 1\nREPLICAS 5 6\nt=0 APPEND 4\nt=1 STATUS\n> t=1 LEO=4 HW=0 ISR=5,6 WRITES=OK\n" + fetch + "\n"
	for _, test := range []struct {
		program, command, variable string
		differs, decided           bool
	}{
		{"classes/stores-offset-as-time", fetch, "followers[6].fetched_at", true, true},
		{"classes/stores-offset-as-time", "t=1 STATUS", "leader.followers[6].fetched_at", false, true},
		{"classes/stores-offset-as-time", fetch, "leader.isr", false, true},
		{"classes/stores-offset-as-time", fetch, "unknown", false, false},
		{"classes/stores-offset-as-time", "t=8 STATUS", "leader.isr", false, false},
		{"script/sent-is-received", fetch, "position['6']", true, true},
		{"script/sent-is-received", fetch, "position[6]", false, false}, // its keys are text
		{"globals/fetch-time-not-stored", fetch, "prev_time[1]", true, true},
		{"globals/fetch-time-not-stored", fetch, "prev_time[0]", false, true},
		{"tuples/times-swapped", fetch, "log.peers[6].seen", true, true},
	} {
		p := programs[slices.IndexFunc(programs, func(p program) bool { return p.name == "tuning/"+test.program })]
		differs, decided, err := replay(p, t.TempDir(), result.Divergence{Command: test.command, Variable: test.variable}, trace)
		if err != nil || differs != test.differs || decided != test.decided {
			t.Errorf("%+v: got %t, %t, %v", test, differs, decided, err)
		}
	}
}

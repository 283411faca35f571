package main

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

func TestIntegrationAShortBufferRefutesALimitOnBrokers(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("gcc"); err != nil {
		t.Skip("needs gcc")
	}
	programs, err := loadPrograms("narrow")
	if err != nil {
		t.Fatal(err)
	}
	p := programs[slices.IndexFunc(programs, func(p program) bool { return p.name == "narrow/isr/line-of-80" })]
	exercise, _ := tracks.Find(p.track)
	a := &claimAudit{program: p, exercise: &exercise, tempDir: t.TempDir()}
	if a.process, err = a.build(); err != nil {
		t.Fatal(err)
	}
	// The line of the nine brokers has 80 characters, of which the buffer holds 79.
	const trace = "LAG_MAX 2\nMIN_ISR 1\nREPLICAS 1 2 3 1000000004 1000000005 1000000006 1000000007 1000000008 1000000009\nt=0 STATUS\n"
	a.result.Findings = []result.Finding{{ID: result.FaultSize, Counterexample: &result.Counterexample{Trace: trace}}}
	for id, want := range map[string]string{"line-above-79": "", "brokers-above-8": "it passes", "line-above-110": "it fails"} {
		a.result.FailsWhen, a.refutations = &result.Condition{ID: id}, ""
		if err := a.checkSize(); err != nil || !strings.Contains(a.refutations, want) || want == "" && a.refutations != "" {
			t.Errorf("%s: got %q and the error %v, want %q", id, a.refutations, err, want)
		}
	}
}

func TestAConditionWithSeveralSizesHoldsBeyondEach(t *testing.T) {
	exercise, _ := tracks.Find(tracks.Default)
	holds := beyondAnySize(exercise.ID, &result.Condition{ID: "offset-over-31-bits", Or: []string{"time-over-31-bits"}})
	for command, want := range map[string]bool{"t=1 APPEND 3000000000": true, "t=3000000000 APPEND 1": true, "t=1 APPEND 1": false} {
		trace, err := exercise.Parse("trace", []byte("LAG_MAX 2\nMIN_ISR 1\nREPLICAS 1\n"+command+"\n"))
		if err != nil || holds(trace) != want {
			t.Errorf("%s: want %t, got the opposite or the error %v", command, want, err)
		}
	}
}

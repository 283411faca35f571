package isr_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/reference/isr"
)

func readHandout(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("../../docs/exercises/isr.md")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func handoutTraces(t *testing.T) []*cases.Trace {
	t.Helper()
	var traces []*cases.Trace
	for _, block := range regexp.MustCompile("(?s)```trace\n(.*?)```").FindAllStringSubmatch(readHandout(t), -1) {
		trace, err := track.Parse("isr.md", []byte(block[1]))
		if err != nil {
			t.Fatal(err)
		}
		traces = append(traces, trace)
	}
	return traces
}

func TestHandoutShowsTheLessonsWorkedTrace(t *testing.T) {
	worked, err := track.Load("6-high-watermark/lessons-worked-trace.trace")
	if err != nil {
		t.Fatal(err)
	}
	for _, trace := range handoutTraces(t) {
		if string(trace.Input()) == string(worked[0].Trace.Input()) {
			return
		}
	}
	t.Error("no trace of the handout has the commands of the lesson's worked trace")
}

// The handout promises that its second trace shows what the first one hides.
func TestHandoutShowsATraceThatNeedsTheSecondBranchAndTheLimit(t *testing.T) {
	traces := handoutTraces(t)
	for _, id := range []string{"no-second-branch", "shrink-at-limit"} {
		exposed := 0
		for _, trace := range traces {
			if exposes(cases.Case{Trace: trace}, gapFromMistakes(t, id).rules()) {
				exposed++
			}
		}
		if exposed != 1 {
			t.Errorf("%d of the handout's traces expose %s, want just one", exposed, id)
		}
	}
}

func TestHandoutsHighWatermarkExampleHolds(t *testing.T) {
	if !strings.Contains(readHandout(t), "have the LEOs 10 (the leader), 8 and 3, the HW is 3.") {
		t.Fatal("the example has changed; change its test as well")
	}
	trace, err := track.Parse("example.trace", []byte(`LAG_MAX 500
MIN_ISR 1
REPLICAS 1 2 3
t=0 APPEND 8
t=100 FETCH 2 offset 8
t=110 APPEND 2
t=120 FETCH 3 offset 3
t=130 STATUS
t=501 STATUS
t=510 FETCH 2 offset 6
t=520 STATUS
t=700 STATUS
t=710 APPEND 1
t=710 STATUS
`))
	if err != nil {
		t.Fatal(err)
	}
	rules, config := isr.CorrectRules(), isr.ReadConfig(&trace.Config)
	var got []int64
	for _, reply := range rules.Run(&config, isr.AllFromGeneric(trace.Commands())) {
		got = append(got, reply.HW)
	}
	if want := "[3 8 8 10 11]"; fmt.Sprint(got) != want {
		t.Errorf("the HW goes %v, the handout says %s", got, want)
	}
}

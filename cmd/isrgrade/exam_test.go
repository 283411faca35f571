package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader"
	"isrgrade/internal/tier"
)

const rightProgram = "submissions/isr/accepted/leader.c"

// wrongInARareState writes a program that is correct except in one rare state: if a lagging
// follower outside the ISR is two records behind, and the HW is at the end of the log, the
// leader's LEO at that fetch is recorded one too low.
func wrongInARareState(t *testing.T) string {
	t.Helper()
	const (
		remembers = "leader_leo_at_fetch[f] = leo[0];"
		rare      = "leader_leo_at_fetch[f] = leo[0] - (!in_isr[f] && hw == leo[0] && offset == hw - 2 && now - caught_up[f] > lag_max);"
	)
	text, err := os.ReadFile(filepath.Join(root, rightProgram))
	if err != nil {
		t.Fatal(err)
	}
	if strings.Count(string(text), remembers) != 1 {
		t.Fatalf("%s does not contain %q exactly once", rightProgram, remembers)
	}
	return writeFile(t, t.TempDir(), "leader.c", strings.Replace(string(text), remembers, rare, 1))
}

func TestIntegrationTheExamFindsARareFaultAndMinimizesItsTrace(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	program := wrongInARareState(t)
	needTools(t, program)
	if result, _ := checkJSON(t, program); result.Verdict != grader.Accepted {
		t.Fatalf("the built-in cases already find the fault (%s), so it is not rare", result.Verdict)
	}
	result, done := checkJSON(t, "--exam", "--timeout", "60s", program)
	if done.status != statusFailed || result.Exam == nil || result.Exam.Passed {
		t.Fatalf("status %d, exam %+v; want it not passed", done.status, result.Exam)
	}
	if result.Exam.Transitions < 100_000 || result.Exam.States < 5_000 {
		t.Errorf("the exam covers %d transitions of %d states", result.Exam.Transitions, result.Exam.States)
	}
	const readable = 20
	if c := result.Counterexample; c == nil || c.Minimal != grader.OneMinimal || c.Commands > readable {
		t.Errorf("counterexample %+v, want a minimal one of at most %d commands", c, readable)
	}
}

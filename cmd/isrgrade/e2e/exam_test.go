package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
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
	if r, _ := checkJSON(t, program); r.Verdict != result.Accepted {
		t.Fatalf("the built-in cases already find the fault (%s), so it is not rare", r.Verdict)
	}
	r, done := checkJSON(t, "--exam", "--timeout", "60s", program)
	if done.status != exit.Failed || r.Exam == nil || r.Exam.Passed {
		t.Fatalf("status %d, exam %+v; want it not passed", done.status, r.Exam)
	}
	if r.Exam.Transitions < 100_000 || r.Exam.States < 5_000 {
		t.Errorf("the exam covers %d transitions of %d states", r.Exam.Transitions, r.Exam.States)
	}
	const readable = 20
	if c := r.Counterexample; c == nil || c.Minimal != result.OneMinimal || c.Commands > readable {
		t.Errorf("counterexample %+v, want a minimal one of at most %d commands", c, readable)
	}
}

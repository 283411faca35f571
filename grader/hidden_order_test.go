package grader

import (
	"context"
	"slices"
	"sync"
	"testing"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

// runLog records the runs of all runners that share it.
type runLog struct {
	mutex   sync.Mutex
	started []loggedRun
	ended   int
}

type loggedRun struct {
	input      string
	secret     bool // Spec.Secret
	endedSoFar int
}

type loggingRunner struct {
	*gradertest.Program
	log *runLog
}

func (r loggingRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	w := r.log
	w.mutex.Lock()
	w.started = append(w.started, loggedRun{string(input), spec.Secret, w.ended})
	w.mutex.Unlock()
	outcome, err := r.Program.Run(ctx, spec, input, limits)
	w.mutex.Lock()
	defer w.mutex.Unlock()
	w.ended++
	return outcome, err
}

func TestGradeRunsHiddenCasesAfterAllVisibleOnesAndTellsTheRunner(t *testing.T) {
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	hidden, visible := found[:4], found[4:]
	parts := append([]Part{{ID: "hidden", Title: "hidden", Weight: 50, Hidden: true, Cases: hidden}}, StageParts(&gradertest.Exercise().Track, visible)...)
	suite, err := NewSuite(gradertest.Exercise(), parts)
	if err != nil {
		t.Fatal(err)
	}
	secret := map[string]bool{}
	for _, c := range hidden {
		secret[string(c.Trace.Input())] = true
	}
	w := &runLog{}
	runners := []runner.Runner{loggingRunner{gradertest.ProgramOf(isr.CorrectRules()), w}, loggingRunner{gradertest.ProgramOf(isr.CorrectRules()), w}}
	r, err := grade(t.Context(), suite, runners, Options{Limits: runner.DefaultLimits()})
	if err != nil || r.Verdict != result.Accepted || len(r.Cases) != len(found) {
		t.Fatalf("verdict %v of %d cases (%v)", r.Verdict, len(r.Cases), err)
	}
	if r.Cases[0].Hidden != true || r.Cases[len(r.Cases)-1].Hidden {
		t.Error("the results are not in suite order")
	}
	for _, run := range w.started {
		if run.secret != secret[run.input] {
			t.Errorf("Spec.Secret = %v, want %v", run.secret, secret[run.input])
		}
		if run.secret && run.endedSoFar < len(visible) {
			t.Errorf("a hidden case began when %d of %d visible ones had ended", run.endedSoFar, len(visible))
		}
	}
}

// Experiments derived from a hidden case, such as reruns that detect flakiness and reduced traces,
// must be secret too.
func TestExperimentsOnHiddenCasesAreSecret(t *testing.T) {
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	suite, err := NewSuite(gradertest.Exercise(), []Part{{ID: "hidden", Title: "hidden", Weight: 1, Hidden: true, Cases: found}})
	if err != nil {
		t.Fatal(err)
	}
	w := &runLog{}
	program := gradertest.ProgramOf(isr.CorrectRules())
	program.Edit = func(_ int, output string) runner.Outcome { return gradertest.Printed(output + "one line too many\n") }
	runners := []runner.Runner{loggingRunner{program, w}}
	_, err = grade(t.Context(), suite, runners, Options{Limits: runner.DefaultLimits()})
	if err != nil {
		t.Fatal(err)
	}
	if experiments := w.started[min(len(w.started), len(found)):]; len(experiments) == 0 || !slices.ContainsFunc(experiments, func(run loggedRun) bool { return run.secret }) {
		t.Fatal("no experiment was derived from a hidden case, so the test is vacuous")
	}
	for _, run := range w.started[len(found):] {
		if !run.secret {
			t.Error("an experiment derived from a hidden case is not secret")
		}
	}
}

package grader

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"isrgrade/cases"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
	"isrgrade/reference/isr/mistakes"
	"isrgrade/runner"
)

func TestARightProgramGetsAHundredPoints(t *testing.T) {
	r := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(isr.CorrectRules()))
	if r.Verdict != result.Accepted || r.Score != result.Hundred || r.MaxScore != result.Hundred {
		t.Errorf("%s, %s of %s points; want accepted, 100 of 100", r.Verdict, r.Score, r.MaxScore)
	}
	if len(r.Mistakes)+len(r.Hints)+len(r.Leniencies) > 0 || r.Counterexample != nil {
		t.Errorf("got mistakes %+v, hints %q, leniencies %q; want none", r.Mistakes, r.Hints.Strings(), r.Leniencies)
	}
}

func TestPointsOfCasesStagesAndTotalAgree(t *testing.T) {
	rules := isr.CorrectRules()
	rules.Joins = func(*isr.Config, *isr.State, int, int64) bool { return false }
	r := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(rules))
	var byCases, byStages, maxScore result.Points
	for _, c := range r.Cases {
		byCases += c.Score
	}
	for _, stage := range r.Stages {
		byStages += stage.Score
		maxScore += stage.MaxScore
	}
	if byCases != r.Score || byStages != r.Score || maxScore != result.Hundred {
		t.Errorf("cases %s, stages %s of %s, total %s", byCases, byStages, maxScore, r.Score)
	}
}

func TestStageWeightsAreThoseOfTheCases(t *testing.T) {
	r := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(isr.CorrectRules()))
	for i, stage := range gradertest.Exercise().Stages {
		if got := r.Stages[i]; got.ID != stage.ID || got.MaxScore != result.Points(stage.Weight)*point {
			t.Errorf("stage %d is %s with %s points, want %s with %d", i, got.ID, got.MaxScore, stage.ID, stage.Weight)
		}
	}
}

// endingWith returns a program that prints the correct output and then ends with the given outcome.
func endingWith(how runner.Outcome) *gradertest.Program {
	program := gradertest.ProgramOf(isr.CorrectRules())
	program.Edit = func(_ int, output string) runner.Outcome {
		outcome := how
		outcome.Stdout = []byte(output)
		return outcome
	}
	return program
}

func TestVerdictDependsOnHowTheRunEnded(t *testing.T) {
	for _, test := range []struct {
		how    runner.Outcome
		want   result.Verdict
		reason string
	}{
		{runner.Outcome{Ending: runner.Exited}, result.Accepted, ""},
		{runner.Outcome{Ending: runner.Exited, ExitCode: 3}, result.RunTimeError, "exit code 3"},
		{runner.Outcome{Ending: runner.Signaled, Signal: "SIGSEGV"}, result.RunTimeError, "SIGSEGV"},
		{runner.Outcome{Ending: runner.WallLimit, Wall: 20 * time.Second}, result.TimeLimitExceeded, "20.00 s (limit 50.00 s)"},
		{runner.Outcome{Ending: runner.CPULimit, CPU: 2 * time.Second}, result.TimeLimitExceeded, "2.00 s of CPU (limit 5.00 s)"},
		{runner.Outcome{Ending: runner.MemoryLimit, PeakRSS: 600 << 20}, result.MemoryLimitExceeded, "600.0 MiB of memory (limit 512.0 MiB)"},
		{runner.Outcome{Ending: runner.OutputLimit}, result.OutputLimitExceeded, "more than 16.0 MiB"},
	} {
		t.Run(fmt.Sprint(test.want, test.reason), func(t *testing.T) {
			result := gradeProgram(t, builtInSuite(t), endingWith(test.how))
			if result.Verdict != test.want || !strings.Contains(result.Cases[0].Reason, test.reason) {
				t.Errorf("%s, %q; want %s, %q", result.Verdict, result.Cases[0].Reason, test.want, test.reason)
			}
		})
	}
}

// brokenRunner is a runner whose Run always returns an error.
type brokenRunner struct{ *gradertest.Program }

func (brokenRunner) Run(context.Context, runner.Spec, []byte, runner.Limits) (runner.Outcome, error) {
	return runner.Outcome{}, errors.New("no more processes")
}

func TestOurOwnFaultIsNeverTheStudents(t *testing.T) {
	r := gradeProgram(t, builtInSuite(t), brokenRunner{gradertest.ProgramOf(isr.CorrectRules())})
	if r.Verdict != result.JudgeError || !strings.Contains(r.Error, "no more processes") {
		t.Errorf("verdict %s, error %q; want judge_error with the cause", r.Verdict, r.Error)
	}
	if len(r.Mistakes) > 0 || len(r.Hints) > 0 {
		t.Errorf("blames the student: %+v %q", r.Mistakes, r.Hints.Strings())
	}
}

func TestFailFastStopsAtTheFirstFailureAndSaysSo(t *testing.T) {
	suite := builtInSuite(t)
	rules := isr.CorrectRules()
	rules.Grow = func(_, n int64) int64 { return n }
	options := Options{Limits: runner.DefaultLimits(), FailFast: true}
	r, err := grade(context.Background(), suite, []runner.Runner{gradertest.ProgramOf(rules)}, options)
	if err != nil {
		t.Fatal(err)
	}
	failed := 0
	for _, c := range r.Cases {
		if c.Verdict != result.Accepted {
			failed++
		}
	}
	if failed != 1 || r.NotRun != suite.Len()-len(r.Cases) || r.NotRun == 0 {
		t.Errorf("%d failed, %d run, %d not run of %d", failed, len(r.Cases), r.NotRun, suite.Len())
	}
}

func TestNarrowedSuiteKeepsThePointsOfItsCases(t *testing.T) {
	suite := builtInSuite(t).Only(func(c cases.Case) bool { return c.Stage == "3-shrink" })
	result := gradeProgram(t, suite, gradertest.ProgramOf(isr.CorrectRules()))
	if len(result.Stages) != 1 || result.MaxScore.String() != "15" || result.Score.String() != "15" {
		t.Errorf("%d stages, %s of %s points; want one stage, 15 of 15", len(result.Stages), result.Score, result.MaxScore)
	}
}

// HiddenCases includes the cases that were skipped because grading stopped early.
func TestHiddenCasesCountWhetherTheyWereRunOrNot(t *testing.T) {
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	suite, err := NewSuite(gradertest.Exercise(), append(StageParts(&gradertest.Exercise().Track, found[1:]), Part{ID: "hidden", Title: "hidden", Weight: 50, Hidden: true, Cases: found[:1]}))
	if err != nil {
		t.Fatal(err)
	}
	silent := gradertest.ProgramOf(isr.CorrectRules())
	silent.Edit = func(int, string) runner.Outcome { return gradertest.Printed("") }
	options := Options{Limits: runner.DefaultLimits(), FailFast: true}
	result, err := grade(t.Context(), suite, []runner.Runner{silent}, options)
	if err != nil {
		t.Fatal(err)
	}
	if result.NotRun == 0 || result.HiddenCases != 1 {
		t.Errorf("%d hidden cases after a failure that left out %d cases, want 1", result.HiddenCases, result.NotRun)
	}
}

func TestCanceledGradingReturnsTheContextError(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	_, err := grade(ctx, builtInSuite(t), []runner.Runner{gradertest.ProgramOf(isr.CorrectRules())}, Options{})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("error is %v, want the context's", err)
	}
}

func TestAProgramThatAnswersDifferentlyIsFlakyAndNothingIsCertain(t *testing.T) {
	program := gradertest.ProgramOf(isr.CorrectRules())
	program.Edit = func(call int, output string) runner.Outcome {
		return gradertest.Printed(strings.ReplaceAll(output, "HW=", fmt.Sprintf("HW=%d", call)))
	}
	result := gradeProgram(t, builtInSuite(t), program)
	if result.Flaky == nil || len(result.Flaky.First) == 0 || len(result.Flaky.Second) == 0 {
		t.Fatalf("flaky is %+v, want both answers", result.Flaky)
	}
	for _, claim := range result.Mistakes {
		if claim.Certain {
			t.Errorf("%s is certain although the program is flaky", claim.ID)
		}
	}
}

// coinRunner randomly runs one of two programs each time.
type coinRunner struct {
	*gradertest.Program
	other *gradertest.Program
	coin  *rand.Rand
}

func (c *coinRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	if c.coin.IntN(2) == 0 {
		return c.other.Run(ctx, spec, input, limits)
	}
	return c.Program.Run(ctx, spec, input, limits)
}

// The program is correct in half of its runs, and wrong in only a few fields in the rest.
func TestRandomOutputIsFlaky(t *testing.T) {
	suite := builtInSuite(t)
	wrong := isr.CorrectRules()
	mistake, _ := mistakes.ByID("never-shrinks")
	mistake.Apply(&wrong)
	seeds := uint64(10)
	for seed := range seeds {
		program := &coinRunner{gradertest.ProgramOf(isr.CorrectRules()), gradertest.ProgramOf(wrong), rand.New(rand.NewPCG(seed, 0))}
		if result := gradeProgram(t, suite, program); result.Flaky == nil {
			t.Errorf("seed %d: not reported as flaky; mistakes: %+v", seed, result.Mistakes)
		}
	}
}

func TestANoteAboutOrderShowsAVisibleLine(t *testing.T) {
	trace, err := builtInSuite(t).exercise.Parse("order", []byte("LAG_MAX 5\nMIN_ISR 1\nREPLICAS 9 10\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	visible := trial.Run{Case: trial.NewCase(cases.Case{Name: "counterexample", Trace: trace}), Verdict: result.Accepted}
	printed := strings.Replace(visible.Expected[0], "ISR=9,10", "ISR=10,9", 1)
	visible.Comparison = trial.Compare(trace, visible.Expected, []byte(printed+"\n"), false)
	hidden := visible
	hidden.Hidden = true
	if got := leniencies([]trial.Run{hidden, visible}); len(got) != 1 || !strings.Contains(got[0], printed) {
		t.Errorf("got %q, want one note with %q", got, printed)
	}
	if got := leniencies([]trial.Run{hidden}); len(got) != 1 || strings.Contains(got[0], "10") {
		t.Errorf("got %q, want one note without the hidden line", got)
	}
}

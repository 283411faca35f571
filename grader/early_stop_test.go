package grader

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

// The options for grading a class and for a student's interactive check.
var (
	batchOptions       = Options{Limits: runner.DefaultLimits()}
	interactiveOptions = Options{Limits: runner.DefaultLimits(), MaxTimeouts: 2}
)

func gradeWith(t *testing.T, options Options, runners ...runner.Runner) result.Result {
	t.Helper()
	result, err := grade(context.Background(), builtInSuite(t), runners, options)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// unfinishedProgram behaves like a starter: it counts the leader's records, but its high watermark
// stays at 0.
func unfinishedProgram() *gradertest.Program {
	program := gradertest.ProgramOf(isr.CorrectRules())
	highWatermark := regexp.MustCompile(`HW=\d+ ISR=\S+`)
	program.Edit = func(_ int, output string) runner.Outcome {
		return gradertest.Printed(highWatermark.ReplaceAllString(output, "HW=0 ISR=5,6,7"))
	}
	return program
}

// stagedGrading is the outcome of grading an unfinished program, with the progress messages.
type stagedGrading struct {
	result   result.Result
	messages []string
	err      error
}

// unfinishedGrading grades the unfinished program once for all tests, because its diagnosis is
// expensive.
var unfinishedGrading = sync.OnceValue(func() (graded stagedGrading) {
	suite, err := makeBuiltIn()
	if err != nil {
		return stagedGrading{err: err}
	}
	options := interactiveOptions
	options.Tell = func(message string) { graded.messages = append(graded.messages, message) }
	graded.result, graded.err = grade(context.Background(), suite, []runner.Runner{unfinishedProgram()}, options)
	return graded
})

func gradeUnfinished(t *testing.T) stagedGrading {
	t.Helper()
	graded := unfinishedGrading()
	if graded.err != nil {
		t.Fatal(graded.err)
	}
	return graded
}

func TestAnUnfinishedProgramRunsEveryCase(t *testing.T) {
	r := gradeUnfinished(t).result
	if r.NotRun > 0 || len(r.Cases) != builtInSuite(t).Len() || r.Stages[1].Passed+r.Stages[2].Passed > 0 {
		t.Errorf("ran %d cases and skipped %d; want all, although two stages fail completely", len(r.Cases), r.NotRun)
	}
}

func TestCasesThatWereNotRunCountAsFailed(t *testing.T) {
	options := batchOptions
	options.FailFast = true
	few, all := gradeWith(t, options, unfinishedProgram()), gradeUnfinished(t).result
	if few.MaxScore != result.Hundred || few.Score > all.Score {
		t.Errorf("%s of %s points; want 100 in all and no more than the %s when every case is run", few.Score, few.MaxScore, all.Score)
	}
	notRun := 0
	for i, stage := range few.Stages {
		notRun += stage.NotRun
		if stage.Cases != all.Stages[i].Cases || stage.MaxScore != all.Stages[i].MaxScore {
			t.Errorf("%s has %d cases for %s points; want %d for %s", stage.ID, stage.Cases, stage.MaxScore, all.Stages[i].Cases, all.Stages[i].MaxScore)
		}
	}
	if notRun != few.NotRun {
		t.Errorf("the stages left out %d cases, the result says %d", notRun, few.NotRun)
	}
}

func TestTwoMistakesThatFailTwoStagesAreStillNamedForCertain(t *testing.T) {
	result := gradeWith(t, interactiveOptions, gradertest.ProgramOf(gradertest.RulesWith(t, "append-sets-leo", "hw-off-by-one")))
	if len(result.Mistakes) != 2 || !result.Mistakes[0].Certain || result.NotRun > 0 {
		t.Errorf("named %+v with %d cases left out; want both for certain", result.Mistakes, result.NotRun)
	}
}

// endlessRunner always hits the CPU limit. Each of two concurrent runs waits for the other.
type endlessRunner struct {
	*gradertest.Program
	both *sync.WaitGroup
	cpu  *[]time.Duration
	lock *sync.Mutex
}

func (e endlessRunner) Run(_ context.Context, _ runner.Spec, _ []byte, limits runner.Limits) (runner.Outcome, error) {
	e.lock.Lock()
	*e.cpu = append(*e.cpu, limits.CPU)
	e.lock.Unlock()
	e.both.Done()
	e.both.Wait()
	return runner.Outcome{Ending: runner.CPULimit, CPU: limits.CPU}, nil
}

func TestGradingStopsAfterTwoTimeouts(t *testing.T) {
	var both sync.WaitGroup
	both.Add(2)
	var cpu []time.Duration
	program := endlessRunner{gradertest.ProgramOf(isr.CorrectRules()), &both, &cpu, new(sync.Mutex)}
	options := interactiveOptions
	options.ScoreOnly = true
	r := gradeWith(t, options, program, program)
	if !slices.Equal(cpu, []time.Duration{5 * time.Second, 5 * time.Second}) {
		t.Errorf("it was run with %v of CPU time; want twice, with 5s each", cpu)
	}
	if r.Verdict != result.TimeLimitExceeded || !strings.Contains(r.Cases[0].Reason, "limit 5.00 s") {
		t.Errorf("%s, %q; want the verdict and the limit", r.Verdict, r.Cases[0].Reason)
	}
}

func TestPhasesAreAnnounced(t *testing.T) {
	got := gradeUnfinished(t).messages
	want := []string{"looking for the mistake", "judging each rule", "looking for the smallest trace"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

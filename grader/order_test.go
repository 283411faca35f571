package grader

import (
	"bytes"
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

// pairs is the number of visible cases in a pairedSuite, and of their variations.
const pairs = 7

// pairedSuite returns a small suite with visible cases, then one hidden case of its own, and then a variation of each
// visible case. Other built-in cases stand in for the variations, so that all inputs differ.
func pairedSuite(t *testing.T) *Suite {
	t.Helper()
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	found = lists.Filter(found, func(c cases.Case) bool { return len(c.Trace.Steps) < 12 })
	visible, hidden := found[:pairs], found[pairs:2*pairs+1]
	for i, original := range visible {
		hidden[i+1].VariationOf = original.Name
	}
	suite, err := NewSuite(gradertest.Exercise(), append(StageParts(&gradertest.Exercise().Track, visible), Part{ID: "hidden", Weight: 50, Hidden: true, Cases: hidden}))
	if err != nil {
		t.Fatal(err)
	}
	return suite
}

func (s *Suite) indexOfInput(input []byte) int {
	return slices.IndexFunc(s.cases, func(c trial.Case) bool { return bytes.Equal(c.Input, input) })
}

// scriptedRunner ends the nth case of a suite in the nth way, and answers any other input correctly.
type scriptedRunner struct {
	*gradertest.Program
	suite *Suite
	ways  []string
}

func (r scriptedRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	outcome, err := r.Program.Run(ctx, spec, input, limits)
	at := r.suite.indexOfInput(input)
	if at < 0 {
		return outcome, err
	}
	switch r.ways[at] {
	case "wrong":
		outcome.Stdout = bytes.Replace(outcome.Stdout, []byte("HW="), []byte("HW=1"), 1)
	case "noisy":
		outcome.Stdout = append([]byte("debug\n"), outcome.Stdout...)
	case "crashes":
		outcome.ExitCode = 1
	case "hangs":
		outcome = runner.Outcome{Ending: runner.CPULimit}
	}
	return outcome, err
}

// drawWays draws how a program ends count cases. It often ends all of them in the same way.
func drawWays(t *rapid.T, count int) []string {
	all := rapid.SampledFrom([]string{"right", "hangs", "wrong", "crashes", "noisy"})
	return rapid.SliceOfN(rapid.SampledFrom(rapid.SliceOfN(all, 1, 3).Draw(t, "possible")), count, count).Draw(t, "ways")
}

func gradeWays(t rapid.TB, suite *Suite, ways []string, options Options) result.Result {
	options.Limits = runner.DefaultLimits()
	program := scriptedRunner{gradertest.ProgramOf(isr.CorrectRules()), suite, ways}
	r, err := grade(context.Background(), suite, []runner.Runner{program}, options)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// A slowRunner takes some seconds for each case, and records the order of the cases. Use it with package synctest.
type slowRunner struct {
	scriptedRunner
	seconds []int
	order   []int
}

func (r *slowRunner) Run(
	ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits,
) (runner.Outcome, error) {
	at := r.suite.indexOfInput(input)
	if at >= 0 {
		select {
		case <-time.After(time.Duration(r.seconds[at]) * time.Second):
			r.order = append(r.order, at)
		case <-ctx.Done():
		}
	}
	return r.scriptedRunner.Run(ctx, spec, input, limits)
}

// runWithDeadline scores a program that has 1,000 seconds, and returns the cases that it has finished, in their order.
func runWithDeadline(suite *Suite, ways []string, seconds []int, options Options) (result.Result, []int) {
	ctx, cancel := context.WithTimeout(context.Background(), 1000*time.Second)
	defer cancel()
	options.Limits = runner.DefaultLimits()
	program := &slowRunner{seconds: seconds}
	program.scriptedRunner = scriptedRunner{gradertest.ProgramOf(isr.CorrectRules()), suite, ways}
	grading := suite.Begin(ctx, []runner.Runner{program}, Program{}, options)
	defer grading.Close()
	runs, _ := grading.Run(ctx, nil) // the only error is the deadline
	return grading.Score(runs), program.order
}

func TestVariationsArePairedOnceAProgramHasProvedSlow(t *testing.T) {
	// The cases 0 to 6 are visible, 7 is the instructor's own, and 8 to 14 are the variations.
	suite := pairedSuite(t)
	for name, test := range map[string]struct{ seconds, want []int }{
		"quick": {[]int{1, 1, 1, 1, 1, 1, 1}, []int{0, 1, 2, 3, 4, 5, 6, 8, 9, 10, 11, 12, 13, 14, 7}},
		"slow in the first": {[]int{101, 1, 1, 1, 1, 1, 1},
			[]int{0, 1, 2, 8, 9, 10, 3, 11, 4, 12, 5, 13, 6, 14, 7}},
		"slow in a later one": {[]int{1, 1, 1, 1, 101, 1, 1},
			[]int{0, 1, 2, 3, 4, 8, 9, 10, 11, 12, 5, 13, 6, 14, 7}},
		"cut by the deadline":   {[]int{99, 99, 99, 99, 99, 99, 99}, []int{0, 1, 2, 8, 9, 10, 3, 11, 4, 12}},
		"quick, slow, then cut": {[]int{1, 1, 1, 240, 240, 240, 240}, []int{0, 1, 2, 3, 8, 9, 10, 11, 4, 12}},
	} {
		synctest.Test(t, func(t *testing.T) {
			seconds := slices.Concat(test.seconds, []int{1}, test.seconds)
			options := Options{PairVariations: true, HopelessAfter: 3}
			r, order := runWithDeadline(suite, make([]string, len(seconds)), seconds, options)
			if !slices.Equal(order, test.want) || r.NotRun != len(seconds)-len(test.want) {
				t.Errorf("%s: the order is %v, want %v; %d cases were not run", name, order, test.want, r.NotRun)
			}
		})
	}
}

func TestPairingVariationsDoesNotChangeTheResult(t *testing.T) {
	suite := pairedSuite(t)
	rapid.Check(t, func(t *rapid.T) {
		ways := slices.Concat(drawWays(t, pairs), drawWays(t, pairs+1))
		options := Options{HopelessAfter: rapid.IntRange(0, pairs+2).Draw(t, "hopeless after")}
		seconds := make([]int, len(ways))
		seconds[rapid.IntRange(0, pairs).Draw(t, "slow case")] = 200
		rapid.SyncTest(t, func(t *rapid.T) {
			want, _ := runWithDeadline(suite, ways, seconds, options)
			options.PairVariations = true
			if got, _ := runWithDeadline(suite, ways, seconds, options); !reflect.DeepEqual(got, want) {
				t.Fatalf("with pairs:\n%+v\nwithout:\n%+v", got, want)
			}
		})
	})
}

// seenOnGradescope returns what a student sees while the hidden cases are not shown.
func seenOnGradescope(t rapid.TB, r result.Result, show result.Show) string {
	var text bytes.Buffer
	if err := report.WriteGradescope(&text, r, report.GradescopeOptions{Show: show, Hidden: "after_published"}); err != nil {
		t.Fatal(err)
	}
	var document struct {
		Output string
		Tests  []json.RawMessage
	}
	if err := json.Unmarshal(text.Bytes(), &document); err != nil {
		t.Fatal(err)
	}
	seen := document.Output
	for _, test := range document.Tests {
		if !strings.Contains(string(test), `"after_published"`) {
			seen += string(test)
		}
	}
	return seen
}

func TestSampledWhatGradescopeShowsAtOnceDoesNotDependOnHiddenCases(t *testing.T) {
	suite := pairedSuite(t)
	options := Options{PairVariations: true, DiagnoseVisibleOnly: true, EvidenceForAll: true, HopelessAfter: 5, ExperimentRuns: 5}
	programs := rapid.Custom(func(t *rapid.T) []string { return slices.Concat(drawWays(t, pairs), drawWays(t, pairs+1)) })
	for round := range tier.Rounds(t, 15, 100) {
		seed := int(tier.SeedFrom(round))
		ways := programs.Example(seed)
		passing := gradeWays(t, suite, slices.Concat(ways[:pairs], slices.Repeat([]string{"right"}, pairs+1)), options)
		other := gradeWays(t, suite, ways, options)
		for _, show := range result.Shows() {
			if got, want := seenOnGradescope(t, other, show), seenOnGradescope(t, passing, show); got != want {
				t.Fatalf("%v, %s: a student sees\n%s\nand, if every hidden case passes,\n%s", ways, show, got, want)
			}
		}
	}
}

func TestAHiddenCaseHasItsTraceEvenIfNoLineIsWrong(t *testing.T) {
	suite := pairedSuite(t)
	run := trial.Run{Case: suite.cases[pairs], Verdict: result.RunTimeError}
	if got := strings.Join(suite.EvidenceOf(&run).Trace, "\n") + "\n"; got != string(run.Input) {
		t.Errorf("the trace is %q, want %q", got, run.Input)
	}
}

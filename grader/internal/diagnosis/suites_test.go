package diagnosis_test

import (
	"context"
	"os"
	"slices"
	"sync"
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/grader/internal/diagnosis"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/internal/testing/faults"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// The tests of package diagnosis_test grade simulated programs as "isrgrade check" does, and check the findings in the
// result.

const totalPoints result.Points = 100_00 // in hundredths

// A testSuite is a suite together with what the tests need to predict its findings.
type testSuite struct {
	*grader.Suite
	exercise *gen.Exercise
	cases    []trial.Case
	analyzed *diagnosis.Exercise
}

func (s *testSuite) engine() *mistakesearch.Engine { return s.analyzed.Engine() }

// grade grades the program that a runner simulates. The command must exist, but the runner does not start it.
func (s *testSuite) grade(ctx context.Context, program runner.Runner, options grader.Options) (result.Result, error) {
	g := submission.Grader{Suite: s.Suite, Options: options, Local: true}
	return g.Grade(ctx, []runner.Runner{program}, toolchain.Submission{Command: os.Args[:1]}, "test", nil)
}

func newSuite(exercise *gen.Exercise, parts []grader.Part) (_ *testSuite, err error) {
	s := &testSuite{exercise: exercise}
	for _, part := range parts {
		for _, c := range part.Cases {
			s.cases = append(s.cases, trial.NewCase(c))
		}
	}
	if s.Suite, err = grader.NewSuite(exercise, parts); err != nil {
		return nil, err
	}
	s.analyzed = diagnosis.NewExercise(exercise)
	return s, nil
}

// makeSuites builds each track's suite of built-in cases once, so that the tests share its caches.
var makeSuites = sync.OnceValues(func() (suites []*testSuite, _ error) {
	for _, exercise := range tracks.Exercises() {
		found, err := exercise.BuiltIn()
		if err != nil {
			return nil, err
		}
		suite, err := newSuite(&exercise, grader.StageParts(&exercise.Track, found))
		if err != nil {
			return nil, err
		}
		suites = append(suites, suite)
	}
	return suites, nil
})

// forEachTrack runs test as a subtest for each track's suite.
func forEachTrack(t *testing.T, test func(*testing.T, *testSuite)) {
	t.Helper()
	suites, err := makeSuites()
	if err != nil {
		t.Fatal(err)
	}
	for _, suite := range suites {
		t.Run(suite.exercise.ID, func(t *testing.T) { test(t, suite) })
	}
}

// builtInSuite returns the suite of the track isr.
func builtInSuite(t testing.TB) *testSuite { return suiteOfTrack(t, "isr") }

func suiteOfTrack(t testing.TB, id string) *testSuite {
	t.Helper()
	suites, err := makeSuites()
	if err != nil {
		t.Fatal(err)
	}
	return suites[slices.IndexFunc(suites, func(s *testSuite) bool { return s.exercise.ID == id })]
}

func gradeProgram(t testing.TB, suite *testSuite, program runner.Runner) result.Result {
	t.Helper()
	return gradeWith(t, suite, program, grader.Options{Limits: runner.DefaultLimits()})
}

func gradeWith(t testing.TB, suite *testSuite, program runner.Runner, options grader.Options) result.Result {
	t.Helper()
	r, err := suite.grade(t.Context(), program, options)
	if err != nil {
		t.Fatal(err)
	}
	checkFirstFinding(t, r)
	checkNoFaultTwice(t, r)
	if err := faults.CheckExamples(&suite.exercise.Track, r, nil); err != nil {
		t.Error(err)
	}
	return r
}

// checkNoFaultTwice checks that a report which names the stage to write next does not list a missing rule of that
// stage, or the mistake in its heading, as a further fault.
func checkNoFaultTwice(t testing.TB, r result.Result) {
	t.Helper()
	all := findings.Of(r, false /* detailed */).Findings
	for _, next := range findings.OfKind(all, findings.NextStage) {
		for _, claim := range r.Mistakes {
			isListed := slices.ContainsFunc(all, func(f findings.Finding) bool {
				return f.Kind == findings.Mistake && f.ID == claim.ID
			})
			if isListed && (claim.NotBegun == next.Stage || claim.ID == next.Covers) {
				t.Errorf("%s is listed beside %q", claim.ID, next.Heading())
			}
		}
	}
}

// checkFirstFinding checks what holds for every wrong program: its first finding has an input, from which a report
// builds the command to try it, and the lines that differ unless the run ended badly.
func checkFirstFinding(t testing.TB, r result.Result) {
	t.Helper()
	all := findings.Of(r, false /* detailed */).Findings
	if r.Verdict == result.Accepted || r.FailedHiddenCase() {
		return
	}
	if len(all) == 0 {
		t.Fatal("a wrong program has no finding")
	}
	example := all[0].Example
	if example == nil || len(example.Input) == 0 {
		t.Fatalf("the first finding has no input: %s", all[0].Heading())
	}
	if example.Verdict() == result.WrongAnswer && len(example.Expected)+len(example.Actual) == 0 {
		t.Errorf("the first finding has no expected or actual line: %s", all[0].Heading())
	}
}

package diagnosis_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/testing/faults"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
)

// courseRunner is a program in the course's dialect that simulates entries of the handout's
// catalogue, which lists the behaviors that the course leaves unspecified as mistakes.
type courseRunner struct {
	faults.Runner
	ids []string
}

func (r *courseRunner) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	trace, err := r.Exercise.Parse("input", input)
	if err != nil {
		return runner.Outcome{}, err
	}
	return r.answer(trace)
}

func (r *courseRunner) answer(trace *cases.Trace) (runner.Outcome, error) {
	handout := gradertest.Exercise()
	mutations, err := handout.ParseMutations(r.ids...)
	lines := slices.Concat(trace.RepliesOf(handout.NewSimulator(mutations...))...)
	return gradertest.Printed(strings.Join(lines, "\n")), err
}

func courseSuite(t *testing.T) *testSuite {
	t.Helper()
	exercise, _ := tracks.Find("isr")
	var err error
	if exercise.Track, err = dialect.Open(exercise.Track, dialect.Course); err != nil {
		t.Fatal(err)
	}
	found, err := exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	suite, err := newSuite(&exercise, grader.StageParts(&exercise.Track, found))
	if err != nil {
		t.Fatal(err)
	}
	return suite
}

// isObservable reports whether removing id from the mistakes in all changes the output on some
// case. One mistake can mask another.
func isObservable(suite *testSuite, id string, all []string) bool {
	handout := gradertest.Exercise()
	with, _ := handout.ParseMutations(all...)
	without, _ := handout.ParseMutations(slices.DeleteFunc(slices.Clone(all), func(other string) bool { return other == id })...)
	return slices.ContainsFunc(suite.cases, func(c trial.Case) bool {
		return !slices.EqualFunc(c.Trace.RepliesOf(handout.NewSimulator(with...)),
			c.Trace.RepliesOf(handout.NewSimulator(without...)), slices.Equal)
	})
}

// gradeInCourse checks that a program with an unspecified behavior (choice) and some mistakes is
// diagnosed with exactly those mistakes.
func gradeInCourse(t *testing.T, suite *testSuite, choice string, mistakes ...string) {
	t.Helper()
	program := &courseRunner{faults.Runner{Exercise: suite.exercise}, slices.Concat(mistakes, strings.Fields(choice))}
	result, err := suite.grade(t.Context(), program, grader.Options{})
	var named []string
	for _, claim := range result.Mistakes {
		named = append(named, claim.ID)
	}
	falseName := slices.ContainsFunc(named, func(id string) bool { return !slices.Contains(mistakes, id) })
	missed := slices.ContainsFunc(mistakes, func(id string) bool { return !slices.Contains(named, id) && isObservable(suite, id, program.ids) })
	if err != nil || falseName || missed || (result.Score == totalPoints) != (len(mistakes) == 0) {
		t.Errorf("%q with %q: %v points, named %q or %q, %v %s", mistakes, choice, result.Score, named, result.PrintsTheSame, err, result.Error)
	}
	if c := result.Counterexample; c != nil {
		if trace, err := suite.exercise.Parse("counterexample", []byte(c.Trace)); err != nil || !suite.exercise.Open.Fair(trace) {
			t.Errorf("%q with %q: the counterexample is not fair (%v):\n%s", mistakes, choice, err, c.Trace)
		}
	}
}

func TestSampledEachMistakeIsNamedInTheCoursesDialect(t *testing.T) {
	t.Parallel()
	suite := courseSuite(t)
	for _, metadata := range suite.exercise.Catalogue {
		if metadata.Lesson || tier.Sample(t, metadata.ID) {
			gradeInCourse(t, suite, "", metadata.ID)
		}
	}
}

func TestSampledUnspecifiedBehaviorIsNoMistake(t *testing.T) {
	t.Parallel()
	suite := courseSuite(t)
	var warned []int
	for entry, metadata := range suite.exercise.Catalogue {
		if metadata.Lesson {
			warned = append(warned, entry)
		}
	}
	choices := []string{"", "hw-not-on-append", "hw-not-on-fetch", "hw-only-at-status"}
	for _, choice := range choices {
		gradeInCourse(t, suite, choice)
	}
	for i, first := range warned {
		id := suite.exercise.Catalogue[first].ID
		for _, choice := range choices[1:] {
			if tier.Sample(t, choice+" "+id) {
				gradeInCourse(t, suite, choice, id)
			}
		}
		for k, second := range warned[:i] {
			if suite.exercise.Compatible(first, second) && tier.Sample(t, id+" "+suite.exercise.Catalogue[second].ID) {
				gradeInCourse(t, suite, choices[(i+k)%len(choices)], id, suite.exercise.Catalogue[second].ID)
			}
		}
	}
}

// Early rejoin alone reproduces this program's cases, and only a long trace shows when it raises the HW. A variant of
// rejoin-in-check prints the same, and must not win just because the simplest hypothesis was refuted.
func TestARefutedHypothesisIsTriedAgainWithAnEquivalentRewrite(t *testing.T) {
	t.Parallel()
	gradeInCourse(t, courseSuite(t), "hw-only-at-status", "early-rejoin")
}

package diagnosis_test

import (
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
)

// unseen returns thousands of isr traces that the diagnosis does not use.
var unseen = sync.OnceValue(func() []*cases.Trace { return faults.Unseen(gradertest.Exercise()) })

// sameOutput reports whether two hypotheses produce the same output on the unseen traces.
func sameOutput(a, b mistakesearch.Hypothesis) bool {
	return !faults.Differ(gradertest.Exercise().NewSimulator(a...),
		gradertest.Exercise().NewSimulator(b...), unseen())
}

// gradeHypothesis grades the program of a hypothesis.
func gradeHypothesis(t testing.TB, suite *testSuite, hypothesis mistakesearch.Hypothesis) result.Result {
	t.Helper()
	return gradeProgram(t, suite, simulatedProgram(suite, hypothesis...))
}

func simulatedProgram(suite *testSuite, mutations ...reference.Mutation) faults.Runner {
	return faults.Runner{Exercise: suite.exercise, Simulator: suite.exercise.NewSimulator(mutations...)}
}

// randomHypothesis draws size compatible mistakes.
func randomHypothesis(random *rand.Rand, suite *testSuite, size int) mistakesearch.Hypothesis {
	return faults.None(suite.exercise).Draw(random, suite.exercise, size)
}

func ids(r result.Result) (all []string) {
	for _, claim := range r.Mistakes {
		all = append(all, claim.ID)
	}
	return all
}

func claimed(r result.Result, id string) bool { return slices.Contains(ids(r), id) }

func exact(r result.Result) bool { return len(r.Mistakes) > 0 && r.Mistakes[0].Exact() }

// A fault that never changes the output is useless for measurement. The isr track is exempt because
// some of its faults show only in combination with a mistake.
func TestEvalEveryUnknownFaultShowsSomewhere(t *testing.T) {
	tier.Eval(t)
	// While all other rules are right, these print what a right program prints.
	exempt := map[string][]string{"isr": {
		"level with the slowest member may join",
		"only the furthest follower outside the ISR joins",
		"the HW is raised before the fetch is recorded",
		"no follower joins before the time LAG_MAX",
		"a fetch below the leader's LEO counts only if it makes progress",
		"STATUS lets followers rejoin before it shrinks the ISR",
	}}
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		traces := faults.Unseen(suite.exercise)
		for _, fault := range faults.Of(suite.exercise) {
			shows := faults.Differ(fault.Simulator(), suite.exercise.NewSimulator(), traces)
			if want := !slices.Contains(exempt[suite.exercise.ID], fault.Name); shows != want {
				t.Errorf("%q changes the output: %t, want %t", fault.Name, shows, want)
			}
		}
	})
}

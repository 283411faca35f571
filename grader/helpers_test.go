package grader

import (
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/measure/faults"
	"isrgrade/internal/tier"
	"isrgrade/reference"
)

// unseen gives thousands of traces of the track isr that no diagnosis uses.
var unseen = sync.OnceValue(func() []*cases.Trace { return faults.Unseen(theExercise()) })

// printAlike says that the programs of two hypotheses print the same on the unseen traces.
func printAlike(a, b diagnosis.Hypothesis) bool {
	return !faults.Differ(theExercise().NewPlayer(a.Mutations()...), theExercise().NewPlayer(b.Mutations()...), unseen())
}

// gradeHypothesis grades the program of a hypothesis.
func gradeHypothesis(t testing.TB, suite *Suite, set diagnosis.Hypothesis) Result {
	t.Helper()
	return gradeProgram(t, suite, simulatedProgram(suite, set.Mutations()...))
}

func simulatedProgram(suite *Suite, mutations ...reference.Mutation) faults.Runner {
	return faults.Runner{Exercise: suite.exercise, Simulator: suite.exercise.NewPlayer(mutations...)}
}

// randomHypothesis draws size compatible mistakes.
func randomHypothesis(random *rand.Rand, suite *Suite, size int) (set diagnosis.Hypothesis) {
	for _, mutation := range faults.None(suite.exercise).Draw(random, suite.exercise, size) {
		set = append(set, diagnosis.Mutation{Entry: mutation.Entry, Way: mutation.Variant})
	}
	return set
}

func ids(result Result) (all []string) {
	for _, claim := range result.Mistakes {
		all = append(all, claim.ID)
	}
	return all
}

func claimed(result Result, id string) bool { return slices.Contains(ids(result), id) }

func exact(result Result) bool { return len(result.Mistakes) > 0 && result.Mistakes[0].Exact() }

// A fault that prints what a right program prints measures nothing. Some of isr show only beside
// mistakes.
func TestEvalEveryUnknownFaultShowsSomewhere(t *testing.T) {
	tier.Eval(t)
	forEachTrack(t, func(t *testing.T, suite *Suite) {
		traces := faults.Unseen(suite.exercise)
		for _, fault := range faults.Of(suite.exercise) {
			if !suite.exercise.Usual && !faults.Differ(fault.Simulator(), suite.exercise.NewPlayer(), traces) {
				t.Errorf("%q prints what a right program prints", fault.Name)
			}
		}
	})
}

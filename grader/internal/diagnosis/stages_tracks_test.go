package diagnosis_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
)

// A student who writes the stages in order is told which are not begun, and is not blamed for
// mistakes in them. The starter has only the first stage. The next step is the earliest stage that
// fails.
func TestIntegrationPartialProgramsGetTheirMissingStages(t *testing.T) {
	tier.IntegrationAndEval(t)
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		stages := suite.exercise.Stages
		for written := range len(stages) {
			if written == 0 && !hasNameless(suite, stages[0].ID) {
				continue // the starter has its first stage
			}
			if !tier.Large() && written > 1 && written < len(stages)-1 && !suite.exercise.Usual {
				continue
			}
			t.Run(fmt.Sprintf("%d written", written), func(t *testing.T) { checkNotBegun(t, suite, written) })
		}
	})
}

func checkNotBegun(t *testing.T, suite *testSuite, written int) {
	t.Helper()
	track, stages := suite.engine(), suite.exercise.Stages
	var hypothesis mistakesearch.Hypothesis
	for _, stage := range stages[written:] {
		for _, mutation := range leftOutOf(track, stage) {
			if track.Allows(hypothesis, mutation.Entry) {
				hypothesis = hypothesis.With(mutation)
			}
		}
	}
	program := simulatedProgram(suite, hypothesis...)
	options := grader.Options{Limits: runner.DefaultLimits()}
	r, err := suite.grade(t.Context(), program, options)
	if err != nil {
		t.Fatal(err)
	}
	checkStep(t, suite, r, written)
	if suite.exercise.Usual {
		return // every subset of its stages is tried elsewhere
	}
	for _, stage := range r.NotBegun {
		if suite.exercise.StageIndex(stage) < written {
			t.Errorf("%s is written but reported as not begun", stage)
		}
	}
	for _, claim := range r.Mistakes {
		if claim.NotBegun == "" || written < 2 {
			t.Errorf("%s is named", claim.ID)
		}
	}
	next := stages[written]
	// A single shortcut is an ordinary mistake and is reported by name.
	byName := slices.ContainsFunc(r.Mistakes, func(claim result.Claim) bool { return claim.NotBegun == next.ID })
	if len(r.NotBegun) == 0 || r.NotBegun[0] != next.ID && !byName && suite.shows(hypothesis, leftOutOf(track, next)) {
		t.Errorf("not begun is %v, want %s first; named %v", r.NotBegun, next.ID, ids(r))
	}
}

// leftOutOf returns the hypothesis for an unwritten stage: the track's nameless entry for it if
// there is one, and otherwise its LeftOut mistakes (only the first, if they are shortcuts).
func leftOutOf(track *mistakesearch.Engine, stage cases.Stage) mistakesearch.Hypothesis {
	if nameless := track.Find(stage.ID); nameless >= 0 {
		return mistakesearch.Hypothesis{{Entry: nameless}}
	}
	var hypothesis mistakesearch.Hypothesis
	for _, id := range stage.LeftOut {
		hypothesis = hypothesis.With(mistakesearch.Mutation{Entry: track.Find(id)})
		if stage.PartlyLeftOut {
			break
		}
	}
	return hypothesis
}

func hasNameless(suite *testSuite, stage string) bool {
	return slices.ContainsFunc(suite.engine().Entries, func(e mistakesearch.Entry) bool {
		return e.Nameless && e.ID == stage
	})
}

// checkStep checks the step of a right program that lacks all but the first stages.
func checkStep(t *testing.T, suite *testSuite, r result.Result, written int) {
	t.Helper()
	next := suite.exercise.Stages[written]
	if next.PartlyLeftOut && written == len(suite.exercise.Stages)-1 {
		return // a single shortcut is an ordinary mistake
	}
	if r.Step == nil || r.Step.Stage != next.ID || r.Step.Rule != next.Rule {
		t.Fatalf("the step is %+v, want %s; not begun %v", r.Step, next.ID, r.NotBegun)
	}
	trace, engine := traceOf(t, suite, r.Step.Counterexample), suite.engine()
	if !engine.Shows(leftOutOf(engine, next), trace) {
		t.Errorf("the trace does not need %s:\n%s", next.ID, trace)
	}
	for _, later := range suite.exercise.Stages[written+1:] {
		if engine.Shows(leftOutOf(engine, later), trace) {
			t.Errorf("the trace needs %s:\n%s", later.ID, trace)
		}
	}
	if smaller := reduce.WithoutCommands(trace, len(trace.Steps)-1, len(trace.Steps)); engine.Shows(leftOutOf(engine, next), smaller) {
		t.Errorf("the last command is needless:\n%s", trace)
	}
	if r.Counterexample.Trace != r.Step.Counterexample.Trace || strings.Contains(r.Counterexample.Trace, "LAG_MAX 0") {
		t.Errorf("the result's trace is\n%s", r.Counterexample.Trace)
	}
	for _, claim := range r.Mistakes {
		if claim.NotBegun == next.ID && claim.IsShown() && claim.Counterexample.Trace != r.Step.Counterexample.Trace {
			t.Errorf("%s has a second trace of the step's fault", claim.ID)
		}
	}
}

func TestFinishedProgramWithAMistakeHasNoStep(t *testing.T) {
	suite := builtInSuite(t)
	for _, ids := range [][]string{{"hw-off-by-one"}, {"no-second-branch"}, {"never-rejoins"}, {"2-fetch"}, {"shrink-at-limit", "min-isr-ignored"}} {
		if step := gradeHypothesis(t, suite, hypothesisOfIDs(suite, ids...)).Step; step != nil {
			t.Errorf("%v: the step is %s", ids, step.Stage)
		}
	}
}

func TestAStageWithoutEffectIsBegunIfALaterOneWorks(t *testing.T) {
	for _, row := range []struct {
		name, track, mistakes string
		step, notBegun        string
	}{
		{"two slips in a whole program", "isr", "no-second-branch min-isr-ignored", "", "7-min-isr"},
		{"two slips in adjacent stages", "isr", "no-second-branch never-rejoins", "", "5-rejoin"},
		{"a stage without new code works", "isr", "never-rejoins min-isr-ignored", "5-rejoin", "5-rejoin 7-min-isr"},
		{
			"an easy stage was taken first", "isr", "no-second-branch never-rejoins hw-decreases",
			"4-caught-up", "4-caught-up 5-rejoin 6-high-watermark",
		},
		{"two slips in another track", "produce", "after-append-unknown no-timeout", "", "6-timeout"},
		{"the student has stopped", "produce", "7-consume 8-resign", "7-consume", "7-consume 8-resign"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			suite := suiteOfTrack(t, row.track)
			r := gradeHypothesis(t, suite, hypothesisOfIDs(suite, strings.Fields(row.mistakes)...))
			step := cmp.Or(r.Step, &result.Step{}).Stage
			if notBegun := strings.Join(r.NotBegun, " "); step != row.step || notBegun != row.notBegun {
				t.Errorf("the step is %q and not begun is %q, want %q and %q", step, notBegun, row.step, row.notBegun)
			}
		})
	}
}

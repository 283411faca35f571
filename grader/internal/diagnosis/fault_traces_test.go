package diagnosis_test

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
)

func hypothesisOfIDs(suite *testSuite, ids ...string) (hypothesis mistakesearch.Hypothesis) {
	for _, id := range ids {
		hypothesis = hypothesis.With(mistakesearch.Mutation{Entry: suite.engine().Find(id)})
	}
	return hypothesis
}

func traceOf(t *testing.T, suite *testSuite, example *result.Counterexample) *cases.Trace {
	t.Helper()
	if example == nil {
		t.Fatal("there is no trace")
	}
	trace, err := suite.exercise.Parse("example", []byte(example.Trace))
	if err != nil {
		t.Fatal(err)
	}
	return trace
}

// actsAlone reports whether the program of a hypothesis prints the same wrong output as one of its mistakes,
// and prints the right output without that mistake.
func actsAlone(
	suite *testSuite, hypothesis mistakesearch.Hypothesis, mutation mistakesearch.Mutation, trace *cases.Trace,
) bool {
	engine, alone := suite.engine(), mistakesearch.Hypothesis{mutation}
	return engine.Shows(alone, trace) && !engine.Shows(hypothesis.Except(alone), trace) && slices.Equal(engine.Lines(hypothesis, trace), engine.Lines(alone, trace))
}

func TestSampledEachShownMistakeHasATraceOfItsOwn(t *testing.T) { checkShown(t, tier.Rounds(t, 2, 6)) }

func checkShown(t *testing.T, programs int) {
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		random := rand.New(rand.NewPCG(4, 5))
		for range programs {
			hypothesis := randomHypothesis(random, suite, 2)
			result := gradeHypothesis(t, suite, hypothesis)
			for _, claim := range result.Mistakes {
				mutation := mistakesearch.Mutation{Entry: suite.engine().Find(claim.ID), Variant: claim.Variant}
				alone := func(trace *cases.Trace) bool { return actsAlone(suite, hypothesis, mutation, trace) }
				switch {
				case claim.Shown == nil:
					t.Errorf("%s: Shown is not set", claim.ID)
				case !slices.Contains(hypothesis, mutation):
				case *claim.Shown && !alone(traceOf(t, suite, claim.Counterexample)):
					t.Errorf("%v: %s does not act alone on\n%s", ids(result), claim.ID, claim.Counterexample.Trace)
				case !*claim.Shown && slices.ContainsFunc(faults.Unseen(suite.exercise), alone):
					t.Errorf("%v: %s is not shown, although a trace shows it", ids(result), claim.ID)
				}
			}
			if all := result.Examples(); len(all) > 0 && result.Counterexample.Trace != all[0].Trace {
				t.Errorf("%v: the result's trace is not that of the first fault", ids(result))
			}
		}
	})
}

// With MIN_ISR 1, the example of no-second-branch ends with an ISR of one, which min-isr-strict refuses.
func TestAMistakeIsShownAlthoughAnotherSpoilsItsExample(t *testing.T) {
	suite := builtInSuite(t)
	hypothesis := hypothesisOfIDs(suite, "no-second-branch", "min-isr-strict")
	result := gradeHypothesis(t, suite, hypothesis)
	if len(result.Mistakes) != 2 || result.Step != nil {
		t.Fatalf("named %v, step %v", ids(result), result.Step)
	}
	for _, claim := range result.Mistakes {
		if !actsAlone(suite, hypothesis, hypothesisOfIDs(suite, claim.ID)[0], traceOf(t, suite, claim.Counterexample)) {
			t.Errorf("%s does not act alone on\n%s", claim.ID, claim.Counterexample.Trace)
		}
	}
}

// stderrRunner adds twelve lines of standard error to each run.
type stderrRunner struct{ runner.Runner }

func (r stderrRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	outcome, err := r.Runner.Run(ctx, spec, input, limits)
	outcome.Stderr = []byte("a\nb\nc\nd\ne\nf\ng\nh\ni\nj\nk\nl\n")
	return outcome, err
}

func TestATraceHasTheLastTenLinesOfStandardError(t *testing.T) {
	result := gradeProgram(t, builtInSuite(t), stderrRunner{gradertest.ProgramOf(gradertest.RulesWith(t, "shrink-at-limit"))})
	if got := strings.Join(result.Mistakes[0].Counterexample.Stderr, ""); got != "cdefghijkl" {
		t.Errorf("standard error is %q", got)
	}
}

// The stored trace needs two brokers, because the search for it did not try fewer.
func TestAnExampleThatCanBeShortenedIsNotCalledShortest(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		if suite.exercise.ID != "failover" {
			return
		}
		c := gradeHypothesis(t, suite, hypothesisOfIDs(suite, "hw-above-log")).Counterexample
		if c.Commands != 3 || c.Minimal == result.Shortest { // PRODUCE, CRASH with a loss, STATUS
			t.Errorf("the trace is %s:\n%s", c.Minimal, c.Trace)
		}
	})
}

func TestABehaviorHasATraceWithoutTheNamedMistake(t *testing.T) {
	suite := builtInSuite(t)
	named := hypothesisOfIDs(suite, "min-isr-strict")
	tried := 0
	for entry, e := range suite.engine().Entries {
		edit := mistakesearch.Mutation{Entry: entry}
		alone := func(trace *cases.Trace) bool { return actsAlone(suite, named.With(edit), edit, trace) }
		if !e.Edit || tried == 2 || !suite.engine().Allows(named, entry) || !slices.ContainsFunc(unseen()[:50], alone) {
			continue
		}
		if result := gradeHypothesis(t, suite, named.With(edit)); len(result.Behavior) == 1 {
			if tried++; !alone(traceOf(t, suite, result.Behavior[0].Counterexample)) {
				t.Errorf("%q is not alone on\n%s", result.Behavior[0].Does, result.Behavior[0].Counterexample.Trace)
			}
		}
	}
	if tried == 0 {
		t.Error("no program had a behavior")
	}
}

// The broker ids of the hidden cases occur nowhere else.
func TestExamplesNeverDeriveFromHiddenCases(t *testing.T) {
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range found {
		for i := range c.Trace.Config.Brokers {
			c.Trace.Config.Brokers[i] += 777_000
		}
		c.Trace.Steps = cases.NewTrace(c.Trace.Model, c.Trace.Config, c.Trace.Commands()).Steps
	}
	parts := grader.StageParts(&gradertest.Exercise().Track, found)
	for i := range parts {
		parts[i].Hidden = true
	}
	suite, err := newSuite(gradertest.Exercise(), parts)
	if err != nil {
		t.Fatal(err)
	}
	for _, program := range [][]string{{"no-second-branch", "min-isr-strict"}, gradertest.Exercise().Starter} {
		mutations := hypothesisOfIDs(suite, program...)
		r := gradeProgram(t, suite, simulatedProgram(suite, mutations...))
		for _, example := range result.Conceal(r, result.ShowHint).Examples() {
			if strings.Contains(example.Trace, "777") {
				t.Errorf("%v: the trace of %s is\n%s", program, example.Fault, example.Trace)
			}
		}
		if none := result.Conceal(r, result.ShowNone); none.Step != nil || len(none.Examples()) > 0 || len(r.Examples()) == 0 {
			t.Errorf("%v: of %d traces, ShowNone keeps %v and the step %v", program, len(r.Examples()), none.Examples(), none.Step)
		}
	}
}

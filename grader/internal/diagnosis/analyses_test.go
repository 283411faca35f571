package diagnosis

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
)

func TestResidualTraceTriggersNoNamedMistake(t *testing.T) {
	t.Parallel()
	ids := []string{"hw-over-all-replicas", "early-rejoin"}
	rules, named := rulesWith(ids...), rulesWith(ids...)
	rules.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
		doubled := *c
		doubled.LagMax *= 2
		return named.Leaves(&doubled, s, replica, t)
	}
	p := subjectOf(t, programOf(rules))
	residual := p.describeResidual(hypothesisOf(ids...), p.runs)
	if residual == nil {
		t.Fatal("no residual")
	}
	residual, err := p.withResidualTrace(t.Context(), residual, hypothesisOf(ids...), sizeFault{}, nil)
	if err != nil {
		t.Fatal(err)
	}
	found := residual.Counterexample
	if found == nil || found.Minimal != result.OneMinimal {
		t.Fatalf("the residual trace is %+v, want a 1-minimal one", found)
	}
	trace, err := p.exercise.Parse("remaining", []byte(found.Trace))
	if err != nil {
		t.Fatal(err)
	}
	right := strings.Join(found.Expected, " ")
	if shown := strings.Join(programOf(named)(trace), " "); shown != right {
		t.Errorf("the named mistakes affect the trace: got %s, want %s", shown, right)
	}
	if printed := strings.Join(programOf(rules)(trace), " "); printed == right {
		t.Errorf("the program is right on\n%s", found.Trace)
	}
}

// A follower that returns below the leader's LEO is in time only by the second branch, so a program without that branch
// removes it again before it can be seen.
func TestARuleIsNotBrokenWhileOneThatItNeedsIsUntested(t *testing.T) {
	t.Parallel()
	step := func(rule, broken string, needs ...string) gen.Step {
		return gen.Step{Rule: rule, Broken: broken, Needs: needs}
	}
	suite := *theExercise()
	exercise, judge := *suite.exercise, *suite.exercise.Judge
	judge.Steps = func(*cases.Trace, []string) []gen.Step {
		return []gen.Step{step("leaves-silent", "kept"), step("second-branch", "", "leaves-silent"), step("joins-at-hw", "absent", "second-branch")}
	}
	exercise.Judge, suite.exercise = &judge, &exercise
	if steps := suite.stepsOfRules(make([]trial.Run, 1)); len(steps["joins-at-hw"]) != 0 || len(steps["leaves-silent"]) != 1 {
		t.Errorf("these steps count: %v", steps)
	}
}

// A program that never removes a follower never shows that it would remove one too early.
func TestAMistakeThatAnotherCancelsIsNotShown(t *testing.T) {
	t.Parallel()
	p := subjectOf(t, programOf(rulesWith("never-shrinks")))
	e := &Diagnosis{coverage: byMistakes, named: hypothesisOf("no-second-branch", "never-shrinks")}
	e.Mistakes = []result.Claim{{ID: "no-second-branch"}, {ID: "never-shrinks"}}
	claims, err := p.claimsWithTraces(t.Context(), e)
	if err != nil {
		t.Fatal(err)
	}
	if claims[0].ID != "never-shrinks" || !claims[0].IsShown() || claims[1].IsShown() || claims[1].Counterexample != nil {
		t.Errorf("the claims are %+v, want never-shrinks first and alone shown", claims)
	}
}

// A program that never prints the leader matches leader-removable, but also omits a leader that is
// not late.
func TestAMistakeThatAnotherFaultImitatesIsNotShown(t *testing.T) {
	t.Parallel()
	p := subjectOf(t, func(trace *cases.Trace) []string { return replaced(programOf(rulesWith())(trace), `ISR=\d+,`, "ISR=") })
	e := &Diagnosis{named: hypothesisOf("leader-removable")}
	e.Mistakes = []result.Claim{{ID: "leader-removable"}}
	claims, err := p.claimsWithTraces(t.Context(), e)
	if err != nil || claims[0].IsShown() {
		t.Errorf("shown by %+v, error %v", claims[0].Counterexample, err)
	}
}

func TestTheLastFindingIsGoneOnlyIfItsTracePasses(t *testing.T) {
	t.Parallel()
	const atLimit = "LAG_MAX 2\nMIN_ISR 1\nREPLICAS 5 6\nt=2 STATUS\n"
	for _, test := range []struct {
		mistake, input string
		want           bool
	}{{"shrink-at-limit", atLimit, false}, {"hw-decreases", atLimit, true}, {"hw-decreases", "damaged", false}} {
		p := subjectOf(t, programOf(rulesWith(test.mistake)))
		p.LastFinding.Input = test.input
		if isGone, err := p.recheckLastFinding(t.Context()); err != nil || isGone != test.want {
			t.Errorf("%+v: got %v, %v", test, isGone, err)
		}
	}
}

func TestTheExampleOfARuleHasNoNeedlessStatus(t *testing.T) {
	t.Parallel()
	p := subjectOf(t, programOf(rulesWith("no-second-branch")))
	rules, err := p.judgeProgram(t.Context(), incomplete, sizeFault{})
	if err != nil {
		t.Fatal(err)
	}
	if rules, err = p.withRuleExamples(t.Context(), rules); err != nil {
		t.Fatal(err)
	}
	rule := result.Result{Rules: rules}.BrokenRules()[0]
	if rule.Example == nil || strings.Count(rule.Example.Trace, "STATUS") != 1 || rule.Example.Actual[0] == rule.Example.Expected[0] {
		t.Errorf("the example of %s is %+v, want one STATUS with a wrong reply", rule.ID, rule.Example)
	}
}

func TestNoNumberOfAReducedTraceCanBeLowered(t *testing.T) {
	t.Parallel()
	program := programOf(rulesWith("late-by-half-more"))
	p := subjectOf(t, program)
	found, _, err := p.reduceRun(t.Context(), smallestFailure(p.runs), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	for i, number := range reduce.Numbers(found.Trace) {
		if value := number.Get(found.Trace); value > number.Min {
			if run, _ := p.runCached(t.Context(), number.With(found.Trace, value-1)); run.FailureKind() == found.FailureKind() {
				t.Errorf("number %d can be lowered in\n%s", i, found.Trace)
			}
		}
	}
}

func TestABrokenRuleIsGoneOnlyIfItsTraceKeepsIt(t *testing.T) {
	t.Parallel()
	const input = "LAG_MAX 2\nMIN_ISR 1\nREPLICAS 5 6\nt=0 APPEND 3\nt=0 STATUS\nt=1 APPEND 2\nt=1 STATUS\n"
	right := programOf(rulesWith())
	for wrongField, want := range map[string]bool{"LEO=5": false, "HW=0": true} {
		wrong := wrongField[:len(wrongField)-1] + "1"
		p := subjectOf(t, func(trace *cases.Trace) []string { return replaced(right(trace), wrongField, wrong) })
		p.LastFinding = result.FirstFinding{Input: input, Rule: "leo"}
		if isGone, err := p.recheckLastFinding(t.Context()); err != nil || isGone != want {
			t.Errorf("with a wrong %s the rule leo is gone: %t, error %v", wrongField, isGone, err)
		}
	}
}

// Both mistakes are versions of the rule on leaving, so a program cannot make both.
func TestADirectTestRefutesAGuessAboutTheSameRule(t *testing.T) {
	t.Parallel()
	p := subjectOf(t, programOf(rulesWith("shrink-at-limit")))
	e := &Diagnosis{
		named: hypothesisOf("late-by-half-more"), Mistakes: []result.Claim{{ID: "late-by-half-more"}},
	}
	err := p.testMistakes(t.Context(), e)
	if got := ids(e.Mistakes); err != nil || !slices.Equal(got, []string{"shrink-at-limit"}) {
		t.Errorf("named %v, error %v; want shrink-at-limit alone", got, err)
	}
}

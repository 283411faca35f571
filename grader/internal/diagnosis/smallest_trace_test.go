package diagnosis_test

import (
	"testing"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

// oneAtATime returns rules that remove at most one follower per check, a fault that is not in the
// catalogue.
func oneAtATime() isr.Rules {
	rules := isr.CorrectRules()
	inLesson := rules.Leaves
	rules.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
		for i := range replica {
			if inLesson(c, s, i, t) && !s.Replicas[i].InISR && s.Replicas[i].LastFetchTime < t {
				return false // another one has just left
			}
		}
		return inLesson(c, s, replica, t)
	}
	return rules
}

func TestUnknownFaultGetsAOneMinimalTrace(t *testing.T) {
	program := gradertest.ProgramOf(oneAtATime())
	r := gradeProgram(t, builtInSuite(t), program)
	c := r.Counterexample
	if c == nil || c.Minimal != result.OneMinimal {
		t.Fatalf("counterexample is %+v, want a 1-minimal one", c)
	}
	trace, err := gradertest.Exercise().Parse("counterexample", []byte(c.Trace))
	if err != nil {
		t.Fatal(err)
	}
	if !failsIn(t, program, trace, c.Field) {
		t.Fatalf("the program passes its own counterexample:\n%s", c.Trace)
	}
	for i := range trace.Steps {
		if smaller := reduce.WithoutCommands(trace, i, i+1); failsIn(t, program, smaller, c.Field) {
			t.Errorf("command %d can be left out of\n%s", i, c.Trace)
		}
	}
	for follower := 1; follower < len(trace.Config.Brokers); follower++ {
		if smaller := reduce.WithoutBroker(trace, follower); failsIn(t, program, smaller, c.Field) {
			t.Errorf("replica %d can be left out of\n%s", follower, c.Trace)
		}
	}
}

func failsIn(t *testing.T, program runner.Runner, trace *cases.Trace, field string) bool {
	t.Helper()
	run := gradertest.Run(t, program, cases.Case{Trace: trace})
	return run.FirstDiff != nil && run.FirstDiff.Field == field
}

func TestEveryReductionStepGivesAValidTrace(t *testing.T) {
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range found {
		trace := c.Trace
		smaller := []*cases.Trace{reduce.WithTimesScaled(trace, 1)}
		for i := range trace.Steps {
			smaller = append(smaller, reduce.WithoutCommands(trace, i, i+1))
		}
		for follower := 1; follower < len(trace.Config.Brokers); follower++ {
			smaller = append(smaller, reduce.WithoutBroker(trace, follower))
		}
		for _, number := range reduce.Numbers(trace) {
			smaller = append(smaller, number.With(trace, number.Min))
		}
		for _, s := range smaller {
			if s == nil {
				continue
			}
			if _, err := gradertest.Exercise().Parse(c.Name, s.Input()); err != nil {
				t.Errorf("%s: %v", c.Name, err)
			}
		}
	}
}

func TestUnfinishedReductionIsNotCalledMinimal(t *testing.T) {
	options := grader.Options{Limits: runner.DefaultLimits(), ExperimentRuns: 3}
	r, err := builtInSuite(t).grade(t.Context(), gradertest.ProgramOf(oneAtATime()), options)
	if err != nil {
		t.Fatal(err)
	}
	if c := r.Counterexample; c == nil || c.Minimal != result.Reduced {
		t.Errorf("counterexample is %+v, want one that is reduced only", c)
	}
}

package diagnosis_test

import (
	"regexp"
	"slices"
	"strconv"
	"testing"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

// withLagLimit returns rules with the given mistakes and one fault outside the catalogue: followers
// are removed by limit(LAG_MAX) instead of LAG_MAX.
func withLagLimit(t *testing.T, limit func(lagMax int64) int64, ids ...string) isr.Rules {
	t.Helper()
	rules := gradertest.RulesWith(t, ids...)
	leaves := rules.Leaves
	rules.Leaves = func(c *isr.Config, s *isr.State, replica int, t int64) bool {
		other := *c
		other.LagMax = limit(c.LagMax)
		return leaves(&other, s, replica, t)
	}
	return rules
}

// Raising LAG_MAX to at least 100 changes the output on the mistake's stored shortest trace.
func TestMistakesTraceShowsOnlyThatMistake(t *testing.T) {
	const id = "hw-over-all-replicas"
	result := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(withLagLimit(t, func(lagMax int64) int64 { return max(lagMax, 100) }, id)))
	if !claimed(result, id) || result.Counterexample == nil {
		t.Fatalf("named %v, the trace is %v", ids(result), result.Counterexample)
	}
	example := result.SimulatedMistakes()[0].Counterexample
	trace, err := gradertest.Exercise().Parse("counterexample", []byte(example.Trace))
	if err != nil {
		t.Fatal(err)
	}
	mistaken := gradertest.RulesWith(t, id)
	if want := gradertest.ReplyLines(&mistaken, trace); !slices.Equal(example.Actual, want) {
		t.Errorf("the program printed %q, with the mistake alone it prints %q", example.Actual, want)
	}
}

// A JavaScript program loses the last digits of large numbers, in addition to its other faults.
func TestFaultIsFoundDespiteRoundedNumbers(t *testing.T) {
	program := gradertest.ProgramOf(withLagLimit(t, func(lagMax int64) int64 { return 2 * lagMax }, "rejoin-at-leader-leo"))
	program.Edit = func(_ int, output string) runner.Outcome {
		return gradertest.Printed(regexp.MustCompile(`\d+`).ReplaceAllStringFunc(output, func(number string) string {
			float, _ := strconv.ParseFloat(number, 64)
			return strconv.FormatFloat(float, 'f', -1, 64)
		}))
	}
	result := gradeProgram(t, builtInSuite(t), program)
	if !claimed(result, "rejoin-at-leader-leo") {
		t.Errorf("named %v, want rejoin-at-leader-leo", ids(result))
	}
	if result.Remaining == nil || result.Remaining.Field != "ISR" {
		t.Errorf("the residual is %+v, want a wrong ISR", result.Remaining)
	}
}

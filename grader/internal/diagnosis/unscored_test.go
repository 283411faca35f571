package diagnosis_test

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

func TestAWrongProgramThatPassesEveryCaseGetsACounterexampleAndItsPoints(t *testing.T) {
	earlier, substrings := isr.CorrectRules(), isr.CorrectRules()
	// This shows only if the second branch puts a fifth follower on the limit, which no case does.
	earlier.Remember = func(s *isr.State, i int, t, offset int64) {
		isr.CorrectRules().Remember(s, i, t-int64(i/5), offset)
	}
	leaves := substrings.Leaves
	substrings.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		// The cases have such ids only with the digits 0 and 6.
		id := strconv.FormatInt(c.Replicas[i], 10)
		return !(strings.ContainsAny(id, "12") && strings.Contains(strconv.FormatInt(c.Replicas[0], 10), id)) && leaves(c, s, i, t)
	}
	smallIDs := isr.CorrectRules()
	smallIDs.Leaves = func(c *isr.Config, s *isr.State, i int, t int64) bool {
		return slices.Min(c.Replicas) <= 127 && leaves(c, s, i, t)
	}
	for name, rules := range map[string]isr.Rules{
		"lastFetchTime is one less": earlier, "all ids above 127": smallIDs, "ids as substrings": substrings,
	} {
		r := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(rules))
		if c := r.Counterexample; r.Verdict != result.Accepted || r.Score != totalPoints || c == nil || c.Commands > 10 {
			t.Errorf("%s: %s, %s points, counterexample %+v", name, r.Verdict, r.Score, c)
		}
		first := &testSuite{exercise: builtInSuite(t).exercise}
		first.Suite = builtInSuite(t).Only(func(c cases.Case) bool { return c.Stage == "1-log" })
		if c := gradeProgram(t, first, gradertest.ProgramOf(rules)).Counterexample; c != nil {
			t.Errorf("%s: a check of one stage shows %+v", name, c)
		}
	}
}

func TestCorrectProgramHasNoCounterexampleAndFewExtraRuns(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		if result := gradeProgram(t, suite, simulatedProgram(suite)); result.Counterexample != nil || result.Error != "" {
			t.Errorf("%+v %s", result.Counterexample, result.Error)
		}
	})
	program := gradertest.ProgramOf(isr.CorrectRules())
	gradeProgram(t, builtInSuite(t), program)
	if cases := builtInSuite(t).Len(); *program.Calls > cases+cases/5 {
		t.Errorf("%d runs for %d cases", *program.Calls, cases)
	}
}

func editing(rules isr.Rules, from, to string) *gradertest.Program {
	program := gradertest.ProgramOf(rules)
	program.Edit = func(_ int, output string) runner.Outcome {
		return gradertest.Printed(strings.ReplaceAll(output, from, to))
	}
	return program
}

func TestTheTraceOfADebugPrintIsReduced(t *testing.T) {
	result := gradeProgram(t, builtInSuite(t), editing(isr.CorrectRules(), "WRITES=OK\n", "WRITES=OK\ndebug\n"))
	if c := result.Counterexample; c == nil || c.Commands != 1 {
		t.Errorf("%+v, want one command", c)
	}
}

func TestTheResidualDescribesTheFaultOfItsTrace(t *testing.T) {
	for _, ids := range [][]string{nil, {"hw-decreases"}, {"hw-not-on-append"}, {"early-rejoin"}} {
		result := gradeProgram(t, builtInSuite(t), editing(gradertest.RulesWith(t, ids...), "NOT_ENOUGH_REPLICAS", "None"))
		if result.Remaining == nil {
			t.Fatalf("%v: nothing remains", ids)
		}
		c, field := cmp.Or(result.Remaining.Counterexample, result.Counterexample), result.Remaining.Field
		value := regexp.MustCompile(field + `=\S+`).FindString
		if value(c.Actual[c.Line-1]) == value(c.Expected[c.Line-1]) {
			t.Errorf("%v: %s is described, and the trace shows %s", ids, field, c.Actual[c.Line-1])
		}
	}
}

package diagnosis_test

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

// replacing returns a program with the rules whose output is rewritten by a regular expression.
func replacing(rules isr.Rules, pattern, with string) *gradertest.Program {
	program, matches := gradertest.ProgramOf(rules), regexp.MustCompile(pattern)
	program.Edit = func(_ int, output string) runner.Outcome {
		return gradertest.Printed(matches.ReplaceAllString(output, with))
	}
	return program
}

func TestEachOutputErrorHasOneHint(t *testing.T) {
	for _, test := range []struct{ pattern, with, id, text string }{
		{`HW=\d+`, "HW=NaN", "not-a-value", "`NaN`"},
		{`HW=\d+`, "HW=undefined", "not-a-value", "`undefined`"},
		{`ISR=`, "ISR=null,", "not-a-value", "`null`"},
		{`ISR=`, "ISR=,", "empty-entry", "empty entry"},
		{`(ISR=\S+)`, "$1,", "empty-entry", "empty entry"},
		{`HW=\d+`, "HW=-", "malformed-reply", "`HW=-`, which is malformed"},
		{`ISR=(\S+)`, "ISR=[$1]", "format", "`ISR=["},
		{`LEO=`, "LEO:", "format", "`LEO:0` instead of `LEO=0`"},
		{` `, "\n", "format", "instead of `t=0 LEO=0"},
		{`REPLICAS\n`, "REPLICAS", "no-line-ends", "no newline after the reply"},
		{`(.*=)(NOT_\w+)`, "$2\n${1}None", "not-a-value", "printed instead of returned"},
		{`(?m)^(t=\d+ LEO=\d+ )(.*\n)(.*\n)`, "$1$3$2", "no-line-ends", "in the middle of another"},
		{`(?m)^(t=.*)( WRITES=.*\n)(t=.*)( WRITES=.*\n)(t=.*)( WRITES=.*\n)`, "$1$3$5$2$4$6",
			"out-of-order", "another order"},
		{`(?m)^t=.*`, "hello", "malformed-reply", "`hello`, which is not a reply"},
		{`(.*\n)\z`, "$1$1", "last-command-twice", "last reply twice"},
		{`(?m)^t=`, ">>> checking\nt=", hints.DebugPrint, "`>>> checking`"},
		{`(?m)^t=`, "t=1 HW=None LEO=3\nt=", hints.DebugPrint, "Its other lines are right"},
		{`\n`, "\n\n", hints.DebugPrint, "an empty line"},
	} {
		options := grader.Options{Limits: runner.DefaultLimits(), ScoreOnly: true}
		program := replacing(isr.CorrectRules(), test.pattern, test.with)
		result, err := builtInSuite(t).grade(t.Context(), program, options)
		fault, found := result.Hints.ToFixFirst()
		if err != nil || !found || fault.Kind != test.id || fault.Title == "" ||
			!strings.Contains(fault.String(), test.text) ||
			!slices.Equal(result.Hints.Strings(), []string{fault.String()}) {
			t.Errorf("%q: got %+v, the hints %q and %v; want only %s with %q",
				test.with, fault, result.Hints.Strings(), err, test.id, test.text)
		}
	}
}

func TestDebugPrintsChangeThePointsButNotTheDiagnosis(t *testing.T) {
	for _, ids := range [][]string{nil, {"shrink-at-limit"}} {
		rules := gradertest.RulesWith(t, ids...)
		options := grader.Options{Limits: runner.DefaultLimits()}
		plain := gradeProgram(t, builtInSuite(t), gradertest.ProgramOf(rules))
		noisy, err := builtInSuite(t).grade(t.Context(), replacing(rules, `\A`, "start\n"), options)
		fault, _ := noisy.Hints.ToFixFirst()
		if err != nil || noisy.Score != 0 || noisy.Verdict != result.WrongAnswer || fault.Kind != hints.DebugPrint {
			t.Fatalf("%v: got %v, %s, %+v and %v; want no points, and the hint",
				ids, noisy.Score, noisy.Verdict, fault, err)
		}
		if len(noisy.Mistakes) != len(ids) || !reflect.DeepEqual(noisy.Mistakes, plain.Mistakes) ||
			ids != nil && !reflect.DeepEqual(noisy.Examples(), plain.Examples()) {
			t.Errorf("%v: the mistakes are %+v, but %+v without the debug print", ids, noisy.Mistakes, plain.Mistakes)
		}
		if right := strings.Contains(fault.String(), "other lines are right"); right != (ids == nil) {
			t.Errorf("%v: the hint is %q", ids, fault.String())
		}
	}
}

package diagnosis_test

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/grader"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// reorderingRunner is a program in the course's dialect that is correct except for the order of the
// ids that it reads and prints.
type reorderingRunner struct {
	courseRunner
	read, print func(ids []string) // may be nil
}

func (r *reorderingRunner) Run(ctx context.Context, spec runner.Spec, input []byte, limits runner.Limits) (runner.Outcome, error) {
	reordered := func(text []byte, prefix, separator string, reorder func([]string)) []byte {
		return regexp.MustCompile(prefix+`\d+(`+separator+`\d+)*`).ReplaceAllFunc(text, func(match []byte) []byte {
			ids := strings.Split(string(match[len(prefix):]), separator)
			if reorder != nil {
				reorder(ids)
			}
			return []byte(prefix + strings.Join(ids, separator))
		})
	}
	outcome, err := r.courseRunner.Run(ctx, spec, reordered(input, "REPLICAS ", " ", r.read), limits)
	outcome.Stdout = reordered(outcome.Stdout, "isr=", ",", r.print)
	return outcome, err
}

func ascending(ids []string) {
	number := func(id string) int { n, _ := strconv.Atoi(id); return n }
	slices.SortFunc(ids, func(a, b string) int { return number(a) - number(b) })
}

func riskIDs(risks []result.Risk) string {
	var all []string
	for _, risk := range risks {
		all = append(all, risk.ID)
	}
	return strings.Join(all, " ")
}

func TestOnlyUnexpectedISROrdersAreRisks(t *testing.T) {
	suite := courseSuite(t)
	for name, test := range map[string]struct {
		print func([]string)
		want  string
	}{
		"as in REPLICAS": {nil, ""},
		"ascending":      {ascending, ""},
		"descending":     {func(ids []string) { ascending(ids); slices.Reverse(ids) }, "isr-order"},
		"as text":        {slices.Sort[[]string], "isr-order"},
		"leader first":   {func(ids []string) { ascending(ids[1:]) }, "isr-order"},
	} {
		program := &reorderingRunner{print: test.print}
		program.Exercise = suite.exercise
		result := gradeProgram(t, suite, program)
		if result.Score != totalPoints || result.Counterexample != nil || riskIDs(result.RunRisks) != test.want {
			t.Errorf("%s: %s points, risks %v, counterexample %+v; want full marks and %q", name, result.Score, result.RunRisks, result.Counterexample, test.want)
		}
	}
}

func TestStrictCheckAndUnspecifiedBehaviorHaveNoRisk(t *testing.T) {
	suite := courseSuite(t)
	for _, choice := range [][]string{nil, {"hw-not-on-append"}, {"hw-not-on-fetch"}, {"hw-only-at-status"}, {"offsets-in-32-bits"}} {
		program := &reorderingRunner{print: ascending}
		program.Exercise, program.ids = suite.exercise, choice
		r, err := suite.grade(t.Context(), program, grader.Options{Strict: true})
		if err != nil || r.Verdict != result.Accepted || r.Counterexample != nil || r.RunRisks != nil {
			t.Errorf("%v: %v, %s, risks %v, counterexample %+v", choice, err, r.Verdict, r.RunRisks, r.Counterexample)
		}
	}
}

func TestAProgramWhoseLeaderIsTheLowestIDFailsAnUnscoredTrace(t *testing.T) {
	suite := courseSuite(t)
	program := &reorderingRunner{}
	program.Exercise = suite.exercise
	// It keeps the lowest id in the ISR, as if that were the leader's.
	var lowest string
	program.read = func(ids []string) { ids = slices.Clone(ids); ascending(ids); lowest = ids[0] }
	program.print = func(ids []string) {
		if !slices.Contains(ids, lowest) {
			ids[0] = lowest
		}
	}
	result := gradeProgram(t, suite, program)
	if c := result.Counterexample; result.Score != totalPoints || c == nil || c.Commands > 3 {
		t.Fatalf("%s points, counterexample %+v", result.Score, c)
	}
	if last := result.RunRisks[len(result.RunRisks)-1]; last.ID != "unscored-trace" || !strings.Contains(last.Text, "lowest id") {
		t.Errorf("risks %v", result.RunRisks)
	}
}

func TestAFollowerRejoinsUnderALeaderThatIsNotTheLowestID(t *testing.T) {
	all, err := courseSuite(t).analyzed.Unscored()
	rejoins := 0
	for _, c := range all {
		replicas := c.Trace.Config.Brokers
		for i := 1; i < len(c.Expected) && replicas[0] != slices.Min(replicas); i++ {
			if strings.Count(c.Expected[i], ",") > strings.Count(c.Expected[i-1], ",") {
				rejoins++
			}
		}
	}
	if err != nil || len(all) != 12 || rejoins == 0 {
		t.Errorf("%v, %d traces, %d rejoins", err, len(all), rejoins)
	}
}

func TestRisksQuoteVisibleRunsOnly(t *testing.T) {
	suite := courseSuite(t)
	runs := []trial.Run{{Case: suite.cases[0], Verdict: result.WrongAnswer}}
	trace := *runs[0].Trace
	trace.Config.Brokers = []int64{5, 6, 7}
	runs[0].Trace, runs[0].Public, runs[0].CRLF = &trace, true, false
	runs[0].Lines = []string{"t=9 isr=5,7,6 hw=0 leo=0 writable=yes "}
	risks := suite.analyzed.RunRisks(runs)
	if riskIDs(risks) != "isr-order trailing-blanks course-test" || !strings.Contains(risks[0].Text, "`t=9 isr=5,7,6 hw=0 leo=0 writable=yes`") {
		t.Errorf("risks %v", risks)
	}
	if runs[0].Hidden = true; suite.analyzed.RunRisks(runs) != nil {
		t.Errorf("a hidden case has the risks %v", suite.analyzed.RunRisks(runs))
	}
}

func TestAnExitCodeAloneFailsNoTestOfTheCourse(t *testing.T) {
	suite := courseSuite(t)
	runs := []trial.Run{{Case: suite.cases[0], Verdict: result.RunTimeError}}
	runs[0].Public = true
	runs[0].Outcome = runner.Outcome{Ending: runner.Exited, ExitCode: 3}
	if risks := suite.analyzed.RunRisks(runs); riskIDs(risks) != "exit-code" || !strings.Contains(risks[0].Text, "status 3") {
		t.Errorf("with the right output, the risks are %v", risks)
	}
	runs[0].FirstDiff = &trial.Difference{}
	if risks := suite.analyzed.RunRisks(runs); riskIDs(risks) != "course-test" {
		t.Errorf("with a wrong line, the risks are %v", risks)
	}
}

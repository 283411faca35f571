package submission

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// Traces in the course's dialect, each of which exposes exactly one mistake.
const (
	lagsExactly  = "LAG_MAX 5\nREPLICAS 1 2\nSTATUS 5\n"
	joinsAtHW    = "LAG_MAX 5\nREPLICAS 1 2\nSTATUS 6\nFETCH 7 2 0\nSTATUS 7\n"
	keepsUpLate  = "LAG_MAX 5\nREPLICAS 1 2\nAPPEND 1 2\nFETCH 3 2 0\nAPPEND 4 1\nFETCH 5 2 2\nSTATUS 7\n"
	secondBranch = "    elif offset >= f[\"leader_leo\"]:\n        f[\"caught_up\"] = f[\"fetched\"]\n"
)

// withMistake returns the right program of the course with each pair of texts replaced.
func withMistake(t *testing.T, rightAndWrong ...string) string {
	t.Helper()
	source := readSubmission(t, "course/accepted/main.py")
	for pair := range slices.Chunk(rightAndWrong, 2) {
		source, _ = plant(t, source, pair[0], pair[1])
	}
	return source
}

func lineOf(t *testing.T, source, text string) int {
	t.Helper()
	_, line := plant(t, source, text, text)
	return line
}

// locateWithTraces locates the faults of a program whose mistakes have the given traces, which also
// serve as their ids.
func locateWithTraces(t *testing.T, source string, step *result.Step, traces ...string) result.Result {
	t.Helper()
	return locateAtLevel(t, runner.LevelAuto, "course", fileSubmission(t, "leader.py", source), "", withTraces(step, traces...))
}

func withTraces(step *result.Step, traces ...string) func(*Grader, *result.Result) {
	return func(_ *Grader, r *result.Result) {
		r.Step, r.Stages = step, []result.StageResult{{ID: "1-log"}, {ID: "2-fetch"}, {ID: "3-shrink"}, {ID: "4-caught-up"}}
		for _, trace := range traces {
			// Only a mistake of the catalogue can be simulated, and this id is not one.
			claim := result.Claim{ID: trace, ByEffect: true, Counterexample: &result.Counterexample{Trace: trace}}
			r.Mistakes = append(r.Mistakes, claim)
		}
	}
}

func TestIntegrationEachEditOfAPairBelongsToItsOwnFault(t *testing.T) {
	tier.Integration(t)
	source := withMistake(t, "> lag_max", ">= lag_max", "offset >= hw", "offset > hw")
	r := locateAtLevel(t, runner.LevelAuto, "course", fileSubmission(t, "leader.py", source), "", withTraces(nil, lagsExactly, joinsAtHW))
	want := map[int]string{lineOf(t, source, ">= lag_max"): lagsExactly, lineOf(t, source, "offset > hw"): joinsAtHW}
	edits := editsOf(r)
	if len(edits) != 2 || slices.ContainsFunc(edits, func(l result.Location) bool { return l.Fault != want[l.Line] }) {
		t.Errorf("got %+v, want the lines and faults %v", edits, want)
	}
}

func TestIntegrationOnlyTheLinesOfTheNextStepAreSought(t *testing.T) {
	tier.Integration(t)
	source := withMistake(t, "> lag_max", ">= lag_max", "offset >= hw", "offset > hw", secondBranch, "")
	r := locateWithTraces(t, source, &result.Step{Stage: "3-shrink", Counterexample: &result.Counterexample{Trace: lagsExactly}}, keepsUpLate)
	line := lineOf(t, source, ">= lag_max")
	if len(r.Locations) == 0 || r.Locations[0].Line != line ||
		slices.ContainsFunc(r.Locations, func(l result.Location) bool { return l.Fault != result.FaultStep || l.Joint }) {
		t.Errorf("got %+v, want line %d and nothing of another fault", r.Locations, line)
	}
}

func TestIntegrationANeedlessStatementIsRemovedNotDisabled(t *testing.T) {
	tier.Integration(t)
	const guard = "if len(isr) < min_isr:"
	for _, body := range []string{"return", "f[\"leo\"] = 0\n        return"} {
		source := withMistake(t, "    if offset >= leo:", "    "+guard+"\n        "+body+"\n    if offset >= leo:")
		edits := editsOf(locateInSource(t, "course", source))
		if len(edits) == 0 || slices.ContainsFunc(edits, func(l result.Location) bool { return l.Change != result.ChangeRemove }) ||
			body == "return" && edits[0].Line != lineOf(t, source, guard) {
			t.Errorf("%s: got %+v, want only removals, of the whole if where it has one statement", body, edits)
		}
	}
}

// Ignoring LAG_MAX hides the wrong LEO in the first stage, but only once the HW is right too.
func TestIntegrationNoEditOffsetsAnotherFault(t *testing.T) {
	tier.Integration(t)
	source := withMistake(t, "leo={leo}", "leo={sorted([leo, hw + lag_max * 1])[:1].pop() ** 1}", "t={now}", "t={now + 1}")
	r := locateWithTraces(t, source, &result.Step{Stage: "1-log"})
	if slices.ContainsFunc(editsOf(r), func(l result.Location) bool { return strings.Contains(l.Source, "lag_max = ") }) {
		t.Errorf("got %+v, want no edit of the line that reads LAG_MAX", r.Locations)
	}
}

func TestIntegrationUnusedCodeIsNotShown(t *testing.T) {
	tier.Integration(t)
	needTools(t, "cc")
	g, _ := newGrader(t)
	r := openRunner(t)
	const source = "int f(int now) { return 0; }\nint main(void) {\n  int unused;\n  if (f(1));\n}\n"
	prepared, err := toolchain.Prepare(t.Context(), r, fileSubmission(t, "a.c", source), toolchain.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer prepared.Close()
	for _, test := range []struct {
		result result.Result
		want   []int
	}{
		{result.Result{}, []int{4}},
		{result.Result{Mistakes: []result.Claim{{ID: "never-shrinks"}}}, []int{4}},
		{result.Result{Step: &result.Step{}}, nil},
	} {
		var lines []int
		for _, location := range g.warningLocations(t.Context(), r, prepared, test.result) {
			lines = append(lines, location.Line)
		}
		if !slices.Equal(lines, test.want) {
			t.Errorf("got the lines %v, want %v", lines, test.want)
		}
	}
}

func TestACrashOfALaterStageIsNotLocated(t *testing.T) {
	g, _ := newGrader(t)
	prepared := toolchain.Prepared{Folder: writeTempFile(t, "main.go", "one\n")}
	r := &fakeRunner{run: func(runner.Spec, []byte) (runner.Outcome, error) {
		return runner.Outcome{Stderr: []byte("\t./main.go:1\n")}, nil
	}}
	crashed := result.CaseResult{Stage: "3-shrink", Verdict: result.RunTimeError, Evidence: &result.Evidence{Trace: []string{"input"}}}
	for stage, want := range map[string]int{"2-fetch": 0, "3-shrink": 1} {
		result := result.Result{
			Step:  &result.Step{Stage: stage},
			Cases: []result.CaseResult{crashed},
		}
		if got := g.crashLocations(t.Context(), r, prepared, result); len(got) != want {
			t.Errorf("the step is %s: got %+v, want %d lines", stage, got, want)
		}
	}
}

func TestNoFaultIsNamedAfterAHiddenFailure(t *testing.T) {
	g, _ := newGrader(t)
	r := result.Result{
		Counterexample: &result.Counterexample{Trace: "LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"},
	}
	for hidden, want := range map[bool]int{false: 1, true: 0} {
		r.Cases = []result.CaseResult{{Hidden: hidden, Verdict: result.WrongAnswer}}
		if faults, traces := g.faultExamples(r, false); len(faults) != want || len(traces) != want {
			t.Errorf("hidden = %v: got %v, want %d faults", hidden, faults, want)
		}
	}
	r.Cases = []result.CaseResult{{Hidden: true, Verdict: result.WrongAnswer}}
	r.Rules = []result.Rule{{ID: "leo", State: result.RuleBroken, Counterexample: &result.Counterexample{Trace: "LAG_MAX 2\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"}}}
	if faults, _ := g.faultExamples(r, false); len(faults) != 1 || faults[0].Key != "rule-leo" {
		t.Errorf("got %v, want only the rule, whose trace is not hidden", faults)
	}
}

func TestIntegrationALaterRuleThatFailsTheCurrentStageGetsItsLine(t *testing.T) {
	tier.Integration(t)
	source := withMistake(t, "> lag_max", ">= lag_max", secondBranch, "")
	step := &result.Step{Stage: "3-shrink", Counterexample: &result.Counterexample{Trace: lagsExactly}}
	diagnose := func(g *Grader, r *result.Result) {
		withTraces(step, lagsExactly)(g, r)
		r.Mistakes[0].Stage = "7-min-isr"
	}
	r := locateAtLevel(t, runner.LevelAuto, "course", fileSubmission(t, "leader.py", source), "", diagnose)
	edits := editsOf(r)
	if len(edits) == 0 || edits[0].Line != lineOf(t, source, ">= lag_max") || edits[0].Fault != result.FaultStep {
		t.Errorf("got %+v, want the comparison as the line of the next step", edits)
	}
}

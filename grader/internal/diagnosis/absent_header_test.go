package diagnosis_test

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/runner"
)

// defaultingRunner is a program in the course's dialect that has its own values for absent header lines.
type defaultingRunner struct {
	courseRunner
	lagMax, minISR int64
}

func (r *defaultingRunner) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	trace, err := r.Exercise.Parse("input", input)
	if err != nil {
		return runner.Outcome{}, err
	}
	if !bytes.Contains(input, []byte("LAG_MAX")) {
		trace.Config.Numbers[0] = r.lagMax
	}
	if !bytes.Contains(input, []byte("MIN_ISR")) {
		trace.Config.Numbers[1] = r.minISR
	}
	return r.answer(trace)
}

// suiteWithBareCase returns the cases of the course, with a public one that has neither LAG_MAX nor MIN_ISR.
func suiteWithBareCase(t *testing.T) *testSuite {
	exercise := courseSuite(t).exercise
	builtIn, err := exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	trace, err := exercise.Parse("bare", []byte("REPLICAS 1 2\nAPPEND 0 3\nSTATUS 35\n"))
	if err != nil {
		t.Fatal(err)
	}
	public := grader.Part{ID: "public", Public: true, Cases: []cases.Case{{Name: "bare", Trace: trace.WithReplies()}}}
	suite, err := newSuite(exercise, append(grader.StageParts(&exercise.Track, builtIn), public))
	if err != nil {
		t.Fatal(err)
	}
	return suite
}

func TestTheValueForAnAbsentHeaderLineIsNamedOnlyIfConfirmed(t *testing.T) {
	suite := suiteWithBareCase(t)
	for _, test := range []struct {
		lagMax, minISR int64
		want           string
	}{
		{0, 1, "Without a LAG_MAX line, your program acts as if it were 0. Use 30000"},
		{10, 1, "Without a LAG_MAX line, your program acts as if it were 10. Use 30000"},
		{30000, 2, "Without a MIN_ISR line, your program acts as if it were 2. Use 1"},
		{30000, 1000, "It must then act as with `MIN_ISR 1`"}, // no trace has enough replicas to measure that
	} {
		program := &defaultingRunner{lagMax: test.lagMax, minISR: test.minISR}
		program.Exercise = suite.exercise
		fault, found := gradeProgram(t, suite, program).Hints.ToFixFirst()
		if !found || !strings.Contains(fault.String(), test.want) {
			t.Errorf("LAG_MAX %d, MIN_ISR %d: got %+v, want %q", test.lagMax, test.minISR, fault, test.want)
		}
	}
}

func TestAWrongDefaultIsReportedBesideAMistake(t *testing.T) {
	suite := suiteWithBareCase(t)
	for lagMax, wantsFinding := range map[int64]bool{30000: false, 10: true} {
		program := &defaultingRunner{lagMax: lagMax, minISR: 1}
		program.Exercise, program.ids = suite.exercise, []string{"early-rejoin"}
		r := gradeProgram(t, suite, program)
		if len(r.Mistakes) != 1 || r.Mistakes[0].ID != "early-rejoin" {
			t.Errorf("default %d: named %+v, want early-rejoin alone", lagMax, r.Mistakes)
		}
		hasFinding := len(r.Findings) == 1 && strings.Contains(r.Findings[0].Text, "`LAG_MAX 30000`")
		if hasFinding != wantsFinding {
			t.Errorf("default %d: the findings are %+v", lagMax, r.Findings)
		}
	}
}

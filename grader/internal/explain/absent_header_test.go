package explain_test

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/internal/gradertest"
	"isrgrade/runner"
)

// defaultingRunner is a right program in the course's dialect that has its own values for absent header lines.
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
	return gradertest.Printed(strings.Join(slices.Concat(trace.Expected()...), "\n")), nil
}

func TestTheValueForAnAbsentHeaderLineIsNamedOnlyIfConfirmed(t *testing.T) {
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
		program.Exercise = exercise
		if fault := gradeProgram(t, suite, program).IOError; fault == nil || !strings.Contains(fault.Hint, test.want) {
			t.Errorf("LAG_MAX %d, MIN_ISR %d: got %+v, want %q", test.lagMax, test.minISR, fault, test.want)
		}
	}
}

package grader

import (
	"cmp"
	"context"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/reference/isr"
	"isrgrade/runner"
)

// sleeper simulates a right program that buffers its output, and sleeps on the inputs that contain a text.
type sleeper struct {
	*gradertest.Program
	on     string
	buffer int
	start  time.Duration // how long every run takes before its first command
	waited time.Duration
}

func (s *sleeper) Run(ctx context.Context, spec runner.Spec, input []byte, l runner.Limits) (runner.Outcome, error) {
	outcome, err := s.Program.Run(ctx, spec, input, l)
	if !strings.Contains(string(input), s.on) && s.start < cmp.Or(l.Linger, l.Wall) {
		outcome.Wall = s.start
		return outcome, err
	}
	outcome = gradertest.Printed(string(outcome.Stdout[:len(outcome.Stdout)/s.buffer*s.buffer]))
	outcome.Ending = runner.WallLimit
	outcome.Lingered = l.Linger > 0
	outcome.Wall = cmp.Or(l.Linger, l.Wall)
	s.waited += outcome.Wall
	return outcome, nil
}

func TestAHangIsFoundFromPrefixes(t *testing.T) {
	for _, test := range []struct {
		why, on string
		buffer  int
		want    string
	}{
		{"at a command", "t=2 APPEND 6", 8192, "hangs at command 3, `t=2 APPEND 6`"},
		{"with half a line in the buffer", "t=2 APPEND 6", 50, "hangs at command 3, `t=2 APPEND 6`"},
		{"at the end", "", 8192, "hangs at the end of the input"},
		{"without ever printing", "", 1 << 30, "either at the end of the input or before the first command"},
	} {
		t.Run(test.why, func(t *testing.T) {
			var announced []string
			options := interactiveOptions
			options.Limits.Patience = runner.PatienceFor(options.Limits.CPU)
			options.Warn = func(text string) { announced = append(announced, text) }
			program := &sleeper{Program: gradertest.ProgramOf(isr.CorrectRules()), on: test.on, buffer: test.buffer}
			r := gradeWith(t, options, program)

			if len(r.Hints) != 1 || !strings.Contains(r.Hints[0].String(), test.want) {
				t.Errorf("the hints are %q, want only %q", r.Hints.Strings(), test.want)
			}
			first := r.Cases[0]
			if first.Line != 0 || first.Evidence.Diff != nil {
				t.Errorf("the reply %q is shown as missing", first.Expected)
			}
			if len(announced) != 1 || !strings.Contains(announced[0], " 10s") || !strings.Contains(first.Reason, " 10s") {
				t.Errorf("announced %q, and reported %q; want 10s in both", announced, first.Reason)
			}
			if program.waited >= options.Limits.Wall {
				t.Errorf("the simulated runs took %v, want less than one wall-clock limit", program.waited)
			}
		})
	}
}

func TestASlowStartIsNoHang(t *testing.T) {
	program := &sleeper{Program: gradertest.ProgramOf(isr.CorrectRules()), on: "STATUS", buffer: 8192,
		start: 2 * time.Second}
	if r := gradeWith(t, interactiveOptions, program); len(r.Hints) != 1 ||
		!strings.Contains(r.Hints[0].String(), "at command 1") {
		t.Errorf("the hints are %q", r.Hints.Strings())
	}
}

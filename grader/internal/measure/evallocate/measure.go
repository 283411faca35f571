package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"isrgrade/grader"
)

// A report holds the fields of the JSON output of `isrgrade check` that are measured.
type report struct {
	Verdict        grader.Verdict
	Locations      []grader.Location
	Divergence     *grader.Divergence
	Counterexample struct{ Trace string }
	Remaining      struct{ Counterexample struct{ Trace string } }
}

// An outcome is a program, isrgrade's report on it, and the evaluation of that report.
type outcome struct {
	program
	report
	cpu time.Duration
	// wrong is set if the variable that the report blames really holds a wrong value.
	wrong bool
	// replayed is set if that was checked by running the faulty and the correct program. Otherwise it was
	// looked up in the list of variables that comes with the fault.
	replayed bool
}

func measure(binary string, p program) (outcome, error) {
	o := outcome{program: p}
	dir, err := os.MkdirTemp("", "evallocate")
	if err != nil {
		return o, err
	}
	defer os.RemoveAll(dir)
	checked, original := filepath.Join(dir, "checked"), filepath.Join(dir, "original")
	if err := errors.Join(p.files.write(checked), p.original.write(original)); err != nil {
		return o, err
	}
	if err := o.check(binary, checked); err != nil || o.Divergence == nil {
		return o, err
	}
	o.wrong, o.replayed, err = replay(checked, original, *o.Divergence, o.Counterexample.Trace, o.Remaining.Counterexample.Trace)
	if !o.replayed {
		o.wrong = slices.Contains(p.variables, baseName(o.Divergence.Variable))
	}
	return o, err
}

// check runs isrgrade on the program in dir.
func (o *outcome) check(binary, dir string) error {
	target := dir
	if len(o.files) == 1 {
		target = filepath.Join(dir, "main.py")
	}
	cmd := exec.Command(binary, "check", "--format", "json", "--dialect", o.dialect, target)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil && cmd.ProcessState.ExitCode() != 1 { // 1 means that a case failed
		return fmt.Errorf("%s check: %w", binary, err)
	}
	o.cpu = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	return json.Unmarshal(out, &o.report)
}

// found reports whether a faulty line is among the locations.
func (o outcome) found() bool {
	return slices.ContainsFunc(o.Locations, func(at grader.Location) bool {
		return at.File == o.file && slices.Contains(o.lines, at.Line)
	})
}

func (o outcome) located() bool { return len(o.Locations) > 0 || o.Divergence != nil }

// problem returns an error for a result that must never occur.
func (o outcome) problem() error {
	switch {
	case (o.class == right) != (o.Verdict == grader.Accepted):
		return fmt.Errorf("%s has the verdict %s", o.name, o.Verdict)
	case o.class == right && o.located():
		return fmt.Errorf("%s was given a location", o.name)
	}
	return nil
}

func (o outcome) String() string {
	parts := []string{o.name, string(o.Verdict)}
	if o.class != right {
		parts = append(parts, fmt.Sprintf("%s %s at %s:%v, found: %t", o.class, o.kind, o.file, o.lines, o.found()))
	}
	var reported []string
	for _, at := range o.Locations {
		reported = append(reported, fmt.Sprintf("%s:%d(%s)", at.File, at.Line, at.Evidence))
	}
	parts = append(parts, fmt.Sprint("reported ", reported))
	if d := o.Divergence; d != nil {
		oracle := "labels"
		if o.replayed {
			oracle = "replay"
		}
		parts = append(parts, fmt.Sprintf("after %q %s is %s, not %s; really wrong by %s: %t", d.Command, d.Variable, d.Actual, d.Expected, oracle, o.wrong))
	}
	return fmt.Sprintf("%s | %.1f s", strings.Join(parts, " | "), o.cpu.Seconds())
}

package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"

	"isrgrade/grader/result"
)

//go:embed print_variable.py
var printVariable string

// replay checks a report's claim d that a variable has a wrong value after a command. It runs the faulty Python program and its
// correct original, and reports whether d.Variable differs between them after d.Command. If the variable is a number, its value
// in the original must also be d.Expected. The report does not say on which trace d was found, so replay tries every occurrence
// of the command in the traces. The second result is false if no comparison was possible, because the command does not occur or
// the variable cannot be read from both programs.
func replay(p program, tempDir string, d result.Divergence, traces ...string) (differs, decided bool, err error) {
	faulty, errFaulty := p.files.write(tempDir)
	original, errOriginal := p.original.write(tempDir)
	if err := errors.Join(errFaulty, errOriginal); err != nil {
		return false, false, err
	}
	for _, input := range prefixes(d.Command, traces) {
		want, err := valueAfter(original, d.Variable, input)
		if err != nil {
			return false, false, err
		}
		got, err := valueAfter(faulty, d.Variable, input)
		if err != nil {
			return false, false, err
		}
		if want == "" || got == "" {
			continue
		}
		number := singleNumber.FindStringSubmatch(want)
		if got != want && (number == nil || d.Expected == "" || number[1] == d.Expected) {
			return true, true, nil
		}
		decided = true
	}
	return false, decided, nil
}

// singleNumber matches what print_variable.py prints for one variable that holds a number.
var singleNumber = regexp.MustCompile(`^\['(-?\d+)'\]\s*$`)

// prefixes returns each prefix of the traces that ends with the given command. It removes the expected replies, which are the
// lines that start with ">", so that a prefix can be used as input.
func prefixes(command string, traces []string) []string {
	var inputs []string
	for _, trace := range traces {
		input := ""
		for line := range strings.Lines(trace) {
			if strings.HasPrefix(line, ">") {
				continue
			}
			input += line
			if strings.TrimSpace(line) == command {
				inputs = append(inputs, input)
			}
		}
	}
	return inputs
}

// valueAfter returns a variable's value when the program in dir has read input and ended.
// It is empty if there is no such variable or the program does not end.
func valueAfter(dir, variable, input string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), runTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, "python3", "-B", "-c", printVariable, variable)
	cmd.Dir, cmd.Stdin, cmd.Stderr = dir, strings.NewReader(input), os.Stderr
	out, err := cmd.Output()
	if ctx.Err() != nil {
		return "", nil
	}
	if err != nil {
		return "", fmt.Errorf("replay: %w", err)
	}
	return string(out), nil
}

var identifier = regexp.MustCompile(`[A-Za-z_]\w*`)

// baseName returns the last identifier of a variable, such as leo for followers[6].leo.
func baseName(variable string) string {
	names := identifier.FindAllString(variable, -1)
	if names == nil {
		return ""
	}
	return names[len(names)-1]
}

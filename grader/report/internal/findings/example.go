package findings

import (
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// Example is one run that shows a fault, on a small trace or on a case.
type Example struct {
	// Input is the whole input. A program may print a line because of a later command, so a part need not give
	// the same output.
	Input []string
	// Wrong is the index in Input of the command with the wrong reply, or -1. Reasons holds, by the same indices, the
	// reference's reasoning up to that command.
	Wrong   int
	Reasons map[int][]string
	// Important holds the indices of the commands whose reasoning a report must not leave out.
	Important []int

	// Line is the number of the wrong output line, from 1. It is 0 if there is no line to compare.
	Line int
	result.Difference
	Stderr []string
	// Case is the case that was run. It is nil if the example is a small trace.
	Case *result.CaseResult
}

// Sentence says what differs. It is "" if the outputs were not aligned.
func (e *Example) Sentence() string { return capitalized(e.Text) }

// exampleOfTrace converts a counterexample. It returns nil if there is none, or if its wrong line is right in all the given
// fields.
func exampleOfTrace(c *result.Counterexample, fields ...string) *Example {
	if c == nil {
		return nil
	}
	expected, actual := wording.LineAt(c.Expected, c.Line), wording.LineAt(c.Actual, c.Line)
	differing := trial.DifferingFields(expected, actual)
	isWrong := func(field string) bool { return slices.Contains(differing, field) }
	if len(fields) > 0 && (expected == actual || len(differing) > 0 && !slices.ContainsFunc(fields, isWrong)) {
		return nil
	}
	e := &Example{Wrong: -1, Line: c.Line, Difference: wording.DifferenceOfTrace(c), Stderr: c.Stderr}
	replies := 0
	// answered collects the commands that have a reply.
	var answered []int
	for line := range strings.Lines(c.Trace) {
		switch {
		case strings.HasPrefix(line, ">"):
			answered = append(answered, len(e.Input)-1)
			if replies++; replies == c.Line {
				e.Wrong = len(e.Input) - 1
			}
		case !strings.HasPrefix(line, "#"):
			e.Input = append(e.Input, strings.TrimSuffix(line, "\n"))
		}
	}
	header := len(e.Input) - c.Commands
	if e.Step > 0 {
		e.Wrong = header + e.Step - 1
	}
	// After an earlier wrong reply, the reference's reasoning would not match this program's state.
	if before := c.Line - 1; e.Wrong >= 0 && before <= len(c.Actual) && slices.EqualFunc(c.Expected[:before], c.Actual[:before], haveSameValues) {
		e.setReasons(c.Reasoning, len(e.Input)-1, header, c.Changes)
		maps.DeleteFunc(e.Reasons, func(i int, _ []string) bool { return !slices.Contains(e.Important, i) && slices.Contains(answered, i) })
	}
	return e
}

func haveSameValues(expected, actual string) bool {
	return len(trial.DifferingFields(expected, actual)) == 0
}

// ExampleOfCase returns the example of a failed case that has evidence, or nil if c is nil.
func ExampleOfCase(c *result.CaseResult) *Example {
	if c == nil {
		return nil
	}
	evidence := c.Evidence
	e := &Example{Input: slices.Concat(evidence.Trace, evidence.Rest), Wrong: -1, Stderr: evidence.Stderr, Case: c}
	// A crash may have lost replies that were still in a buffer, so no line is compared.
	if c.Verdict == result.RunTimeError {
		return e
	}
	e.Line, e.Difference = c.Line, wording.DifferenceOfCase(*c)
	// The evidence ends with the wrong command, unless a later one may have ended the run.
	for i, line := range evidence.Trace {
		if slices.Contains(evidence.Reasoning, line) {
			e.Wrong = i
		}
	}
	e.setReasons(evidence.Reasoning, e.Wrong, e.Wrong+1-e.Step, evidence.Changes)
	return e
}

// setReasons keeps the reasons of the commands up to the wrong one. The argument reasoning lists commands, each
// followed by its indented reasons, and ends with the command at the index last. The input has the given number of header
// lines, and changes is as in [result.Counterexample].
func (e *Example) setReasons(reasoning []string, last, header int, changes []int) {
	e.Reasons, e.Important = map[int][]string{}, []int{e.Wrong}
	for _, step := range changes {
		e.Important = append(e.Important, header+step-1)
	}
	var reasons []string
	for _, line := range slices.Backward(reasoning) {
		if last < 0 || line != e.Input[last] {
			reasons = slices.Insert(reasons, 0, strings.TrimSpace(line))
			continue
		}
		if last <= e.Wrong {
			e.Reasons[last] = reasons
		}
		last, reasons = last-1, nil
	}
}

package html

import (
	"maps"
	"strings"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// This file decides which replies of an example a page marks as right, and which command as faulty.

// rightLines returns how many lines at the start of the output the program is known to have printed correctly.
func rightLines(e *findings.Example) int {
	switch {
	case e.Trace != nil:
		return matchingLines(e.Trace.Expected, e.Trace.Actual)
	case e.Case.Line > 0:
		return e.Case.Line - 1
	default:
		return matchingLines(e.Case.Evidence.Expected, e.Case.Evidence.Actual)
	}
}

// matchingLines returns how many lines at the start of two outputs have the same values.
func matchingLines(expected, actual []string) int {
	count := 0
	for count < min(len(expected), len(actual)) && isRight(expected[count], actual[count]) {
		count++
	}
	return count
}

func isRight(expected, actual string) bool {
	values := trial.FieldValues(expected) // a dialect may have lines without fields
	return expected == strings.TrimSpace(actual) || len(values) > 0 && maps.Equal(values, trial.FieldValues(actual))
}

// showsOnlyCrash reports whether the program crashes, and the example quotes no wrong line of it. The first missing
// reply then says nothing about the faulty command: the crash may come earlier, or later and lose buffered output.
func showsOnlyCrash(e *findings.Example) bool {
	return e.Verdict() == result.RunTimeError && len(e.Actual) == 0
}

// crashStep returns the position, from 1, of the command at which the program crashes, or 0 if it is not known.
func crashStep(e *findings.Example) int {
	if e.Trace == nil {
		return 0
	}
	return e.Trace.CrashStep
}

// faultyLine returns the index in e.Input of the command to mark, or -1.
func faultyLine(e *findings.Example) int {
	switch {
	case !showsOnlyCrash(e):
		return e.Wrong
	case crashStep(e) == 0:
		return -1
	default:
		return len(e.Input) - e.Trace.Commands + crashStep(e) - 1
	}
}

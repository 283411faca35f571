package wording

import (
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// DifferenceOfCase returns where the output of a failed case first differs from the expected output. That is c.Difference,
// which the grader finds by aligning the two outputs. If it is nil, as after a crash,
// DifferenceOfCase returns a Difference without Text that holds the first pair of lines that differ.
func DifferenceOfCase(c result.CaseResult) result.Difference {
	return orByPosition(c.Difference, c.Expected, c.Actual)
}

// DifferenceOfTrace is like [DifferenceOfCase] for a counterexample.
func DifferenceOfTrace(c *result.Counterexample) result.Difference {
	return orByPosition(c.Difference, LineAt(c.Expected, c.Line), LineAt(c.Actual, c.Line))
}

func orByPosition(aligned *result.Difference, expected, actual string) result.Difference {
	if aligned != nil {
		return *aligned
	}
	return result.Difference{Kind: result.DifferenceValue, Expected: NonEmpty(expected), Actual: NonEmpty(actual)}
}

// HasWrongField reports whether a difference consists of one expected line and the program's wrong version of that line, as
// opposed to missing, extra or reordered lines. Only then can a report mark the parts of the line that differ.
func HasWrongField(d result.Difference) bool {
	return d.Kind == result.DifferenceValue && len(d.Expected) == 1 && len(d.Actual) == 1
}

// ShownLines prepares the expected or the actual lines of a difference for printing. It makes stray spaces and control
// characters visible, and keeps only the first few lines. If there are no lines, it returns the placeholder "(no such line)".
func ShownLines(lines []string) []string {
	const maxLines = 6
	if len(lines) == 0 {
		return []string{"(no such line)"}
	}
	var shown []string
	for _, line := range lines[:min(len(lines), maxLines)] {
		if line == "" {
			line = "(an empty line)"
		}
		shown = append(shown, textfmt.VisibleBlanks(line))
	}
	if len(lines) > maxLines {
		shown = append(shown, "…")
	}
	return shown
}

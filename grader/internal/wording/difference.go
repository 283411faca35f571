package wording

import "isrgrade/grader/result"

// DifferenceOfCase returns the difference of a failed case. If its outputs were not aligned, it returns one without
// a text, which compares the lines at the first position that differs.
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

// HasWrongField reports whether a difference is between two versions of one line, so that marks help to compare them.
func HasWrongField(d result.Difference) bool {
	return d.Kind == result.DifferenceValue && len(d.Expected) == 1 && len(d.Actual) == 1
}

// ShownLines returns one side of a difference with visible blanks, or else a remark that it has no line.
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
		shown = append(shown, VisibleBlanks(line))
	}
	if len(lines) > maxLines {
		shown = append(shown, "…")
	}
	return shown
}

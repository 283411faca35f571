package findings

import (
	"slices"

	"isrgrade/grader/result"
)

// PrintsExtraLines reports whether a program prints lines that no command asks for, such as debug prints.
func PrintsExtraLines(r result.Result) bool { return slices.ContainsFunc(r.Hints, addsLines) }

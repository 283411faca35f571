package display

import (
	"fmt"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/result"
)

// Worth says how many points the named cases and their hidden variations are worth. The map points has the points of
// each case in parts, of 100 and by its name.
func Worth(names []string, parts []grader.Part, points map[string]result.Points, total result.Total) string {
	var own, hidden result.Points
	for _, name := range names {
		own += points[name]
	}
	for _, part := range parts {
		for _, c := range part.Cases {
			if slices.Contains(names, c.VariationOf) {
				hidden += points[c.Name]
			}
		}
	}
	if hidden == 0 {
		return fmt.Sprintf("%s of the %s points", total.Of(own), total)
	}
	const text = "%s of the %s points, and their hidden variations are worth %s more"
	return fmt.Sprintf(text, total.Of(own), total, total.Of(hidden))
}

package submission

import (
	"slices"
	"strings"

	"isrgrade/grader/internal/analysis/locate"
	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
)

// wordLocations returns the lines of the misspelled words that the program prints in the examples of its findings.
func (g Grader) wordLocations(prepared toolchain.Prepared, r result.Result) (locations []result.Location) {
	faults, traces := g.faultExamples(r, false /* skipOutput */)
	for i, f := range faults {
		// A word of the input or of a right reply is spelled correctly, even if it is printed in the wrong place.
		right := slices.Concat(f.Example.Input, traces[i].Expected)
		for _, word := range locate.MisspelledWords(f.Example.Difference, strings.Join(right, "\n")) {
			if location, found := locate.Word(prepared, word); found {
				location.Fault = f.Key
				locations = append(locations, location)
			}
		}
	}
	return locations
}

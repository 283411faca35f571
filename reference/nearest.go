package reference

import (
	"strings"

	"github.com/xrash/smetrics"
)

// minSimilarity is the Jaro-Winkler similarity, from 0 to 1, above which a name counts as a
// misspelling of another. boostThreshold and boostPrefix are the standard parameters of that
// measure.
const (
	minSimilarity  = 0.87
	boostThreshold = 0.7
	boostPrefix    = 4
)

// minSubstring is the minimum length of the user's text for which [Nearest] suggests a name just because the name
// contains that text.
const minSubstring = 3

// Nearest suggests a correction for a name that the user mistyped. It returns the first element of
// names that contains the typed text, or else the most similar element. It returns "" if no name is
// similar.
func Nearest(typed string, names []string) string {
	for _, name := range names {
		if len(typed) >= minSubstring && strings.Contains(name, typed) {
			return name
		}
	}
	nearest, best := "", minSimilarity
	for _, name := range names {
		if similarity := smetrics.JaroWinkler(typed, name, boostThreshold, boostPrefix); similarity > best {
			nearest, best = name, similarity
		}
	}
	return nearest
}

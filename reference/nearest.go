package reference

import (
	"slices"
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

// Nearest suggests a correction for a name that the user mistyped. It returns the first element of
// names that contains the typed text, or else the most similar element. It returns "" if no name is
// similar.
func Nearest(given string, names []string) string {
	if i := slices.IndexFunc(names, func(name string) bool { return len(given) > 2 && strings.Contains(name, given) }); i >= 0 {
		return names[i]
	}
	nearest, best := "", minSimilarity
	for _, name := range names {
		if similarity := smetrics.JaroWinkler(given, name, boostThreshold, boostPrefix); similarity > best {
			nearest, best = name, similarity
		}
	}
	return nearest
}

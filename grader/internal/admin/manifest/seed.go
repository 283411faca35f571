package manifest

import (
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

var nameWithSeed = regexp.MustCompile(`^hidden/seed-(\d+)-\d+`)

// HasSeed reports whether the run has a hidden seed, or has dropped one that may come back.
func (m Run) HasSeed() bool { return m.Values[hiddenSeed] != "" || m.Dropped[hiddenSeed] != "" }

// WithoutSeed removes the hidden seed from a stored result. Releases up to 1.12.0 left it in the names and the first
// comments of generated cases. The result may have been graded with another seed than the run's, which can differ just
// by rounding.
func (m Run) WithoutSeed(r result.Result) result.Result {
	seed := secretSeed(r.Cases)
	if seed == "" || !m.HasSeed() {
		return r
	}
	replacer := strings.NewReplacer("hidden/seed-"+seed+"-", "hidden/generated-", " seed "+seed+",", ",")
	return textfmt.MapStrings(r, replacer.Replace)
}

// secretSeed returns the seed in the names of the generated hidden cases, or "". Files from "isrgrade gen" have such names
// too. The hidden ones come before the generated cases, and the visible ones pass their names on to their variations.
func secretSeed(cases []result.CaseResult) string {
	var last string
	for _, c := range cases {
		if c.Hidden {
			last = c.Name
		}
	}
	match := nameWithSeed.FindStringSubmatch(last)
	if match == nil {
		return ""
	}
	showsSeed := func(c result.CaseResult) bool { return !c.Hidden && strings.Contains(c.Name, "seed-"+match[1]+"-") }
	if slices.ContainsFunc(cases, showsSeed) {
		return ""
	}
	return match[1]
}

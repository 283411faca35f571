package manifest

import (
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

var nameWithSeed = regexp.MustCompile(`^hidden/seed-(\d+)-\d+`)

// WithoutSeed removes the hidden seed from a stored result. Releases up to 1.12.0 left it in the names and the first
// comments of generated cases. The result may have been graded with another seed than the run's, which can differ just
// by rounding.
func (m Manifest) WithoutSeed(r result.Result) result.Result {
	seed := secretSeed(r.Cases)
	if seed == "" || !m.HasSeed() {
		return r
	}
	replacer := strings.NewReplacer("hidden/seed-"+seed+"-", "hidden/generated-", " seed "+seed+",", ",")
	return textfmt.MapStrings(r, replacer.Replace)
}

// secretSeed returns the seed in the names of the generated hidden cases, or "". An instructor's files from
// "isrgrade gen" have such names too, and must keep them. So only the last hidden case counts, since generated cases
// follow the files. A seed that a visible case shows is no secret: the variation of that case just inherits its name.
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

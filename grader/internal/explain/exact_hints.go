package explain

import (
	"context"
	"slices"
	"strings"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
)

var exactHints = &analysis{
	name: "exact hints",
	doc:  "drops the hints on input and output that the named faults make needless",
	when: func(p *pass) bool { return p.exact },
	run: func(_ context.Context, p *pass) error {
		found := hints.ForExplained(p.runs)
		found.Hints = append(found.Hints, p.otherDefaultHint(p.named, p.runs)...)
		p.hints, p.hasIOError = &found, found.FixFirst != nil
		return nil
	},
}

// otherDefaultHint returns a hint if a visible case omits a header line, and the diagnosed mistakes do not
// explain its failure. The diagnosis leaves such cases out.
func (p *pass) otherDefaultHint(named diagnosis.Hypothesis, runs []trial.Run) []string {
	for i := range runs {
		if r := &runs[i]; r.Failed() && !r.Hidden && len(omittedLines(r)) > 0 && !slices.Equal(r.Replies, p.Engine().Lines(named, r.Trace)) {
			return []string{r.Name + ": the diagnosis does not cover this case, which omits a header line. The program must then act as with `" + strings.Join(omittedLines(r), "` and `") + "`"}
		}
	}
	return nil
}

package explain

import (
	"context"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// otherDefault looks for a program that also assumes a wrong default for an absent header line. The search for mistakes ignores
// the cases that omit a header line, so even a diagnosis that reproduces all other runs may not explain those.
var otherDefault = &analysis{
	name: "other default",
	doc:  "reports a case without a header line whose failure the named faults do not explain",
	when: func(p *pass) bool { return p.exact },
	run: func(_ context.Context, p *pass) error {
		run := shortestRun(p.runs, func(r trial.Run) bool {
			return r.Failed() && !r.Hidden && len(omittedLines(&r)) > 0 && !slices.Equal(r.Replies, p.Engine().Lines(p.named, r.Trace))
		})
		if run == nil {
			return nil
		}
		p.report(result.Finding{
			ID:    "other-default",
			Title: "the program also goes wrong where a header line is absent",
			Text:  "It must then act as with `" + strings.Join(omittedLines(run), "` and `") + "`.",
		}, run)
		return nil
	},
}

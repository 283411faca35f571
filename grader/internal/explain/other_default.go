package explain

import (
	"context"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// findOtherDefault looks for a program that also assumes a wrong default for an absent header line. The search for mistakes ignores
// the cases that omit a header line, so even a diagnosis that reproduces all other runs may not explain those.
func (s *subject) findOtherDefault(ctx context.Context, e explanation) (*result.Finding, error) {
	if !e.coverage.isExact() || !s.begin(ctx, "other default") {
		return nil, nil
	}
	run := shortestRun(s.runs, func(r trial.Run) bool {
		return r.Failed() && !r.Hidden && len(omittedLines(&r)) > 0 && !slices.Equal(r.Replies, s.Engine().Lines(e.named, r.Trace))
	})
	if run == nil {
		return nil, nil
	}
	return &result.Finding{
		ID:             "other-default",
		Title:          "the program also goes wrong where a header line is absent",
		Text:           "It must then act as with `" + strings.Join(omittedLines(run), "` and `") + "`.",
		Counterexample: exampleOf(run),
	}, nil
}

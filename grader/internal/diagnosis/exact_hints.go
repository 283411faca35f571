package diagnosis

import (
	"context"

	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/result"
)

// exactHints returns the hints on input and output without those that the named faults make needless, or nil to keep all.
func (s *subject) exactHints(ctx context.Context, explained coverage) *result.HintList {
	if !explained.isExact() || !s.begin(ctx, "exact hints") {
		return nil
	}
	return new(hints.ForExplained(s.Runs, s.Folder))
}

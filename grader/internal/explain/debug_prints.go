package explain

import (
	"context"

	"isrgrade/grader/internal/trial"
)

// removeDebugPrints returns the runs without their debug prints, so that later analyses see only the replies. If the
// prints are the only fault, it leaves them in, so that an example can show them.
func (s *subject) removeDebugPrints(ctx context.Context) (_ []trial.Run, removed bool, _ coverage) {
	if !s.begin(ctx, "debug prints") {
		return s.Runs, false, incomplete
	}
	clean, removed := trial.WithoutDebugPrints(s.Runs)
	if trial.CountFailures(clean) == 0 {
		return s.Runs, false, byDebugPrints
	}
	return clean, removed, incomplete
}

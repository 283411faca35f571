package diagnosis

import (
	"context"

	"isrgrade/grader/internal/trial"
)

// overlookOutputFaults returns the runs without their faults of output, so that later analyses see only the replies. If
// the program has no other fault, it leaves them in, so that an example can show them.
func (s *subject) overlookOutputFaults(ctx context.Context) ([]trial.Run, trial.Tolerance, coverage) {
	if !s.begin(ctx, "faults of output") {
		return s.Runs, trial.Tolerance{}, incomplete
	}
	tolerance := trial.ToleranceFor(s.Runs)
	read := trial.Map(s.Runs, tolerance.Apply)
	if trial.CountFailures(read) == 0 {
		return s.Runs, trial.Tolerance{}, byOutputFaults
	}
	return read, tolerance, incomplete
}

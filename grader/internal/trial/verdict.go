package trial

import (
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// VerdictOf returns the verdict for how a run ended, ignoring its output.
func VerdictOf(outcome runner.Outcome) result.Verdict {
	switch outcome.Ending {
	case runner.Exited:
		if outcome.ExitCode == 0 {
			return result.Accepted
		}
		return result.RunTimeError
	case runner.WallLimit, runner.CPULimit:
		return result.TimeLimitExceeded
	case runner.MemoryLimit:
		return result.MemoryLimitExceeded
	case runner.OutputLimit:
		return result.OutputLimitExceeded
	default: // a signal, or a limit on processes or files
		return result.RunTimeError
	}
}

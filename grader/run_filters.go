package grader

import (
	"slices"

	"isrgrade/grader/internal/trial"
)

// filter returns a new slice with the elements for which keep reports true.
func filter[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(x T) bool { return !keep(x) })
}

func isFailure(r trial.Run) bool { return r.Failed() }

func isVisible(r trial.Run) bool { return !r.Hidden }

func timedOut(r trial.Run) bool { return r.Verdict == trial.TimeLimitExceeded }

// isReducible reports whether a run has a wrong line and hit no limit, so that it is cheap to repeat.
func isReducible(r trial.Run) bool {
	return r.FirstDiff != nil && (r.Verdict == trial.WrongAnswer || r.Verdict == trial.RunTimeError)
}

func countFailures(runs []trial.Run) int { return len(filter(runs, isFailure)) }

// hasWrongReply reports whether some run ended normally with a wrong reply.
func hasWrongReply(runs []trial.Run) bool {
	return slices.ContainsFunc(runs, func(r trial.Run) bool { return r.Verdict == trial.WrongAnswer && len(r.Replies) > 0 })
}

// firstFailedStage returns the id of the first stage with a failed case, or "".
func firstFailedStage(runs []trial.Run) string {
	if i := slices.IndexFunc(runs, isFailure); i >= 0 {
		return runs[i].Stage
	}
	return ""
}

// shortestRun returns the first run with the smallest input among those that match, or nil.
func shortestRun(runs []trial.Run, matches func(trial.Run) bool) *trial.Run {
	var shortest *trial.Run
	for i, r := range runs {
		if (shortest == nil || len(r.Input) < len(shortest.Input)) && matches(r) {
			shortest = &runs[i]
		}
	}
	return shortest
}

// firstJudgeError returns the first failure of the grader itself among the runs, or nil.
func firstJudgeError(runs []trial.Run) error {
	for i := range runs {
		if runs[i].JudgeErr != nil {
			return runs[i].JudgeErr
		}
	}
	return nil
}

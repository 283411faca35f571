package trial

import (
	"slices"

	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// IsFailure reports whether a run failed.
func IsFailure(r Run) bool { return r.Failed() }

// TimedOut reports whether a run reached the time limit.
func TimedOut(r Run) bool { return r.Verdict == result.TimeLimitExceeded }

// IsVisible reports whether a run is of a visible case.
func IsVisible(r Run) bool { return !r.Hidden }

// CountFailures returns the number of failed runs.
func CountFailures(runs []Run) int { return len(lists.Filter(runs, IsFailure)) }

// FirstFailedStage returns the id of the first stage with a failed case, or "".
func FirstFailedStage(runs []Run) string {
	if i := slices.IndexFunc(runs, IsFailure); i >= 0 {
		return runs[i].Stage
	}
	return ""
}

// FirstJudgeError returns the first failure of the grader itself among the runs, or nil.
func FirstJudgeError(runs []Run) error {
	for i := range runs {
		if runs[i].JudgeErr != nil {
			return runs[i].JudgeErr
		}
	}
	return nil
}

// FirstOfEachKind returns the index of the first failed run of each kind. Two failures are of the same kind
// if they have the same verdict and the same wrong field.
func FirstOfEachKind(runs []Run) []int {
	var kinds []string
	var first []int
	for i := range runs {
		if runs[i].Failed() && !slices.Contains(kinds, runs[i].FailureKind()) {
			kinds = append(kinds, runs[i].FailureKind())
			first = append(first, i)
		}
	}
	return first
}

// RepeatsOriginal returns a predicate for the runs that add no information. It reports whether a run is of a variation (a copy
// of a case with other numbers) and had the same outcome as the original case has in runs: both passed, or both failed in the
// same way at the same line.
func RepeatsOriginal(runs []Run) func(Run) bool {
	byName := map[string]*Run{}
	for i := range runs {
		byName[runs[i].Name] = &runs[i]
	}
	return func(r Run) bool {
		original := byName[r.VariationOf]
		if r.VariationOf == "" || original == nil || original.FailureKind() != r.FailureKind() {
			return false
		}
		return r.FirstDiff == nil || r.FirstDiff.Line == original.FirstDiff.Line
	}
}

// Map returns a new slice with the result of change for each run.
func Map(runs []Run, change func(Run) Run) []Run {
	changed := make([]Run, len(runs))
	for i, r := range runs {
		changed[i] = change(r)
	}
	return changed
}

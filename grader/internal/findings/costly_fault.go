package findings

import (
	"fmt"
	"slices"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// CostlyFaultOf returns the program's costly fault.
func CostlyFaultOf(r result.Result) wording.CostlyFault {
	const costlyPercent = 40
	isCostly := func(otherwise result.Points) bool { return 100*(otherwise-r.Score) >= costlyPercent*r.MaxScore }
	if r.ScoreIfFixed != nil && r.OutputPenalty == nil && isCostly(*r.ScoreIfFixed) {
		return wording.CostlyFault{Cause: outputFault(r), Evidence: IfFixedText(r)}
	}
	if r.SoleFault == nil || !isCostly(r.MaxScore) {
		return wording.CostlyFault{}
	}
	cause, seen := "one wrong rule", "one fault explains every failed visible case"
	line := slices.IndexFunc(r.Locations, result.Location.FixesAllAlone)
	// The sentence names the hypothesis that reproduced the failures, and not an effect, which reproduces nothing.
	simulated := r.SimulatedMistakes()
	switch evidence := r.SoleFault.Evidence; {
	case evidence == result.SoleMistake && len(simulated) == 1:
		seen += ": " + simulated[0].Title + " (" + simulated[0].ID + ")"
	case evidence == result.SoleBehavior && len(r.Behavior) == 1:
		seen += ": the program behaves as if " + r.Behavior[0].Does
	case evidence == result.EvidenceEdit && line >= 0:
		cause = "one wrong line"
		seen = fmt.Sprintf("a change of %s:%d makes every visible case pass", r.Locations[line].File, r.Locations[line].Line)
	}
	return wording.CostlyFault{Cause: cause, Evidence: fmt.Sprintf("%s points, and %s", r.Score, seen)}
}

// IfFixedText gives the score with and without the faults of output, or returns "" if the latter is not known.
func IfFixedText(r result.Result) string {
	if r.ScoreIfFixed == nil {
		return ""
	}
	return fmt.Sprintf("%s points, but %s without its faults of output (%s)", r.Score,
		wording.ScoreIfFixedText(r), outputFault(r))
}

// outputFault names the most important of the program's faults of output.
func outputFault(r result.Result) string {
	if all := OfKind(List(r), Output); len(all) > 0 {
		return all[0].Label
	}
	return "how it prints or exits"
}

package wording

import (
	"fmt"
	"slices"

	"isrgrade/grader/result"
)

// A CostlyFault is a single fault that costs a program at least 40 of 100 points. The zero value means that none is known.
type CostlyFault struct {
	Cause    string // the fault in a few words, which the student may read
	Evidence string // what was seen, for the instructor
	// IfFixed is the score without the fault. It is known only for a fault of output: a wrong rule can hide another.
	IfFixed *result.Points
}

// CostlyFaultOf returns the program's costly fault. It goes by the measured score, whatever the instructor has decided.
func CostlyFaultOf(r result.Result) CostlyFault {
	const costlyPercent = 40
	score := GradedScore(r)
	isCostly := func(otherwise result.Points) bool { return 100*(otherwise-score) >= costlyPercent*r.MaxScore }
	if r.ScoreIfFixed != nil && isCostly(*r.ScoreIfFixed) {
		return CostlyFault{Cause: outputFault(r), Evidence: IfFixedText(r), IfFixed: r.ScoreIfFixed}
	}
	if r.SoleFault == nil || !isCostly(r.MaxScore) {
		return CostlyFault{}
	}
	cause, seen := "one wrong rule", "one fault explains every failed visible case"
	line := slices.IndexFunc(r.Locations, result.Location.FixesAllAlone)
	switch evidence := r.SoleFault.Evidence; {
	case evidence == result.SoleMistake && len(r.Mistakes) == 1:
		seen += ": " + r.Mistakes[0].Title + " (" + r.Mistakes[0].ID + ")"
	case evidence == result.SoleBehavior && len(r.Behavior) == 1:
		seen += ": the program behaves as if " + r.Behavior[0].Does
	case evidence == result.EvidenceEdit && line >= 0:
		cause = "one wrong line"
		seen = fmt.Sprintf("a change of %s:%d makes every visible case pass", r.Locations[line].File, r.Locations[line].Line)
	}
	return CostlyFault{Cause: cause, Evidence: fmt.Sprintf("%s points, and %s", score, seen)}
}

// IfFixedText gives the score with and without the faults of output, or returns "" if the latter is not known.
func IfFixedText(r result.Result) string {
	if r.ScoreIfFixed == nil {
		return ""
	}
	return fmt.Sprintf("%s points, but %s without its faults of output (%s)", GradedScore(r), r.ScoreIfFixed, outputFault(r))
}

// outputFault names the most important of the program's faults of output.
func outputFault(r result.Result) string {
	hints := r.AllHints()
	if at := slices.IndexFunc(hints, result.Hint.IsAboutOutput); at >= 0 {
		return hints[at].Title
	}
	return "how it prints or exits"
}

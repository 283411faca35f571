package submission

import (
	"slices"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/result"
)

// soleFaultOf returns the value of [result.Grade.SoleFault] for a diagnosed result.
func soleFaultOf(r result.Result) *result.SoleFault {
	if !failedVisibleCase(r) || r.Starter {
		return nil
	}
	// A missing rule may only mean that the program is unfinished. An edit that passes everything shows that it is not.
	all := findings.List(r)
	isOnlyFault := len(all) == 1 && r.IsExact() && !r.IsUnfinished() && len(r.SimulatedMistakes())+len(r.Behavior) == 1
	isWholeFix := func(l result.Location) bool { return l.FixesAllAlone() && r.Hints.OverlookedBy(l) == nil }
	switch {
	case isOnlyFault && len(r.Behavior) == 1:
		return &result.SoleFault{Evidence: result.SoleBehavior}
	case isOnlyFault && !all[0].Likely:
		return &result.SoleFault{Evidence: result.SoleMistake}
	case r.ScoreIfFixed == nil && slices.ContainsFunc(r.Locations, isWholeFix):
		return &result.SoleFault{Evidence: result.EvidenceEdit}
	}
	return nil
}

package assessment

import (
	"cmp"

	"isrgrade/grader/class/record/late"
)

// upgrade completes an assessment of a release up to 3.0.0. That had lateness only as a sentence, and no steps.
func (a *Assessment) upgrade(lateText string) {
	a.Late = cmp.Or(a.Late, late.FromOldRelease(lateText))
	step := Step{Kind: Deduction, From: a.Result.Score, To: a.Score()}
	if a.PointsSet {
		step.Kind = SetByHand
	}
	if a.Steps == nil && (a.PointsSet || step.From != step.To) {
		a.Steps = Steps{step}
	}
}

package assessment

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
)

// A Step is one change on the way from the measured score to the final one.
type Step struct {
	Kind StepKind      `json:"kind"`
	From result.Points `json:"from"`
	To   result.Points `json:"to"`
	// Size is what a deduction is meant to take. It takes less if the score reaches 0, and may be rounded.
	Size result.Points `json:"size,omitzero"`
}

// A StepKind says what changes a score.
type StepKind string

// The kinds of [Step], in the order in which they apply.
const (
	LateDeduction StepKind = "late"     // the late rule deducts points
	TooLate       StepKind = "too late" // the late rule gives 0
	Deduction     StepKind = "deduct"   // the instructor deducts points
	SetByHand     StepKind = "points"   // the instructor sets the final score
)

// IsOfRule reports whether the step comes from the late rule, and not from a decision.
func (s Step) IsOfRule() bool { return s.Kind == LateDeduction || s.Kind == TooLate }

// String names the step, as in "2 deducted for lateness".
func (s Step) String() string {
	lost := (s.From - s.To).String()
	switch s.Kind {
	case LateDeduction:
		return lost + " deducted for lateness"
	case TooLate:
		return lost + " deducted as too late"
	case Deduction:
		return lost + " deducted"
	}
	return "set to " + s.To.String() + " by hand"
}

// Remark says why a deduction does not take its Size, or returns "".
func (s Step) Remark() string {
	switch {
	case s.Size == 0 || s.Size == s.From-s.To:
		return ""
	case s.Size > s.From:
		return "The deduction is " + s.Size.String() + ", but a score does not fall below 0."
	}
	return "That is not exactly " + s.Size.String() + ", because the scores are rounded."
}

// Steps lead from the measured score to the final one. Every report and route prints these.
type Steps []Step

// OfRule returns the step of the late rule, or the zero value.
func (all Steps) OfRule() Step {
	if at := slices.IndexFunc(all, Step.IsOfRule); at >= 0 {
		return all[at]
	}
	return Step{}
}

// LateDeduction returns the points that the late rule takes from the final score. Points set by hand replace that.
func (a Assessment) LateDeduction() result.Points {
	if a.PointsSet {
		return 0
	}
	return a.Steps.OfRule().From - a.Steps.OfRule().To
}

// Lateness returns how late the work counts: as the instructor has decided, or else as the platform says.
func (a Assessment) Lateness() late.Lateness { return cmp.Or(a.DecidedLate, a.Late) }

package decision

import (
	"cmp"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
)

// Terms are the settings of an assignment on which a final score depends.
type Terms struct {
	Total result.Total
	Rule  *late.Rule // nil if lateness costs nothing
}

// A tally is a score to which steps are applied. It rounds each step's result from the exact value, so that a grade
// stays the same share when the total changes.
type tally struct {
	total result.Points
	exact result.Points // in points of the total, multiplied by [result.Hundred]
	score result.Points
	steps assessment.Steps
}

// deduct takes a number of points that are of outOf.
func (t *tally) deduct(kind assessment.StepKind, number, outOf result.Points) {
	if number == 0 {
		return
	}
	size := result.Scale(number, outOf, t.total)
	t.exact = max(0, t.exact-(min(number, outOf)*t.total*result.Hundred+outOf-1)/outOf)
	// The rounding of the measured score also depends on its stages, so it may be lower than the exact value suggests.
	t.moveTo(kind, min(t.score, result.ScaleScore(t.exact, t.total*result.Hundred, t.total, 0)), size)
}

func (t *tally) moveTo(kind assessment.StepKind, score, size result.Points) {
	t.steps = append(t.steps, assessment.Step{Kind: kind, From: t.score, To: score, Size: size})
	t.score = score
}

// final returns the steps from a measured score to the final one, for work that is late by delay. The measured score is
// given twice: as earned of 100 points, and as converted to the total.
func (a Adjustment) final(earned, measured result.Points, delay late.Duration, terms Terms) tally {
	total := terms.Total.Max()
	t := tally{total: total, exact: earned * total, score: measured}
	switch rule := terms.Rule; {
	case rule == nil:
	case rule.IsTooLate(delay):
		t.moveTo(assessment.TooLate, 0, 0)
	case rule.IsPercent:
		t.deduct(assessment.LateDeduction, rule.Deduct*result.Points(rule.Periods(delay)), result.Hundred)
	default:
		t.deduct(assessment.LateDeduction, rule.Deduct*result.Points(rule.Periods(delay)), total)
	}
	if measured == 0 { // The rule has had nothing to take.
		t.steps = nil
	}
	if a.Points != nil {
		t.moveTo(assessment.SetByHand, a.In(terms.Total).Number(), 0)
	} else {
		t.deduct(assessment.Deduction, a.Number(), a.OutOf.Max())
	}
	return t
}

// FinalScore returns the score that work with the given facts gets with the adjustment. The argument measured is its
// measured score, in points of the total.
func (a Adjustment) FinalScore(facts Facts, measured result.Points, terms Terms) result.Points {
	earned, _ := facts.measured()
	return a.final(earned, measured, *cmp.Or(a.Late, &facts.Late.Min), terms).score
}

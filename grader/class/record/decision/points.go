package decision

import (
	"isrgrade/grader/result"
)

// A decision keeps its number as the instructor typed it, with the total that it is of. This file converts that
// number, and the measured scores of 100 in [Facts], to the assignment's present total.

// Of returns the adjustment with its number taken as points of the given total.
func (a Adjustment) Of(total result.Total) Adjustment {
	a.OutOf = 0
	if a.Number() != 0 { // Zero is the same of every total.
		a.OutOf = total
	}
	return a
}

// Number returns the adjustment's points or deduction, or 0 if it has neither.
func (a Adjustment) Number() result.Points {
	switch {
	case a.Points != nil:
		return *a.Points
	case a.Deduct != nil:
		return *a.Deduct
	}
	return 0
}

// In returns the adjustment with the same share of another total, rounded to hundredths.
func (a Adjustment) In(total result.Total) Adjustment {
	number := result.Scale(a.Number(), a.OutOf.Max(), total.Max())
	if a.Points != nil {
		a.Points = &number
	} else if a.Deduct != nil {
		a.Deduct = &number
	}
	return a.Of(total)
}

// In returns the record with its adjustment converted to a total.
func (r Record) In(total result.Total) Record {
	r.Adjustment = r.Adjustment.In(total)
	return r
}

// inTotal converts a measured score of 100 of which no result is at hand.
func inTotal(earned result.Points, total result.Total) result.Points {
	return result.ScaleScore(earned, result.Hundred, total.Max(), 0)
}

// measured returns the score of 100. There is none without a submission, or after a judge error.
func (f Facts) measured() (earned result.Points, isKnown bool) {
	isKnown = f.Score != "" && earned.UnmarshalJSON([]byte(f.Score)) == nil
	return earned, isKnown
}

// HasScore reports whether a program was measured.
func (f Facts) HasScore() bool {
	_, isKnown := f.measured()
	return isKnown
}

// scoreIn returns f.Score, converted to a total if it is a number.
func (f Facts) scoreIn(total result.Total) string {
	if earned, isKnown := f.measured(); isKnown {
		return inTotal(earned, total).String()
	}
	return f.Score
}

// HadPoints returns the ids of the students whose points any decision has ever set.
func (s Store) HadPoints() map[string]bool {
	ids := map[string]bool{}
	for _, r := range s.Log {
		if r.Adjustment.Points != nil {
			ids[r.Student.ID] = true
		}
	}
	return ids
}

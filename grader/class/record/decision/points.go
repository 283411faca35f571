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

// Score returns the final score of a student with the given facts, or nil if there is none.
func (a Adjustment) Score(facts Facts, total result.Total) *result.Points {
	earned, isKnown := facts.measured()
	if a.Points == nil && !isKnown {
		return nil
	}
	return new(a.finalScore(earned, total))
}

// finalScore returns the grade, as points of the total, of a program that has earned some points of 100. It rounds only
// once, so that a grade stays the same share when the total changes.
func (a Adjustment) finalScore(earned result.Points, total result.Total) result.Points {
	if a.Points != nil {
		return a.In(total).Number()
	}
	outOf := a.OutOf.Max()
	left := max(0, earned*outOf-a.Number()*result.Hundred)
	return result.ScaleScore(left, result.Hundred*outOf, total.Max(), 0)
}

// measured returns the score of 100. There is none without a submission, or after a judge error.
func (f Facts) measured() (earned result.Points, isKnown bool) {
	isKnown = f.Score != "" && earned.UnmarshalJSON([]byte(f.Score)) == nil
	return earned, isKnown
}

// scoreIn returns f.Score, converted to a total if it is a number.
func (f Facts) scoreIn(total result.Total) string {
	if earned, isKnown := f.measured(); isKnown {
		return Adjustment{}.finalScore(earned, total).String()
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

package late

import (
	"cmp"
	"strings"

	"isrgrade/grader/result"
)

// A Rule says what late work costs. It is the key "late" of grading.yaml.
type Rule struct {
	// Deduct is taken for each started Per. It is a percentage of all points if IsPercent is set, and else points.
	Deduct    result.Points `json:"deduct"`
	IsPercent bool          `json:"percent,omitempty"`
	Per       Duration      `json:"per"`
	Grace     Duration      `json:"grace"` // moves the due date
	Until     Duration      `json:"until"` // work that is more than this after the grace gets 0
}

// Periods returns the number of started days or hours for which the rule deducts points from work that is late by d.
func (r Rule) Periods(d Duration) int64 { return int64((max(0, d-r.Grace) + r.Per - 1) / r.Per) }

// IsTooLate reports whether work that is late by d gets 0.
func (r Rule) IsTooLate(d Duration) bool { return d-r.Grace > r.Until }

// CostsTheSame reports whether the rule treats two delays alike.
func (r Rule) CostsTheSame(a, b Duration) bool {
	if r.IsTooLate(a) || r.IsTooLate(b) {
		return r.IsTooLate(a) == r.IsTooLate(b)
	}
	return r.Deduct == 0 || r.Periods(a) == r.Periods(b)
}

// InPercent returns the same rule with a percentage, which does not depend on the assignment's total. It returns nil
// for nil.
func (r *Rule) InPercent(total result.Total) *Rule {
	if r == nil || r.IsPercent {
		return r
	}
	converted := *r
	converted.Deduct = result.Scale(r.Deduct, total.Max(), result.Hundred)
	converted.IsPercent = true
	return &converted
}

// Takes returns the percentage of all points that work loses if it is late by d. The receiver must come from
// [Rule.InPercent]. If it is nil, lateness costs nothing.
func (r *Rule) Takes(d Duration) result.Points {
	switch {
	case r == nil:
		return 0
	case r.IsTooLate(d):
		return result.Hundred
	}
	return min(result.Hundred, r.Deduct*result.Points(r.Periods(d)))
}

// String states the rule in one sentence, as the pages do.
func (r Rule) String() string {
	var parts []string
	if r.Deduct > 0 {
		amount := r.Deduct.String() + " of the points"
		if r.IsPercent {
			amount = r.Deduct.String() + "% of all points"
		}
		parts = append(parts, "loses "+amount+" for each started "+strings.TrimPrefix(r.Per.String(), "1 "))
	}
	switch r.Until {
	case Forever:
	case 0:
		parts = []string{"gets no points"}
	default:
		parts = append(parts, "gets no points after "+r.Until.String())
	}
	grace := ""
	if r.Grace > 0 {
		grace = ", counted from " + r.Grace.String() + " after the due date"
	}
	return "Late work " + cmp.Or(strings.Join(parts, " and "), "loses no points") + grace + "."
}

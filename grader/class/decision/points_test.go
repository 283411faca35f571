package decision

import (
	"testing"

	"isrgrade/grader/result"
)

func pointsOf(points, total result.Points) Adjustment {
	return Adjustment{Points: &points}.Of(result.NewTotal(total))
}

func deductionOf(points, total result.Points) Adjustment {
	return Adjustment{Deduct: &points}.Of(result.NewTotal(total))
}

func TestADecisionKeepsItsShareOfAnyTotal(t *testing.T) {
	for _, test := range []struct {
		name    string
		decided Adjustment
		total   result.Points
		want    string
	}{
		{"100 of 150", pointsOf(10000, 15000), 15000, "100"},
		{"100 of 150, of 100", pointsOf(10000, 15000), 10000, "66.67"},
		{"points of an earlier release", pointsOf(8500, 10000), 2000, "17"},
		{"2 of 20 deducted", deductionOf(200, 2000), 2000, "16.15"},
		{"2 of 20 deducted, of 100", deductionOf(200, 2000), 10000, "80.77"},
		// 18.15 less 1.47 would be 16.68, but 83.44 of 100 was uploaded as 16.69.
		{"a deduction of an earlier release", deductionOf(733, 10000), 2000, "16.69"},
		{"more than the score deducted", deductionOf(1900, 2000), 2000, "0"},
	} {
		got := test.decided.Score(Facts{Score: "90.77"}, result.NewTotal(test.total))
		if got.String() != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}

func TestWhichOverridesAnotherTotalWouldChange(t *testing.T) {
	last, same := deductionOf(500, 10000), deductionOf(500, 2000)
	with := func(a Adjustment, revision int, reviewed bool) Adjustment {
		a.Revision, a.Reviewed = revision, reviewed
		return a
	}
	for _, test := range []struct {
		name      string
		last, now Adjustment
		want      bool
	}{
		{"the same number", last, same, true},
		{"it was reviewed before", with(last, 0, true), with(same, 0, true), true},
		{"the total is the same", same, same, false},
		{"the number is converted", last, deductionOf(100, 2000), false},
		{"it is points now", last, pointsOf(500, 2000), false},
		{"it is a percentage now", deductionOf(500, 1000), last, false},
		{"a new revision", last, with(same, 1, false), false},
		{"it is reviewed now", last, with(same, 0, true), false},
		{"a zero", pointsOf(0, 10000), pointsOf(0, 2000), false},
	} {
		if got := test.now.IsReinterpreted(test.last, 2000); got != test.want {
			t.Errorf("%s: got %t, want %t", test.name, got, test.want)
		}
	}
}

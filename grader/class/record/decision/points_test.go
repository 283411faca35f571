package decision

import (
	"testing"

	"isrgrade/grader/class/record/assessment"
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
		graded := assessment.Assessment{Result: result.Result{Score: 9077, MaxScore: result.Hundred}}
		got := test.decided.Apply(graded, Terms{Total: result.NewTotal(test.total)}).Score()
		if got.String() != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}

package attention

import (
	"math"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/result"
)

func TestAGradeIsNearTheVisibleScoreOrListed(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const cases = 50
		r := result.Result{MaxScore: cases * (150 + 50)}
		varied := rapid.Bool().Draw(t, "varied")
		passed := rapid.SliceOfN(rapid.IntRange(0, cases), 2, 2).Draw(t, "passed")
		for part, points := range []result.Points{150, 50} {
			for i := range cases {
				c := result.CaseResult{Name: strconv.Itoa(i), Hidden: part == 1, MaxScore: points, Verdict: result.WrongAnswer}
				if i < passed[part] {
					c.Score, c.Verdict = points, result.Accepted
				}
				if c.Hidden && varied {
					c.VariationOf = c.Name
				}
				r.Cases = append(r.Cases, c)
			}
		}
		r.HiddenCases = cases
		grade, visible := 1.5*float64(passed[0])+0.5*float64(passed[1]), 2*float64(passed[0])
		want := varied && math.Abs(grade-visible) > 1 || passed[0] == cases && passed[1] == 0
		if got := HiddenGap(result.Conceal(r, result.ShowNone)); (got != "") != want {
			t.Fatalf("the grade is %v, the visible score %v, and the entry %q", grade, visible, got)
		}
	})
}

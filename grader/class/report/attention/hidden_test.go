package attention

import (
	"math"
	"strconv"
	"strings"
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

// casesWorth returns cases that share some points. Each letter is one, with P if it passes.
func casesWorth(total result.Points, letters string) (all []result.CaseResult) {
	for i, letter := range letters {
		c := result.CaseResult{Name: strconv.Itoa(i), Verdict: result.WrongAnswer}
		c.MaxScore = total / result.Points(len(letters))
		if letter == 'P' {
			c.Score, c.Verdict = c.MaxScore, result.Accepted
		}
		all = append(all, c)
	}
	return all
}

func TestAGapIsBlamedOnOtherNumbersOnlyIfTheVariationsShowIt(t *testing.T) {
	// The first hidden cases are the variations of the visible ones, and the others are the instructor's.
	for _, test := range []struct{ situation, visible, hidden, want string }{
		{"memorized answers", "PP", "FF", "but fails 2 of them"},
		{"luck with other numbers", "FF", "PP", "but passes 2 of them"},
		{"the instructor's cases are harder", "PP", "PPFF", "hidden ones"},
		{"they are easier", "FP", "FPPP", "hidden ones"},
		{"they are harder, despite some luck", "FP", "PPFFFFFF", "hidden ones"},
	} {
		r := result.Result{Cases: casesWorth(6000, test.visible)}
		for i, c := range casesWorth(4000, test.hidden) {
			c.Hidden = true
			if i < len(test.visible) {
				c.VariationOf = c.Name
			}
			r.Cases = append(r.Cases, c)
		}
		if got := HiddenGap(r); !strings.Contains(got, test.want) {
			t.Errorf("%s: got %q, want %q", test.situation, got, test.want)
		}
	}
}

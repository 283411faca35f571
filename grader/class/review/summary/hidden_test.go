package summary

import (
	"fmt"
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

// casesOf returns a case for each letter: P passes, F fails, and C crashes. Those after the blank are hidden. If
// isVaried is set, each of them is a variation of the visible case at its position.
func casesOf(letters string, isVaried bool) (all []result.CaseResult) {
	verdicts := map[rune]result.Verdict{'P': result.Accepted, 'F': result.WrongAnswer, 'C': result.RunTimeError}
	for part, word := range strings.Split(letters, " ") {
		for i, letter := range word {
			c := result.CaseResult{Name: fmt.Sprint(part, i), Hidden: part == 1, Verdict: verdicts[letter]}
			if c.Hidden && isVaried {
				c.VariationOf = fmt.Sprint(0, i)
			}
			all = append(all, c)
		}
	}
	return all
}

func TestWithoutVariationsOnlyAnExtremeGapIsReported(t *testing.T) {
	for _, test := range []struct {
		cases        string
		verdict      result.Verdict
		editedFailed int
		want         bool
	}{
		{"PP FF", result.WrongAnswer, 0, true},
		{"PP PF", result.WrongAnswer, 0, false},
		{"PF FF", result.WrongAnswer, 0, false},
		{"PP", result.Accepted, 0, false},
		{"PP FF", result.JudgeError, 0, false},
		{"PP FF", result.WrongAnswer, 20, false},
	} {
		var r result.Result
		r.Cases = casesOf(test.cases, false)
		r.Verdict = test.verdict
		r.Edited = &result.EditedCases{Run: 20, Failed: test.editedFailed}
		if got := HiddenGap(r); (got != "") != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestWhichVariationsAGapIsBlamedOn(t *testing.T) {
	for letters, want := range map[string]string{
		"PPPF FFPP": "passes 3 visible cases, but fails 2 of them with other numbers",
		"PFFF FPPP": "fails 3 visible cases, but passes 3 of them with other numbers",
	} {
		var r result.Result
		r.Cases = casesOf(letters, true)
		for i := range r.Cases {
			r.Cases[i].MaxScore = result.Hundred / 8
		}
		if got := HiddenGap(r); got != want {
			t.Errorf("%s: got %q, want %q", letters, got, want)
		}
	}
}

func TestWhenFailedVariationsSuggestMemorizedAnswers(t *testing.T) {
	for _, test := range []struct {
		name             string
		passes, failures int // of the variations of passed cases
		verdict          result.Verdict
		want             bool
	}{
		{"all fail", 0, 3, result.WrongAnswer, true},
		{"nine of ten fail", 1, 9, result.WrongAnswer, true},
		{"eight of ten fail", 2, 8, result.WrongAnswer, false},
		{"too few to tell", 0, 2, result.WrongAnswer, false},
		{"the grader failed", 0, 3, result.JudgeError, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			var r result.Result
			r.Verdict = test.verdict
			for i := range test.passes + test.failures {
				name := fmt.Sprint(i)
				varied := result.CaseResult{Hidden: true, VariationOf: name, Verdict: result.WrongAnswer}
				if i < test.passes {
					varied.Verdict = result.Accepted
				}
				r.Cases = append(r.Cases, result.CaseResult{Name: name, Verdict: result.Accepted}, varied)
			}
			if got := FailedVariations(r); (got != "") != test.want {
				t.Errorf("got %q; want a sentence: %t", got, test.want)
			}
		})
	}
}

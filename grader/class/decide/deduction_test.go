package decide

import (
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
)

func deducting(points result.Points, note string) decision.Adjustment {
	return decision.Adjustment{Deduct: new(100 * points), Note: note}
}

func TestWhichDeductionWouldReplaceADecision(t *testing.T) {
	zero := decision.Adjustment{Points: new(result.Points(0))}
	for _, test := range []struct {
		name    string
		old     decision.Adjustment
		request Request
		want    bool
	}{
		{"a first deduction", decision.Adjustment{Reviewed: true}, Request{Adjustment: deducting(10, "")}, false},
		{"after points", zero, Request{Adjustment: deducting(10, "")}, true},
		{"no deduction after points", zero, Request{Adjustment: deducting(0, "")}, true},
		{"with an undo", zero, Request{Adjustment: deducting(10, ""), Undo: true}, false},
		{"points after a deduction", deducting(10, ""), Request{Adjustment: zero}, false},
		{"another deduction", deducting(10, ""), Request{Adjustment: deducting(5, "")}, true},
		{"the same again", deducting(10, "late"), Request{Adjustment: deducting(10, "late")}, false},
		{"the same without its note", deducting(10, "late"), Request{Adjustment: deducting(10, "")}, false},
		{"the same with a first note", deducting(10, ""), Request{Adjustment: deducting(10, "late")}, false},
		{"as many points for another reason", deducting(10, "late"), Request{Adjustment: deducting(10, "style")}, true},
		{"removing a deduction", deducting(10, ""), Request{Adjustment: deducting(0, "")}, false},
		{"after a removed deduction", deducting(0, ""), Request{Adjustment: deducting(5, "")}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.request.wouldReplace(test.old); got != test.want {
				t.Errorf("got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhatARefusedDeductionMayMean(t *testing.T) {
	for _, test := range []struct {
		name           string
		old            decision.Adjustment
		request        Request
		onTop, instead string
	}{
		{
			"two reasons", deducting(10, "late"), Request{Adjustment: deducting(5, "style")},
			"--deduct 15 --note late; style", "--deduct 5 --note style",
		},
		{
			"the same note", deducting(10, "late"), Request{Adjustment: deducting(5, "late")},
			"--deduct 15 --note late", "--deduct 5 --note late",
		},
		{
			"a removed note", deducting(10, "late"), Request{Adjustment: deducting(5, ""), ClearNote: true},
			"--deduct 15", "--deduct 5",
		},
		{
			"a zero with a program", decision.Adjustment{Points: new(result.Points(0)), Program: "a.c", Note: "copied"},
			Request{Adjustment: deducting(5, "")},
			"--points 0 --program a.c --note copied", "--deduct 5 --program a.c --note copied",
		},
		{
			"a bonus", decision.Adjustment{Points: new(result.Points(11000))}, Request{Adjustment: deducting(5, "")},
			"--points 105 --bonus", "--deduct 5",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			meanings := test.request.meanings(test.old)
			for i, want := range []string{test.onTop, test.instead} {
				if got := strings.Join((session.Unit{}).FlagsOf(meanings[i].decision), " "); got != want {
					t.Errorf("got %q, want %q", got, want)
				}
			}
		})
	}
}

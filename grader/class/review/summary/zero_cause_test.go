package summary

import (
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
)

func TestAnExitStatusThatThePenaltyCoversIsNoCrash(t *testing.T) {
	r := result.Result{Score: 8000, OutputPenalty: new(result.Points(1000))}
	for range 3 {
		covered := result.CaseResult{Verdict: result.RunTimeError, PassesIfFixed: true}
		r.Cases = append(r.Cases, covered, result.CaseResult{Verdict: result.RunTimeError, Hidden: true})
	}
	r.Cases[0].PassesIfFixed = false
	if warning := frequentEnding(r, result.RunTimeError, "crashes"); warning != "" {
		t.Errorf("one crash gives the warning %q", warning)
	}
}

func TestAFailedCaseIsQuotedOnlyIfAValueOnAKnownLineIsWrong(t *testing.T) {
	wrongValue := &result.Difference{Kind: result.DifferenceValue, Text: "another value"}
	for _, test := range []struct {
		name string
		c    result.CaseResult
		want bool
	}{
		{"a wrong value", result.CaseResult{Verdict: result.WrongAnswer, Line: 2, Difference: wrongValue}, true},
		{"the line is concealed", result.CaseResult{Verdict: result.WrongAnswer}, false},
		{"a crash", result.CaseResult{Verdict: result.RunTimeError, Line: 2}, false},
	} {
		if got := caseCause(test.c); strings.HasPrefix(got, "line ") != test.want {
			t.Errorf("%s: got %q", test.name, got)
		}
	}
}

func TestWhichCrashesCountTowardMostCases(t *testing.T) {
	for _, test := range []struct {
		cases                           string
		hasPenalty, passesIfFixed, want bool
	}{
		{"CCP", false, false, true},
		{"FFP", false, false, false},
		{"CCP", false, true, true},
		{"CCP", true, false, true},
		{"CCP", true, true, false},
		{"P CC", false, false, true},
		{"P CC", true, false, false},
	} {
		var r result.Result
		r.Score, r.Cases = 1000, casesOf(test.cases, false)
		if test.hasPenalty {
			r.OutputPenalty = new(result.Points(1000))
		}
		for i := range r.Cases {
			r.Cases[i].PassesIfFixed = test.passesIfFixed
		}
		if got := frequentEnding(r, result.RunTimeError, "crashes"); (got != "") != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

func TestOnlyADeductionIsBlamedForAFinalZero(t *testing.T) {
	for _, isSet := range []bool{false, true} {
		a := assessment.Assessment{FinalScore: new(result.Points), PointsSet: isSet}
		a.Result.Score = 500
		if got := causeOfZero(a, nil); strings.Contains(got, "deduction") == isSet {
			t.Errorf("with points set: %t, the cause is %q", isSet, got)
		}
	}
}

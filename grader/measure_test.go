package grader

import (
	"testing"

	"isrgrade/grader/result"
)

func TestWhichRunOfACaseIsFurther(t *testing.T) {
	at := func(verdict result.Verdict, line int) result.CaseResult {
		return result.CaseResult{Verdict: verdict, Line: line}
	}
	for _, test := range []struct {
		name          string
		before, after result.CaseResult
		want          bool
	}{
		{"it passes", at(result.WrongAnswer, 3), at(result.Accepted, 0), true},
		{"it goes wrong later", at(result.WrongAnswer, 3), at(result.WrongAnswer, 4), true},
		{"it crashes later", at(result.WrongAnswer, 3), at(result.RunTimeError, 4), true},
		{"it goes wrong at the same line", at(result.WrongAnswer, 3), at(result.WrongAnswer, 3), false},
		{"it goes wrong sooner", at(result.RunTimeError, 3), at(result.WrongAnswer, 2), false},
		{"it ends in time", at(result.TimeLimitExceeded, 3), at(result.WrongAnswer, 1), true},
		{"it prints more before the limit", at(result.TimeLimitExceeded, 3), at(result.TimeLimitExceeded, 4), false},
	} {
		if got := isFurther(test.after, test.before); got != test.want {
			t.Errorf("%s: isFurther = %t", test.name, got)
		}
	}
}

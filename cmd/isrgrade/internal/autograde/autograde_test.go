package autograde

import (
	"strings"
	"testing"
	"time"

	"isrgrade/grader/result"
)

func TestTheDeadlineKeepsThePointsOfTheCasesThatRan(t *testing.T) {
	for _, test := range []struct {
		notRun          int
		verdict, wanted result.Verdict
	}{
		{0, result.Accepted, result.Accepted},
		{3, result.Accepted, result.TimeLimitExceeded},
		{3, result.WrongAnswer, result.WrongAnswer},
	} {
		got, err := atDeadline(result.Result{
			Stages: make([]result.StageResult, 1), Score: 4000, NotRun: test.notRun, Verdict: test.verdict,
		})
		if err != nil || got.Score != 4000 || got.Verdict != test.wanted {
			t.Errorf("%+v: %s with %s points, %v", test, got.Verdict, got.Score, err)
		}
	}
	if _, err := atDeadline(result.Result{}); err == nil {
		t.Error("a program that was never built got a grade")
	}
}

func TestAMissingVariableOfClassroom50IsNamed(t *testing.T) {
	getenv := func(name string) string { return strings.TrimSuffix(name, "RELEASE_URL") }
	if _, err := classroom50Submission(getenv, time.Time{}); err == nil || !strings.Contains(err.Error(), "RELEASE_URL") {
		t.Errorf("the error is %v", err)
	}
}

package autograde

import (
	"strings"
	"testing"
	"time"

	"isrgrade/grader"
)

func TestTheDeadlineKeepsThePointsOfTheCasesThatRan(t *testing.T) {
	for _, test := range []struct {
		notRun          int
		verdict, wanted grader.Verdict
	}{
		{0, grader.Accepted, grader.Accepted},
		{3, grader.Accepted, grader.TimeLimitExceeded},
		{3, grader.WrongAnswer, grader.WrongAnswer},
	} {
		got, err := atDeadline(grader.Result{Stages: make([]grader.StageResult, 1), Score: 4000, NotRun: test.notRun, Verdict: test.verdict})
		if err != nil || got.Score != 4000 || got.Verdict != test.wanted {
			t.Errorf("%+v: %s with %s points, %v", test, got.Verdict, got.Score, err)
		}
	}
	if _, err := atDeadline(grader.Result{}); err == nil {
		t.Error("a program that was never built got a grade")
	}
}

func TestAMissingVariableOfClassroom50IsNamed(t *testing.T) {
	getenv := func(name string) string { return strings.TrimSuffix(name, "RELEASE_URL") }
	if _, err := classroom50Submission(getenv, time.Time{}); err == nil || !strings.Contains(err.Error(), "RELEASE_URL") {
		t.Errorf("the error is %v", err)
	}
}

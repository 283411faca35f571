package autograde

import (
	"strings"
	"testing"

	"isrgrade/grader/result"
)

func TestOnlyTheInstructorLearnsWhichHiddenCaseFailed(t *testing.T) {
	var log, results strings.Builder
	platform, _ := FindPlatform("gradescope", "visible", &log)
	r := result.Result{
		Verdict: result.WrongAnswer, HiddenCases: 2, Stages: []result.StageResult{{ID: "hidden", Hidden: true}},
		Cases: []result.CaseResult{{Name: "hidden/easy", Stage: "hidden", Hidden: true, Verdict: result.Accepted}, {Name: "hidden/tricky", Stage: "hidden", Hidden: true, Verdict: result.WrongAnswer}},
	}
	err := platform.Write(&results, Submission{Result: r, Show: result.ShowHint})
	if err != nil || !strings.Contains(log.String(), "tricky") || strings.Contains(log.String(), "easy") || strings.Contains(results.String(), "tricky") {
		t.Errorf("got %v, the output %q, and the results %s", err, &log, &results)
	}
}

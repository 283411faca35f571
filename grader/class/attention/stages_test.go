package attention

import (
	"testing"

	"isrgrade/grader/result"
)

func TestAFaultThatShowsOnlyInAllRulesCasesBelongsToNoStage(t *testing.T) {
	const passes, fails = result.Accepted, result.WrongAnswer
	for _, row := range []struct {
		own, allRules result.Verdict
		place, stage  string
	}{
		{passes, fails, "the all-rules cases", ""},
		{fails, fails, "7-last", "7-last"},
		{passes, passes, "7-last", "7-last"}, // grading stopped in this stage
	} {
		var r result.Result
		r.NextStage = "7-last"
		r.Cases = []result.CaseResult{
			{Name: "7-last/own", Stage: "7-last", Verdict: row.own},
			{Name: "7-last/all-rules-1", Stage: "7-last", Verdict: row.allRules},
			{Stage: "hidden", Hidden: true, Verdict: fails},
		}
		if title, stage := firstFailure(r); title != "the program first goes wrong in "+row.place ||
			stage != row.stage {
			t.Errorf("%+v: got %q in the stage %q", row, title, stage)
		}
	}
}

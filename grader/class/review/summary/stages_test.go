package summary

import (
	"testing"

	"isrgrade/grader/internal/findings"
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

func TestAFaultThatShowsOnlyInHiddenCasesSaysSo(t *testing.T) {
	var r result.Result
	r.NextStage = "hidden"
	if title, _ := firstFailure(r); title != "the program first goes wrong in the hidden cases" {
		t.Errorf("got %q", title)
	}
}

func TestOnlyAnUnexplainedFirstFindingIsTaggedWithItsStage(t *testing.T) {
	const unknown = "the program prints a wrong reply of unknown cause"
	unexplained, other := findings.Finding{Kind: findings.Unexplained}, findings.Finding{Title: "the program crashes"}
	for _, test := range []struct {
		name, nextStage string
		shown           []findings.Finding
		want            string // the title of the last tag
	}{
		{"it is the first", "2-fetch", []findings.Finding{unexplained}, "the program first goes wrong in 2-fetch"},
		{"it follows another", "2-fetch", []findings.Finding{other, unexplained}, unknown},
		{"all stages pass", "", []findings.Finding{unexplained}, unknown},
		{"the first is explained", "2-fetch", []findings.Finding{other}, other.Title},
	} {
		got := tagsOf(result.Result{NextStage: test.nextStage}, test.shown)
		if len(got) != len(test.shown) || got[len(got)-1].Title != test.want {
			t.Errorf("%s: got %+v", test.name, got)
		}
	}
}

func TestAHiddenCaseCountsForItsOwnStageWhateverItsName(t *testing.T) {
	r := result.Result{NextStage: "hidden"}
	r.Cases = []result.CaseResult{{Name: "hidden/all-rules-1", Stage: "hidden", Hidden: true}}
	if _, stage := firstFailure(r); stage != "hidden" {
		t.Errorf("got the stage %q", stage)
	}
}

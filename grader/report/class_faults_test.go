package report_test

import (
	"strings"
	"testing"

	"isrgrade/grader/result"
)

func TestOneFaultIsOneTag(t *testing.T) {
	r := result.Result{
		Program: "leader.py",
		Verdict: result.WrongAnswer, MaxScore: 100,
		Behavior: []result.Behavior{
			{Rule: "shrink", Does: "it skipped the next follower, as when a list is changed"},
		},
		Rules: []result.Rule{
			{ID: "leaves-silent", State: result.RuleBroken, Faults: []string{result.BehaviorKey(0)}},
			{ID: "leaves-behind", State: result.RuleBroken, Faults: []string{result.BehaviorKey(0)}},
		},
	}
	wantParts(t, indexOf(t, r), `<td class="mistakes"><span class="phrase">behaves as if it skipped the next follower, `+
		`as when a list is changed</span></td>`)
	if page := indexOf(t, r); strings.Index(page, "<h2>Mistakes") < strings.Index(page, "<h2>Submissions") {
		t.Error("the common mistakes come before the grades")
	}
}

func TestHiddenCasesWithoutPointsAreNotSaidToCount(t *testing.T) {
	r := result.Result{Program: "leader.py", MaxScore: 100, HiddenCases: 3}
	r.Cases = []result.CaseResult{{Hidden: true, MaxScore: 100}, {Hidden: true}, {Hidden: true}}
	wantParts(t, indexOf(t, r), "1 hidden case is graded and counted; 2 others give no points.")
}

package report_test

import (
	"strings"
	"testing"

	"isrgrade/grader/class/review/summary"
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

func TestAnUnfinishedStageIsNoMistake(t *testing.T) {
	const title = "stage 3-shrink is missing or not working"
	next := wrongAnswer()
	next.NotBegun = []string{"3-shrink"}
	next.Step = &result.Step{Stage: "3-shrink", Counterexample: next.Counterexample}
	next.Mistakes = nil
	named := next
	named.Mistakes = []result.Claim{
		{ID: "never-shrinks", Certain: true, NotBegun: "3-shrink", Counterexample: next.Counterexample},
	}
	stub := result.Result{Verdict: result.RunTimeError, Cases: []result.CaseResult{{
		Name: "3-shrink/a", Stage: "3-shrink", Verdict: result.RunTimeError,
		Evidence: &result.Evidence{Stderr: []string{"NotImplementedError"}},
	}}}
	for situation, row := range map[string]struct {
		result   result.Result
		tag      string
		mistakes int
	}{
		"the next stage":                {next, title, 0},
		"a mistake has the same output": {named, title + "</span> <span>never-shrinks", 0},
		"a stub":                        {stub, title, 0},
		"stages after a mistake":        {unfinished(), "stage 5-rejoin is missing or not working", 2},
	} {
		if faults := summary.Of(assessed(row.result)).Faults; len(faults) != row.mistakes {
			t.Errorf("%s: the mistakes are %v, want %d", situation, faults, row.mistakes)
		}
		page := indexOf(t, accepted(), row.result, accepted())
		wantParts(t, page, "<h2>Unfinished programs</h2>", `<span class="phrase">`+row.tag+"</span>")
	}
	crash := stub
	crash.Cases[0].Evidence.Stderr = []string{"KeyError: 6"}
	if strings.Contains(indexOf(t, crash, wrongAnswer()), "Unfinished programs") {
		t.Error("a crash or a mistake counts as an unfinished stage")
	}
}

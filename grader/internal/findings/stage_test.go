package findings

import (
	"slices"
	"testing"

	"isrgrade/grader/result"
)

func TestWhatMayComeFromAStageThatIsNotWritten(t *testing.T) {
	var b builder
	b.Stages = []result.StageResult{{ID: "3-shrink", Passed: 5, Cases: 10}, {ID: "5-rejoin", Passed: 4, Cases: 10}}
	line := []result.Location{{Evidence: result.EvidenceEdit}}
	for _, row := range []struct {
		name string
		f    Finding
		want bool
	}{
		{"a crash with a message", Finding{Kind: Crash, Stage: "5-rejoin", Cause: "KeyError"}, true},
		{"a crash without one", Finding{Kind: Crash, Stage: "5-rejoin"}, false},
		{"a crash in a stage that half passes", Finding{Kind: Crash, Stage: "3-shrink", Cause: "KeyError"}, false},
		{"a crash without a stage", Finding{Kind: Crash, Cause: "KeyError"}, false},
		{"a likely mistake", Finding{Kind: Mistake, Stage: "5-rejoin", Likely: true}, true},
		{"a certain mistake", Finding{Kind: Mistake, Stage: "5-rejoin"}, false},
		{"a classic mistake", Finding{Kind: Mistake, Stage: "5-rejoin", Likely: true, isClassic: true}, false},
		{"a mistake with a line", Finding{Kind: Mistake, Stage: "5-rejoin", Likely: true, Locations: line}, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			isKept := func(first Kind) bool {
				all := b.withUnwrittenJoined([]Finding{{Kind: first}, row.f})
				return slices.ContainsFunc(all[1:], func(f Finding) bool { return f.Kind == row.f.Kind })
			}
			if isKept(NextStage) == row.want || !isKept(Unexplained) {
				t.Errorf("kept after the next stage: %t; after a fault: %t", isKept(NextStage), isKept(Unexplained))
			}
		})
	}
}

func TestWhichProgramLacksTheRemainingStages(t *testing.T) {
	two := []string{"5-rejoin", "7-min-isr"}
	for _, row := range []struct {
		name     string
		notBegun []string
		other    result.StageResult
		want     bool
	}{
		{"no later case passes", two, result.StageResult{ID: "6-high-watermark"}, true},
		{"a later case passes", two, result.StageResult{ID: "6-high-watermark", Passed: 1}, false},
		{"an earlier case passes", two, result.StageResult{ID: "2-fetch", Passed: 1}, true},
		{"a case of a missing stage passes", two, result.StageResult{ID: "7-min-isr", Passed: 1}, true},
		{"an instructor's own case passes", two, result.StageResult{ID: "own", Passed: 1}, true},
		{"three stages have no effect", append(two, "8-more"), result.StageResult{ID: "9-last", Passed: 1}, true},
		{"one stage has no effect", []string{"5-rejoin"}, result.StageResult{}, false},
		{"the next stage is begun", []string{"6-high-watermark", "7-min-isr"}, result.StageResult{}, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			var r result.Result
			r.NextStage, r.NotBegun, r.Stages = "5-rejoin", row.notBegun, []result.StageResult{row.other}
			if got := LacksRemainingStages(r); got != row.want {
				t.Errorf("got %t, want %t", got, row.want)
			}
		})
	}
}

func TestAFaultOfTheNextStageIsNotListedAgain(t *testing.T) {
	example := func(time string) *result.Counterexample {
		return &result.Counterexample{Trace: "t=" + time + " STATUS\n", Commands: 1, Verdict: result.WrongAnswer}
	}
	for situation, notBegun := range map[string][]string{"the stage is not begun": {"3-shrink"}, "it is begun": nil} {
		var r result.Result
		r.Verdict, r.NextStage, r.NotBegun = result.WrongAnswer, "3-shrink", notBegun
		r.Step = &result.Step{Stage: "3-shrink", Counterexample: example("600")}
		r.Mistakes = []result.Claim{{
			ID: "never-shrinks", Stage: "3-shrink", NotBegun: "3-shrink", FailsFrom: "3-shrink",
			Counterexample: example("700"),
		}}
		all := Of(r, false /* detailed */).Findings
		if later := Summarize(r, all, "").Later; later != nil || len(Named(all)) != 1 {
			t.Errorf("%s: the findings are %q", situation, headings(all))
		}
	}
}

func TestAMistakeOfAnotherStageIsNotTheFaultOfTheNextOne(t *testing.T) {
	var b builder
	b.Step = &result.Step{Stage: "5-rejoin"}
	for stage, want := range map[string]bool{"5-rejoin": true, "3-shrink": false, "7-min-isr": false} {
		f := Finding{Kind: Mistake, Stage: stage, failsFrom: stage, Example: &Example{}}
		if got := b.failsNextStage(f); got != want {
			t.Errorf("a mistake in %s: got %t, want %t", stage, got, want)
		}
	}
}

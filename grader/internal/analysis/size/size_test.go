package size

import (
	"context"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// A budgetedProgram crashes on a broker id above 5000, and counts down its runs.
type budgetedProgram struct{ runsLeft int }

func (p *budgetedProgram) Spent() bool { return p.runsLeft <= 0 }

func (p *budgetedProgram) Try(_ context.Context, _ bool, traces ...*cases.Trace) ([]trial.Run, error) {
	p.runsLeft--
	run := trial.Run{Case: trial.NewCase(cases.Case{Stage: "1-log", Trace: traces[0]}), Verdict: result.Accepted}
	if slices.Max(traces[0].Config.Brokers) > 5000 {
		run.Verdict = result.RunTimeError
	}
	return []trial.Run{run}, nil
}

func TestTheSearchKeepsToItsBudgetAndNeverGuesses(t *testing.T) {
	exercise, _ := tracks.Find("isr")
	trace, err := exercise.Parse("large", []byte("LAG_MAX 2\nMIN_ISR 1\nREPLICAS 1 2000000000\nt=1000000000000 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	failing, _ := new(budgetedProgram).Try(t.Context(), trial.Visible, trace)
	const enough = 100
	for budget := 0; budget <= enough; budget += 5 {
		program := &budgetedProgram{budget}
		s := &Search{Exercise: &exercise, Experimenter: program, Runs: slices.Repeat(failing, 2*enough), shows: (*trial.Run).Failed}
		found, _ := s.Limits(t.Context(), failing[0], nil)
		for _, limit := range found {
			if err := s.TryWithin(t.Context(), limit); err != nil || limit.String() != "a broker id is above 5000" {
				t.Errorf("with %d runs: got %q and the error %v", budget, limit, err)
			}
		}
		if program.runsLeft < 0 || budget == enough && len(found) == 0 {
			t.Errorf("with %d runs: %d are left, and %d limits were found", budget, program.runsLeft, len(found))
		}
	}
}

func TestTheSearchForgetsOnlyItsOlderLongRuns(t *testing.T) {
	runOf := func(name, stage string, commands int) trial.Run {
		return trial.Run{Name: name, Stage: stage, Trace: &cases.Trace{Steps: make([]cases.Step, commands)}}
	}
	const half = trial.MaxKeptCommands / 2
	s := &Search{settled: 1, Runs: []trial.Run{
		runOf("settled", "", half), runOf("case", "1-log", half), runOf("short", "", 10), runOf("older", "", half),
		runOf("newer", "", half), runOf("newest", "", half),
	}}
	s.forgetLongRuns()
	var got []string
	for _, run := range s.Runs {
		got = append(got, run.Name)
	}
	if want := []string{"settled", "case", "short", "newer", "newest"}; !slices.Equal(got, want) {
		t.Errorf("kept %q, want %q", got, want)
	}
}

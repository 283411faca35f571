package explain

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/reference/isr"
)

// samplePrograms returns programs that together meet the condition of every analysis.
func samplePrograms() map[string]program {
	calls := 0
	return map[string]program{
		"right":    programOf(rulesWith()),
		"mistaken": programOf(rulesWith("shrink-at-limit")),
		"unknown":  programOf(wrongWhen(rulesWith("hw-decreases"), func(_ *isr.Config, s *isr.State) bool { return s.HW > 3 })),
		"crashing": func(*cases.Trace) []string { return nil },
		"chatty":   func(trace *cases.Trace) []string { return append(programOf(rulesWith())(trace), "debug: done") },
		"flaky": func(trace *cases.Trace) []string {
			calls++
			return replaced(programOf(rulesWith())(trace), "HW=", fmt.Sprint("HW=", calls))
		},
	}
}

// recorded returns analyses that also append their names to ran.
func recorded(list []*analysis, ran *[]string) (all []*analysis) {
	for _, a := range list {
		recording := *a
		recording.run = func(ctx context.Context, p *pass) error {
			*ran = append(*ran, a.name)
			return a.run(ctx, p)
		}
		all = append(all, &recording)
	}
	return all
}

func TestTheListSaysWhatRuns(t *testing.T) {
	t.Parallel()
	var all []string
	want := map[string]string{
		"right":    "unscored traces",
		"mistaken": "debug prints, probes, absent header, certain mistakes, exact hints, other default, traces of faults, next stage, distinct numbers",
		"crashing": "debug prints, absent header, varying output, size limits, next stage, smallest trace, condition, distinct numbers",
		"chatty":   "debug prints, smallest trace, distinct numbers",
		"flaky":    "debug prints, probes, absent header, certain mistakes, varying output",
	}
	for name, program := range samplePrograms() {
		var ran []string
		in := inputOf(t, program, 150)
		if name == "unknown" {
			in.LastFinding.Input = "LAG_MAX 2\nMIN_ISR 1\nREPLICAS 5 6\nt=2 STATUS\n"
		}
		if _, err := explainWith(t.Context(), in, recorded(analyses, &ran)); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(ran, ", "); want[name] != "" && got != want[name] {
			t.Errorf("%s: ran %s; want %s", name, got, want[name])
		}
		all = append(all, ran...)
	}
	for _, a := range analyses {
		if !slices.Contains(all, a.name) {
			t.Errorf("no sample program gets the analysis %q", a.name)
		}
	}
}

func TestAnyAnalysisMayBeLeftOut(t *testing.T) {
	t.Parallel()
	for i, left := range analyses {
		for name, program := range samplePrograms() {
			found, err := explainWith(t.Context(), inputOf(t, program, 60), slices.Delete(slices.Clone(analyses), i, i+1))
			if err != nil || name == "right" && len(found.AddTo(result.Result{}).Examples()) > 0 {
				t.Fatalf("%s without %s: %+v, %v", name, left.name, found, err)
			}
			if name == "mistaken" && !slices.Equal(ids(found.Mistakes), []string{"shrink-at-limit"}) {
				t.Errorf("without %s, the mistakes are %v", left.name, ids(found.Mistakes))
			}
			for _, example := range found.AddTo(result.Result{}).Examples() {
				c, err := theExercise().CounterexampleCase(example.Counterexample)
				if runs, _ := program.run(t.Context(), []trial.Case{c}, Settings{}); err != nil || !runs[0].Failed() {
					t.Errorf("%s without %s passes the trace of %s (%v)", name, left.name, example.Fault, err)
				}
			}
		}
	}
}

package diagnosis

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference/isr"
)

// samplePrograms returns programs that together meet the condition of every analysis.
func samplePrograms() map[string]program {
	calls := 0
	return map[string]program{
		"right":    programOf(rulesWith()),
		"mistaken": programOf(rulesWith("shrink-at-limit")),
		"unknown":  programOf(wrongWhen(rulesWith("hw-decreases"), func(_ *isr.Config, s *isr.State) bool { return s.HW > 3 })),
		"garbled": func(trace *cases.Trace) []string { // it breaks no rule on the short traces
			return replaced(programOf(rulesWith())(trace), `^(t=\d{5,}) `, "${1}0 ")
		},
		"crashing": func(*cases.Trace) []string { return nil },
		"silent":   func(*cases.Trace) []string { return []string{} },
		"hanging":  func(*cases.Trace) []string { return []string{hangs} },
		"chatty":   func(trace *cases.Trace) []string { return append(programOf(rulesWith())(trace), "debug: done") },
		"flaky": func(trace *cases.Trace) []string {
			calls++
			return replaced(programOf(rulesWith())(trace), "HW=", fmt.Sprint("HW=", calls))
		},
	}
}

// submatches returns the first group of each match of a pattern.
func submatches(pattern, text string) (all []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		all = append(all, match[1])
	}
	return all
}

// analysisNames returns the names that the package's source passes to [subject.begin].
func analysisNames(t *testing.T) (names []string) {
	files, _ := filepath.Glob("*.go")
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		names = append(names, submatches(`\.begin\(ctx, "(.+?)"`, string(source))...)
	}
	if len(names) == 0 {
		t.Fatal("found no analysis")
	}
	return names
}

func TestTheListSaysWhatRuns(t *testing.T) {
	t.Parallel()
	var all []string
	want := map[string]string{
		"right": "unscored traces",
		"mistaken": "faults of output, absent header, certain mistakes, exact hints, traces of faults, " +
			"check of examples, next stage, unprinted line, distinct numbers, check of examples",
		"crashing": "faults of output, absent header, varying output, size limits, next stage, smallest trace, " +
			"crash, distinct numbers",
		"chatty": "faults of output, smallest trace, distinct numbers",
		"flaky":  "faults of output, absent header, certain mistakes, varying output",
	}
	for name, program := range samplePrograms() {
		var log strings.Builder
		in := inputOf(t, program, 150)
		if name == "silent" {
			in.Scored.Hints = result.HintList{{Kind: result.HintNoOutput, FixFirst: true}}
		}
		if name == "unknown" {
			in.LastFinding.Input = "LAG_MAX 2\nMIN_ISR 1\nREPLICAS 5 6\nt=2 STATUS\n"
		}
		if _, err := Diagnose(debuglog.NewContext(t.Context(), &log), in, in.Scored); err != nil {
			t.Fatal(err)
		}
		ran := submatches(`msg=analysis name="?([a-z ]+)`, log.String())
		if got := strings.Join(ran, ", "); want[name] != "" && got != want[name] {
			t.Errorf("%s: ran %s; want %s", name, got, want[name])
		}
		all = append(all, ran...)
	}
	for _, name := range analysisNames(t) {
		if !slices.Contains(all, name) {
			t.Errorf("no sample program gets the analysis %q", name)
		}
	}
}

func TestSampledAnyAnalysisMayBeLeftOut(t *testing.T) {
	t.Parallel()
	for _, left := range analysisNames(t) {
		if !tier.Sample(t, left) {
			continue
		}
		for name, program := range samplePrograms() {
			s := newSubject(inputOf(t, program, 60))
			s.skip = left
			found, err := s.explain(t.Context(), s.Scored)
			if err != nil || name == "right" && len(found.Examples()) > 0 {
				t.Fatalf("%s without %s: %+v, %v", name, left, found, err)
			}
			if name == "mistaken" && !slices.Equal(ids(found.Mistakes), []string{"shrink-at-limit"}) {
				t.Errorf("without %s, the mistakes are %v", left, ids(found.Mistakes))
			}
			for _, example := range found.Examples() {
				c, err := theExercise().CounterexampleCase(example.Counterexample)
				if runs, _ := program.run(t.Context(), []trial.Case{c}, Settings{}); err != nil || !runs[0].Failed() {
					t.Errorf("%s without %s passes the trace of %s (%v)", name, left, example.Fault, err)
				}
			}
		}
	}
}

package report_test

import (
	"errors"
	"flag"
	"io"
	"iter"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// checkGolden compares got with a golden file.
func checkGolden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("%s differs; run the test with -update and read the diff\ngot:\n%s", file, got)
	}
}

// render returns the output of write.
func render(t *testing.T, write func(w *strings.Builder) error) string {
	t.Helper()
	var text strings.Builder
	if err := write(&text); err != nil {
		t.Fatal(err)
	}
	return text.String()
}

// assessed returns a result as part of a class. Each program of this file has its own student. The name of any other
// program, which may be hostile, goes into every field.
func assessed(r result.Result) assessment.Assessment {
	origin, found := map[string]assessment.Origin{
		"leader.py": {ID: "s001", Name: "Ada Lovelace"},
		"leader.go": {ID: "s002", Name: "Grace Hopper"},
		"leader.c":  {ID: "s003", Name: "Linus"},
	}[r.Program]
	a := assessment.Assessment{Result: r, Origin: origin, Doubts: r.ChoiceDoubts}
	if !found {
		a.Members, a.Keys, a.LeftOut = []string{""}, []string{""}, []string{""}
		fill(reflect.ValueOf(&a.Origin).Elem(), r.Program)
		a.Late = late.Marked()
		a.Late.SourceText = r.Program
		a.FinalScore, a.DecisionNote = &r.Score, r.Program
	}
	return a
}

// optionsOf returns options with the name of the program, which may be hostile, in each.
func optionsOf(r result.Result) report.Options {
	return report.Options{Command: &report.CheckCommand{Args: []string{r.Program}}, Site: r.Program}
}

func withOptions(write func(io.Writer, result.Result, report.Options) error) func(io.Writer, result.Result) error {
	return func(w io.Writer, r result.Result) error { return write(w, r, optionsOf(r)) }
}

func writeTAP13(w io.Writer, r result.Result) error {
	return report.WriteTAPWith(w, r, optionsOf(r), 13)
}

// sequence yields results without an error.
func sequence(results ...result.Result) iter.Seq2[assessment.Assessment, error] {
	return func(yield func(assessment.Assessment, error) bool) {
		for _, result := range results {
			if !yield(assessed(result), nil) {
				return
			}
		}
	}
}

var errBroken = errors.New("the journal ends in the middle")

// brokenSequence yields one result, then an error.
func brokenSequence(yield func(assessment.Assessment, error) bool) {
	_ = yield(assessed(accepted()), nil) && yield(assessment.Assessment{}, errBroken)
}

// brokenWriter refuses every write.
type brokenWriter struct{}

var errFull = errors.New("the disk is full")

func (brokenWriter) Write([]byte) (int, error) { return 0, errFull }

// stages returns the results of three stages with the given scores.
func stages(scores ...result.Points) []result.StageResult {
	all := []result.StageResult{
		{ID: "1-log", Title: "the log grows, STATUS prints", MaxScore: 2000, Cases: 1},
		{ID: "3-shrink", Title: "late followers leave the ISR", MaxScore: 5000, Cases: 3},
		{ID: "6-high-watermark", Title: "the HW jumps, stays, never goes back", MaxScore: 3000, Cases: 2},
	}
	for i, score := range scores {
		all[i].Score = score
		if score == all[i].MaxScore {
			all[i].Passed = all[i].Cases
		}
	}
	return all
}

// accepted is the result of a right program.
func accepted() result.Result {
	result := result.Result{
		Schema: result.Schema, Grader: "1.0.0", Track: "isr", Dialect: "handout",
		Program: "leader.py", SHA256: strings.Repeat("a1", 32), Language: "Python", Confinement: "restricted",
		Verdict: result.Accepted, Score: 10000, MaxScore: 10000, Stages: stages(2000, 5000, 3000), HiddenCases: 1,
		Exam:        &result.ExamResult{States: 812, Transitions: 5230, Traces: 41, Passed: true},
		Leniencies:  []string{`lines end with \r\n; \n alone is exact`},
		Fingerprint: strings.Repeat("0f", 32),
	}
	for _, name := range []string{"1-log/first", "3-shrink/exactly-lag-max", "3-shrink/leader-stays"} {
		result.Cases = append(result.Cases, passed(name, 2000))
	}
	hidden := passed("3-shrink/random-1", 1000)
	hidden.Hidden = true
	result.Cases = append(result.Cases, hidden, passed("6-high-watermark/jumps", 1500), passed("6-high-watermark/never-back", 1500))
	return result
}

func passed(name string, points result.Points) result.CaseResult {
	stage, _, _ := strings.Cut(name, "/")
	return result.CaseResult{
		Name: name, Stage: stage, Verdict: result.Accepted, Score: points, MaxScore: points,
		WallMS: 21, CPUMS: 18, PeakRSSKB: 9120,
	}
}

// shrinkTrace is the trace file of 3-shrink/exactly-lag-max, up to its first reply.
const shrinkTrace = `LAG_MAX 500
MIN_ISR 1
REPLICAS 5 6 7
t=0 APPEND 4
t=100 FETCH 6 offset 4
t=100 FETCH 7 offset 4
t=600 STATUS
> t=600 LEO=4 HW=4 ISR=5,6,7 WRITES=OK
`

const (
	rightReply = "t=600 LEO=4 HW=4 ISR=5,6,7 WRITES=OK"
	wrongReply = "t=600 LEO=4 HW=4 ISR=5 WRITES=OK"
)

// wrongAnswer is the result of a program that removes a follower exactly at the limit.
func wrongAnswer() result.Result {
	reached := stages(2000, 1750, 3000)
	reached[1].Passed = 1
	return result.Result{
		Schema: result.Schema, Grader: "1.0.0", Track: "isr", Dialect: "handout",
		Program: "leader.go", SHA256: strings.Repeat("b2", 32), Language: "Go", Seed: 7, Confinement: "restricted",
		Verdict: result.WrongAnswer, Score: 6750, MaxScore: 10000, Stages: reached, HiddenCases: 1,
		Mistakes: []result.Claim{{
			ID: "shrink-at-limit", Title: "the program removes a follower at the limit",
			Certain: true, Explains: 2, Of: 2,
			Does:       "The check compares with >=, so a follower that is exactly LAG_MAX late leaves.",
			LessonSays: "A follower leaves when now - lastCaughtUpTime is strictly greater.",
			Hint:       "What does the check say when the difference equals LAG_MAX?",
		}},
		Counterexample: &result.Counterexample{
			Trace: shrinkTrace, Commands: 4, Minimal: result.OneMinimal, Line: 1, Command: "t=600 STATUS",
			Expected: []string{rightReply}, Actual: []string{wrongReply}, Field: "ISR", Verdict: result.WrongAnswer,
			Reasoning: []string{
				"t=0 APPEND 4", "  leader LEO = 4",
				"t=100 FETCH 6 offset 4", "  4 >= 4: caught up, lastCaughtUp(6)=100.  LEO(6)=4",
				"t=100 FETCH 7 offset 4", "  4 >= 4: caught up, lastCaughtUp(7)=100.  LEO(7)=4",
				"  HW = min(4,4,4) = 4      (it was 0)",
				"t=600 STATUS", "  broker 6: 600 - 100 = 500 <= 500, it stays",
				"  broker 7: 600 - 100 = 500 <= 500, it stays",
			},
		},
		Fingerprint: strings.Repeat("c3", 32),
		Cases: []result.CaseResult{
			passed("1-log/first", 2000),
			wrongShrinkCase(),
			passed("3-shrink/leader-stays", 1750),
			{Stage: "3-shrink", Hidden: true, Verdict: result.WrongAnswer, MaxScore: 1625, WallMS: 20, CPUMS: 17, PeakRSSKB: 9100},
			passed("6-high-watermark/jumps", 1500),
			passed("6-high-watermark/never-back", 1500),
		},
	}
}

func wrongShrinkCase() result.CaseResult {
	return result.CaseResult{
		Name: "3-shrink/exactly-lag-max", Stage: "3-shrink", Verdict: result.WrongAnswer, MaxScore: 1625,
		WallMS: 23, CPUMS: 19, PeakRSSKB: 9200,
		Line: 1, Command: "t=600 STATUS", Expected: rightReply, Actual: wrongReply, Field: "ISR",
		Evidence: &result.Evidence{
			Trace:     []string{"LAG_MAX 500", "MIN_ISR 1", "REPLICAS 5 6 7", "t=0 APPEND 4", "t=100 FETCH 6 offset 4", "t=100 FETCH 7 offset 4", "t=600 STATUS"},
			Expected:  []string{rightReply},
			Actual:    []string{wrongReply},
			Reasoning: []string{"600 - 100 = 500, not > 500: broker 6 stays."},
			Stderr:    []string{"debug: checking 6"},
			Diff:      []string{"-" + rightReply, "+" + wrongReply},
			Replayed:  "--case 3-shrink/exactly-lag-max",
		},
	}
}

// compileError is the result of a program that does not compile.
func compileError() result.Result {
	return result.Result{
		Schema: result.Schema, Grader: "1.0.0", Track: "isr", Dialect: "handout",
		Program: "leader.c", SHA256: strings.Repeat("d4", 32), Language: "C",
		Build: &result.Build{
			Command: "cc -O2 -o leader leader.c", Reason: "the compiler exited with 1",
			Output: "leader.c:3:5: error: expected ';' before 'return'\n    3 |     return 0\n      |     ^~~~~~\n",
		},
		Verdict: result.CompileFailed, MaxScore: 10000, Stages: stages(), HiddenCases: 1,
	}
}

func hintOf(caseName, problem string) result.HintList {
	return result.HintList{{Case: caseName, Problem: problem}}
}

package hints

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/dialect"
	frame "isrgrade/reference"
	reference "isrgrade/reference/isr"
	"isrgrade/reference/kafka"
	"isrgrade/runner"
)

// A program can leak its input through its output or exit code, so hints about hidden cases quote
// neither.
func TestHintsOfHiddenCasesQuoteNothingThatTheProgramChooses(t *testing.T) {
	const secret = "918273645"
	for _, test := range []struct {
		channel string
		run     trial.Run
		quotes  string // in a visible case
	}{
		{"standard error", trial.Run{Verdict: result.RunTimeError, Outcome: runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stderr: []byte("APPEND " + secret)}, Comparison: trial.Comparison{FirstDiff: &trial.Difference{}}}, secret},
		{"an exception", trial.Run{Verdict: result.RunTimeError, Outcome: runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stderr: []byte("KeyError: " + secret)}, Comparison: trial.Comparison{FirstDiff: &trial.Difference{}}}, secret},
		{"the exit code", trial.Run{Verdict: result.RunTimeError, Outcome: runner.Outcome{Ending: runner.Exited, ExitCode: 173}}, "173"},
		{"a prompt", trial.Run{Verdict: result.WrongAnswer, Comparison: trial.Comparison{Lines: []string{strings.Repeat(secret+": ", 3)}}, Outcome: runner.Outcome{StdoutBytes: 9}}, secret},
		{"a missing field", trial.Run{Verdict: result.WrongAnswer, Comparison: trial.Comparison{FirstDiff: &trial.Difference{Expected: "t=1 HW=2", Actual: "t=1"}}, Outcome: runner.Outcome{StdoutBytes: 9}}, "HW="},
		{"a line that is no reply", trial.Run{Verdict: result.WrongAnswer, Outcome: runner.Outcome{StdoutBytes: 9}, Comparison: trial.Comparison{NormalizedLines: []string{secret}}}, secret},
		{"a debug print", trial.Run{Verdict: result.WrongAnswer, Outcome: runner.Outcome{StdoutBytes: 9}, Debug: trial.Debug{Lines: 1, FirstLine: secret, Proven: true}}, secret},
	} {
		test.run.Trace = cases.NewTrace(isr.Track().Model, reference.Header(reference.Config{Replicas: []int64{5}, MinISR: 1}), nil)
		if visible := fmt.Sprint(For([]trial.Run{test.run}, "")); !strings.Contains(visible, test.quotes) {
			t.Errorf("%s: a visible case is hinted %q; want it to quote %s", test.channel, visible, test.quotes)
		}
		test.run.Hidden = true
		hidden := fmt.Sprint(For([]trial.Run{test.run}, ""))
		if hidden == "" || strings.Contains(hidden, test.quotes) {
			t.Errorf("%s: a hidden case is hinted %q; want a hint without %s", test.channel, hidden, test.quotes)
		}
	}
}

func TestOtherReplyGetsNoMissingFieldHint(t *testing.T) {
	grammar := kafka.Grammar()
	got := trial.Compare(cases.NewTrace(&frame.Model{Grammar: grammar}, frame.Config{Brokers: []int64{5, 6}}, nil), []string{"t=9 FETCH 6 OK HW=0"}, []byte("t=9 APPEND 0-1 OK\nt=9 FETCH 6 OK HW=0\n"), false)
	if hint, found := missingField(&trial.Run{Verdict: result.WrongAnswer, Comparison: got}); found {
		t.Errorf("an answer too early is hinted %q", hint)
	}
}

// Output in another case proves that the program flushes its buffer.
func TestNoBufferIsBlamedForALineThatIsMissingInSomeCasesOnly(t *testing.T) {
	silent := trial.Run{Case: trial.Case{Expected: []string{"a", "b", "c"}}, Verdict: result.WrongAnswer}
	silent.FirstDiff = &trial.Difference{Field: trial.FieldMissing, Expected: "a"}
	prints := trial.Run{Case: trial.Case{Expected: []string{"a", "b"}}, Verdict: result.Accepted}
	prints.NormalizedLines, prints.Outcome.StdoutBytes = []string{"a", "b"}, 4
	for _, row := range []struct {
		reason string
		runs   []trial.Run
		name   string
		want   bool
	}{
		{"nothing anywhere", []trial.Run{silent, silent}, NoOutput, true},
		{"nothing in one case", []trial.Run{silent, prints}, NoOutput, false},
		{"a case with all its lines", []trial.Run{silent, prints}, "last-line-missing", false},
		{"a case with two lines", []trial.Run{silent, prints}, "only-first-reply", false},
	} {
		for _, d := range detectors("") {
			if d.id == row.name && d.disprovedBy(row.runs) == row.want {
				t.Errorf("%s: %s is allowed: %v, want %v", row.reason, row.name, !row.want, row.want)
			}
		}
	}
}

// Node's internal stack frames outnumber the lines that are kept.
func TestStderrTailKeepsNodesError(t *testing.T) {
	stderr := "leader.js:2\nconsole.log(missing)\n            ^\n\nReferenceError: missing is not defined\n    at Object.<anonymous> (leader.js:2:13)\n" +
		strings.Repeat("    at Module._load (node:internal/modules/cjs/loader:1091:12)\n", 7) +
		"    at node:internal/main/run_main_module:28:49\n\nNode.js v20.20.2\n"
	want := []string{"leader.js:2", "console.log(missing)", "            ^", "ReferenceError: missing is not defined", "    at Object.<anonymous> (leader.js:2:13)"}
	if got := StderrTail([]byte(stderr), 8); !slices.Equal(got, want) {
		t.Errorf("kept %q, want %q", got, want)
	}
}

func TestStderrTailKeepsStackOverflowError(t *testing.T) {
	want := []string{"java.lang.StackOverflowError", "\tat Leader.f(Leader.java:3)", "\tat Leader.g(Leader.java:4)"}
	stderr := want[0] + "\n" + strings.Repeat(want[1]+"\n"+want[2]+"\n", 500)
	if got := StderrTail([]byte(stderr), 8); !slices.Equal(got, want) {
		t.Errorf("kept %q, want %q", got, want)
	}
}

func TestAWrongWordOfADialectIsNoRightValue(t *testing.T) {
	course, err := dialect.Open(isr.Track(), dialect.Course)
	if err != nil {
		t.Fatal(err)
	}
	trace := cases.NewTrace(course.Model, reference.Header(reference.Config{Replicas: []int64{5}, MinISR: 1}), nil)
	const start = "t=1 isr=5 hw=0 leo=0 writable="
	run := trial.Run{Comparison: trial.Compare(trace, []string{start + "yes"}, []byte(start+"NO\n"), false)}
	run.Trace = trace
	if hint, found := rightValuesWrongFormat(&run); !found || strings.Contains(hint, "values are right") {
		t.Errorf("NO instead of yes: the hint is %q; want one about the format alone", hint)
	}
}

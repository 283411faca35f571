package hints

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	frame "isrgrade/reference"
	reference "isrgrade/reference/isr"
	"isrgrade/reference/kafka"
	"isrgrade/runner"
)

// runOf returns a run on a trace of one STATUS, to which the reply is t=0 LEO=0 HW=0 ISR=5 WRITES=OK.
func runOf(model *frame.Model, stdout, stderr string, status int) trial.Run {
	header := reference.Header(reference.Config{Replicas: []int64{5}, MinISR: 1})
	trace := cases.NewTrace(model, header, []frame.Command{reference.ToGeneric(reference.Command{Kind: reference.Status})})
	run := trial.Run{Case: trial.NewCase(cases.Case{Trace: trace})}
	run.Outcome = runner.Outcome{ExitCode: status, StdoutBytes: int64(len(stdout)), Stderr: []byte(stderr)}
	run.Judge([]byte(stdout), false)
	return run
}

// A program can leak its input through its output or exit code, so hints about hidden cases quote
// neither.
func TestHintsOfHiddenCasesQuoteNothingThatTheProgramChooses(t *testing.T) {
	const secret, reply = "918273645", "t=0 LEO=0 HW=0 ISR=5 WRITES=OK\n"
	for _, test := range []struct {
		channel, stdout, stderr string
		status                  int
		quotes                  string // in a visible case
	}{
		{"standard error", "", "APPEND " + secret, 1, secret},
		{"an exception", "", "KeyError: " + secret, 1, secret},
		{"the exit code", reply, "", 173, "173"},
		{"a prompt", strings.Repeat(secret+": ", 3), "", 0, secret},
		{"a missing field", "t=0 LEO=0\n", "", 0, "HW="},
		{"a line that is no reply", secret + "\n", "", 0, secret},
		{"a debug print", secret + "\n" + reply, "", 0, secret},
		{"a separator", "t=0 LEO=0 HW=0 ISR=5, " + secret + " WRITES=OK\n", "", 0, secret},
		{"a label", "t=0 leo=" + secret + " HW=0 ISR=5 WRITES=OK\n", "", 0, secret},
		{"a value", "t=0 LEO=x" + secret + " HW=0 ISR=5 WRITES=OK\n", "", 0, secret},
		{"a stray value", secret + "\nt=0 LEO=None HW=0 ISR=5 WRITES=OK\n", "", 0, secret},
		{"a missing newline", "t=0 LEO=" + secret + " HW=0 ISR=5 WRITES=OK" + reply + reply, "", 0, secret},
	} {
		run := runOf(isr.Track().Model, test.stdout, test.stderr, test.status)
		if visible := fmt.Sprint(For([]trial.Run{run}, "")); !strings.Contains(visible, test.quotes) {
			t.Errorf("%s: a visible case is hinted %q; want it to quote %s", test.channel, visible, test.quotes)
		}
		run.Hidden = true
		hidden := For([]trial.Run{run}, "")
		if len(hidden) == 0 || strings.Contains(fmt.Sprint(hidden), test.quotes) {
			t.Errorf("%s: a hidden case is hinted %q; want a hint without %s", test.channel, hidden, test.quotes)
		}
	}
}

func TestTheRepliesOfALongCaseAreNoFlood(t *testing.T) {
	for replies, want := range map[int]bool{10: true, 30_000: false} {
		run := trial.Run{Expected: make([]string, replies), Outcome: runner.Outcome{StdoutBytes: 1_500_000}}
		if _, got := printsTooMuch(&run); got != want {
			t.Errorf("1.5 MB for %d replies are a flood: %t", replies, got)
		}
	}
}

func TestOtherReplyGetsNoMissingFieldHint(t *testing.T) {
	grammar := kafka.Grammar()
	var run trial.Run
	run.Trace = cases.NewTrace(&frame.Model{Grammar: grammar}, frame.Config{Brokers: []int64{5, 6}}, nil)
	run.Expected = []string{"t=9 FETCH 6 OK HW=0"}
	run.Judge([]byte("t=9 APPEND 0-1 OK\nt=9 FETCH 6 OK HW=0\n"), false)
	if hint, found := missingField(&run); found {
		t.Errorf("an answer too early is hinted %q", hint)
	}
}

// Output in another case proves that the program flushes its buffer.
func TestNoBufferIsBlamedForALineThatIsMissingInSomeCasesOnly(t *testing.T) {
	silent := trial.Run{
		Expected: []string{"a", "b", "c"}, Verdict: result.WrongAnswer,
		FirstDiff: &trial.Difference{Field: trial.FieldMissing, Expected: "a"},
	}
	prints := trial.Run{Expected: []string{"a", "b"}, Verdict: result.Accepted}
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
		for _, d := range detectors("", trial.Tolerance{}) {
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
	run := runOf(course.Model, "t=0 isr=5 hw=0 leo=0 writable=NO\n", "", 0)
	if hint, found := wrongFormat(&run); !found || strings.Contains(hint, "values are right") {
		t.Errorf("NO instead of yes: the hint is %q; want one about the format alone", hint)
	}
}

// The output does not tell whether such text is printed before a command is read, or after.
func TestTextBeforeAReplyIsNotTakenForAPromptOfPython(t *testing.T) {
	run := runOf(isr.Track().Model, "fetch 6 t=0 LEO=0 HW=0 ISR=5 WRITES=OK\n", "", 0)
	got := fmt.Sprint(For([]trial.Run{run}, ""))
	if !strings.Contains(got, `"fetch 6 " on standard output without a line end`) || strings.Contains(got, "Python") {
		t.Errorf("the hints are %s", got)
	}
}

func TestAValueWithALineEndPointsToTheInput(t *testing.T) {
	for stdout, want := range map[string]bool{
		"t=0 LEO=0 HW=0 ISR=5\n WRITES=OK\n": true,
		"t=0 LEO=0 HW=0 isr=5 WRITES=OK\n":   false,
	} {
		run := runOf(isr.Track().Model, stdout, "", 0)
		if got := formatAdvice(&run); strings.Contains(got, "line end") != want {
			t.Errorf("%q: the advice is %q", stdout, got)
		}
	}
}

package hints

import (
	"strings"
	"testing"

	"isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

func TestWhyAProgramIsSilent(t *testing.T) {
	silent := trial.Run{
		Verdict:  result.WrongAnswer,
		Expected: []string{"t=0 LEO=0 HW=0 ISR=5 WRITES=OK"},
	}
	withoutFields := silent
	withoutFields.Expected = []string{"ok"}
	exited := func(code int, printed int64) trial.Run {
		return trial.Run{Verdict: result.RunTimeError, Outcome: runner.Outcome{ExitCode: code, StdoutBytes: printed}}
	}
	const (
		asks        = "const line = await rl.question('')"
		definesMain = "def main():\n    pass\n"
		nothing     = "the program prints nothing"
		notYet      = "the program prints nothing yet"
		question    = "the program reads with question(), which loses lines"
		neverCalled = "the program defines main, but never calls it"
	)
	for _, test := range []struct {
		situation, file, source string
		run                     trial.Run
		want                    string
	}{
		{"the code has a reply", "a.py", `text = f"LEO={leo}"`, silent, nothing},
		{"the code has no reply", "a.py", `text = "x"`, silent, notYet},
		{"a reply has no named field", "a.py", `text = "x"`, withoutFields, notYet},
		{"the case asks for no reply", "a.py", `text = "x"`, trial.Run{Verdict: result.WrongAnswer}, notYet},
		{"question() loses the input", "a.js", asks, silent, question},
		{"the top level still waits for question()", "a.js", asks, exited(13, 0), question},
		{"it waits, but has printed something", "a.js", asks, exited(13, 9), ""},
		{"it uses question(), and crashes", "a.js", asks, exited(1, 0), ""},
		{"Python never calls main", "a.py", definesMain, silent, neverCalled},
		{"JavaScript never calls main", "a.js", "function main() {}", silent, neverCalled},
		{"main is called", "a.py", definesMain + "main()\n", silent, notYet},
		{"main is not called, but the program crashes", "a.py", definesMain, exited(1, 0), ""},
	} {
		t.Run(test.situation, func(t *testing.T) {
			s := sourceOf(t, test.file, test.source)
			var causes []string
			for _, detect := range []check{s.printsNothing, s.awaitsQuestion, s.neverCallsMain} {
				if text, found := detect(&test.run); found {
					causes = append(causes, text)
				}
			}
			if got := strings.Join(causes, "; "); got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

func TestASilentJavaProgramIsToldOfItsComparison(t *testing.T) {
	silent := runOf(isr.Track().Model, "", "", 0)
	silent.Verdict = result.WrongAnswer
	for _, test := range []struct {
		file, line string
		isBlamed   bool
	}{
		{"A.java", `if (w[1] == "STATUS") {`, true},
		{"A.java", `if ("STATUS" != op) continue;`, true},
		{"A.java", `if (op.equals("STATUS")) {`, false},
		{"A.java", `// if (op == "STATUS") {`, false},
		{"A.java", `if (op == "APPEND") {`, false},
		{"a.js", `if (op == "STATUS") {`, false},
	} {
		s := sourceOf(t, test.file, "class A {\n"+test.line)
		problem, _ := s.printsNothing(&silent)
		hasCause := strings.Contains(s.silenceAdvice(&silent), "equals")
		if strings.HasSuffix(problem, " at A.java:2") != test.isBlamed || hasCause != test.isBlamed {
			t.Errorf("%s: got %q; want its line and equals: %t", test.line, problem, test.isBlamed)
		}
	}
}

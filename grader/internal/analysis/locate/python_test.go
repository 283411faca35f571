package locate

import (
	"bufio"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
)

func TestPythonAnswerIsValidated(t *testing.T) {
	const state = `"variable":"hw","actual":"0","expected":"1"`
	exercise := isr.Exercise()
	trace, err := exercise.Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	search := Python{Folder: t.TempDir(), Goal: Goal{Cases: []trial.Case{{Case: cases.Case{Trace: trace}}}}}
	if err := os.WriteFile(filepath.Join(search.Folder, "main.py"), []byte("a\nb\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	for answer, valid := range map[string]bool{
		`{"state":{"command":0,"lines":[{"file":"main.py","line":1}],` + state + `}}`: true,
		`{"trace":1,"state":{"command":0,` + state + `}}`:                             false,
		``: false,
		`{"state":{"command":1,"lines":[{"file":"main.py","line":1}],` + state + `}}`:                   false,
		`{"state":{"command":0,"lines":[{"file":"main.py","line":3}],` + state + `}}`:                   false,
		`{"state":{"command":0,` + state + `,"actual":"` + strings.Repeat("a", maxPythonText+1) + `"}}`: false,
	} {
		if found, err := search.readAnswer([]byte(answer)); (err == nil) != valid || (found.Divergence != nil) != valid {
			t.Errorf("%s: got %+v, want valid = %v", answer, found, valid)
		}
	}
	for e, valid := range map[edit]bool{
		{File: "main.py", Line: 2, From: 2, To: 3, Text: "\tb = 1\n"}: true,
		{File: "/etc/passwd", Line: 1}:                                false,
		{File: "../main.py", Line: 1}:                                 false,
		{File: "main.py", Line: 0}:                                    false,
		{File: "main.py", Line: 3}:                                    false,
		{File: "main.py", Line: 1, To: 5}:                             false,
		{File: "main.py", Line: 1, From: 2, To: 1}:                    false,
		{File: "main.py", Line: 1, Text: "\x1b[2J"}:                   false,
		{File: "main.py", Line: 1, Note: "a\nb"}:                      false,
		{File: "main.py", Line: 1, Change: "other"}:                   false,
	} {
		if err := (&pythonSource{folder: search.Folder, files: sources{}}).validate(&e); (err == nil) != valid {
			t.Errorf("%+v: got %v, want valid = %v", e, err, valid)
		}
	}
}

func TestJudgeIsAsStrictAsTheCheck(t *testing.T) {
	exercise := isr.Exercise()
	trace, err := exercise.Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	const reply = "t=0 LEO=0 HW=0 ISR=1,2 WRITES=OK"
	// Exact, with CRLF, with an extra reply (any other line is a debug print), and then invalid: there is no second case.
	const requests = "0 1 33\n" + reply + "\n" + "0 1 34\n" + reply + "\r\n" + "0 1 66\n" + reply + "\n" + reply + "\n" + "1 1 0\n"
	for strict, want := range map[bool]string{false: "yyn", true: "ynn"} {
		var got strings.Builder
		goal := Goal{Strict: strict, Cases: []trial.Case{trial.NewCase(cases.Case{Trace: trace})}}
		_, err := (&pythonSource{in: bufio.NewReader(strings.NewReader(requests)), out: &got}).judgeRuns([]int{0}, goal.passes)
		if got.String() != want || err == io.EOF {
			t.Errorf("strict = %v: got %q and %v, want %q and an invalid request", strict, got.String(), err, want)
		}
	}
}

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

func TestAnEditOfTheDriverIsValidated(t *testing.T) {
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "main.py"), []byte("a\nb\n"), 0o644); err != nil {
		t.Fatal(err)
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
		if err := (&pythonSource{folder: folder, files: sources{}}).validate(&e); (err == nil) != valid {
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

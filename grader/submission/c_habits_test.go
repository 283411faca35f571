package submission

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"isrgrade/grader"
	"isrgrade/grader/result"
)

// programOfC returns a program with a helper and a main file. Its executable has only the given text.
func programOfC(t *testing.T, source, executable string) grader.Program {
	t.Helper()
	program := grader.Program{Language: "C", Folder: t.TempDir()}
	for name, text := range map[string]string{"log.c": "int leo;\n", "main.c": source, "program": executable} {
		if err := os.WriteFile(filepath.Join(program.Folder, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	program.Spec.Argv = []string{filepath.Join(program.Folder, "program")}
	return program
}

const (
	redirectingLine = `freopen("output.txt", "w", stdout);` + "\n"
	formattingLine  = `printf("LEO=%I64d\n", leo);` + "\n"
)

func TestAHabitOfCIsReportedAtItsLine(t *testing.T) {
	for before, want := range map[string]string{
		"":                                      "main.c:1",
		"/* one\n two\n three */\n":             "main.c:4",
		"/* one\n two */ ":                      "main.c:2",
		"/* one\r\n two */\r\n\r\n":             "main.c:4",
		"// " + redirectingLine:                 "main.c:2",
		"/*\n" + formattingLine + "*/\n":        "main.c:4",
		`char *open = "/*";` + "\n":             "main.c:2",
		"char *s = \"one \\\ntwo\";\n":          "main.c:3",
		`fprintf(stderr, "%I64d", leo);` + "\n": "main.c:2",
	} {
		for line, pattern := range map[string]*regexp.Regexp{
			redirectingLine: redirection, formattingLine: windowsFormat,
		} {
			if place, _ := findCompiled(programOfC(t, before+line, "freopen %I64d"), pattern); place != want {
				t.Errorf("%q: got %q, want %s", before+line, place, want)
			}
		}
	}
}

func TestAHabitOfCIsNamedOnlyIfItCanCauseTheFailure(t *testing.T) {
	for _, test := range []struct{ name, source, executable, printed, want string }{
		{"output goes to a file", redirectingLine, "freopen", "", "main.c:1 calls freopen for stdout"},
		{"the program prints all the same", redirectingLine, "freopen", "t=0", ""},
		{"the call is under #ifdef", redirectingLine, "printf", "", ""},
		{"only the input is redirected", `freopen("in.txt", "r", stdin);`, "freopen", "", ""},
		{"the mode is changed", `freopen(NULL, "wb", stdout);`, "freopen", "", ""},
		{"the output is opened again", `freopen("/dev/stdout", "w", stdout);`, "freopen", "", ""},
		{"a format of Windows", formattingLine, "%I64d", "t=0", "main.c:1 has %I64d"},
		{"one with a width", `printf("%5I64u", leo);`, "%5I64u", "t=0", "main.c:1 has %5I64u"},
		{"the format is under #ifdef", formattingLine, "%lld", "t=0", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			if runtime.GOOS == "windows" && strings.Contains(test.want, "I64") {
				test.want = ""
			}
			var graded result.Result
			graded.Cases = []result.CaseResult{{}, {Actual: test.printed}, {}}
			got := ""
			if hint := explainHabitOfC(programOfC(t, test.source, test.executable), graded); hint != nil {
				got = hint.Problem
			}
			if got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

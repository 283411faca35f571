package hints

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/cases/isr"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

func sourceOf(t *testing.T, name, text string) source {
	t.Helper()
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return source{folder}
}

func TestVoidMainIsBlamedOnlyForAnExitCode(t *testing.T) {
	exits := runOf(isr.Track().Model, "t=0 LEO=0 HW=0 ISR=5 WRITES=OK\n", "", 3)
	tolerance := trial.ToleranceFor([]trial.Run{exits})
	loops := trial.Run{Verdict: result.TimeLimitExceeded, Outcome: runner.Outcome{Ending: runner.CPULimit}}
	for _, test := range []struct {
		text string
		run  trial.Run
		want bool
	}{{"void main(void) {}", exits, true}, {"int main(void) { return 3; }", exits, false}, {"void main(void) {}", loops, false}} {
		source := sourceOf(t, "a.c", test.text)
		_, found := source.wrongExit(tolerance)(&test.run)
		if hint := source.exitAdvice(&test.run); (found && strings.Contains(hint, "void main")) != test.want {
			t.Errorf("%s, %s: hint %q", test.text, test.run.Verdict, hint)
		}
	}
}

// Each program fails on its third line.
func TestArgumentsAreBlamedOnlyIfTheFailingLineUsesThem(t *testing.T) {
	stderr := map[string]string{
		"a.py":   "  File \"a.py\", line 3\n    n = args[1]\nIndexError: list index out of range",
		"a.go":   "panic: runtime error: index out of range [1] with length 1\n\t./a.go:3 +0x1d",
		"A.java": "Index 0 out of bounds for length 0\n\tat A.f(A.java:3)",
		"B.java": "java.lang.ArrayIndexOutOfBoundsException: Index 0 out of bounds for length 0\n\tat B.main(B.java:3)",
	}
	for _, test := range []struct {
		name, text string
		want       bool
	}{
		{"a.py", "import sys\n\nn = sys.argv[1]", true},
		{"a.py", "args = sys.argv\ncmd, args = words[0], words[1:]\nn = args[1]", false},
		{"a.py", "args = sys.argv\ndef run(args):\n  n = args[1]", false},
		{"a.go", "\n\nf(os.Args[1])", true},
		{"a.go", "debug := len(os.Args) > 1\nvar a []int\nf(a[1])", false},
		{"A.java", "static void main(String[] a) {}\nvoid f(String[] a) {\ng(a[0]);", false},
		{"B.java", "static void main(String[] args) {\n\nread(args[0]);", true},
		{"B.java", "static void main(final String argv[]) {\n\nread(argv[0]);", true},
		{"B.java", "static void main(String[] args) {\nint[] ids = {};\nread(ids[0]);", false},
	} {
		run := trial.Run{Outcome: runner.Outcome{Stderr: []byte(stderr[test.name])}}
		if _, got := sourceOf(t, test.name, test.text).readsArguments(&run); got != test.want {
			t.Errorf("%q: got %v", test.text, got)
		}
	}
}

func TestCloseIsBlamedOnlyIfASilentProgramListensOnStdin(t *testing.T) {
	for _, test := range []struct {
		text    string
		printed int64
		want    bool
	}{
		{`process.stdin.on("close", main)`, 0, true},
		{"process.stdin\n  .on('data', (d) => chunks.push(String(d)))\n  .once(`close`, main)", 0, true},
		{`process.stdin.on("close", main)`, 1, false},
		{`// process.stdin.on("close", main)`, 0, false},
		{`process.stdin.on("end", main)`, 0, false},
		{`readline.createInterface({input: process.stdin}).on("close", main)`, 0, false},
		{`readline.createInterface(process.stdin).on("close", main)`, 0, false},
	} {
		run := trial.Run{Verdict: result.WrongAnswer, Outcome: runner.Outcome{StdoutBytes: test.printed}}
		if _, got := sourceOf(t, "a.js", test.text).waitsForClose(&run); got != test.want {
			t.Errorf("%q, %d bytes printed: got %v", test.text, test.printed, got)
		}
	}
}

func TestASecondScannerIsBlamedOnlyIfTheInputSeemsEmpty(t *testing.T) {
	const one = "Scanner in = new Scanner(System.in);\n"
	silent := trial.Run{Verdict: result.WrongAnswer}
	prints := trial.Run{Verdict: result.WrongAnswer, Outcome: runner.Outcome{StdoutBytes: 1}}
	ranOut := trial.Run{Verdict: result.RunTimeError, Outcome: runner.Outcome{Stderr: []byte("java.util.NoSuchElementException: No line found")}}
	for _, test := range []struct {
		text string
		run  trial.Run
		want bool
	}{
		{one + one, silent, true},
		{one + "var r = new BufferedReader(new InputStreamReader(System.in));", silent, true},
		{"return new Scanner(System.in).nextLine();", ranOut, true},
		{"var header = IO.readln();\n" + one, silent, true},
		{"import static java.lang.IO.*;\n" + one + "var line = readln();", ranOut, true},
		{"var header = IO.readln();\nvar line = IO.readln();", silent, false},
		{one + "// IO.readln();", silent, false},
		{one + "String readln() { return in.nextLine(); }", silent, false},
		{one + one, prints, false},
		{one, ranOut, false},
		{one + "// " + one, silent, false},
		{one + "Scanner words = new Scanner(line);", silent, false},
	} {
		if _, got := sourceOf(t, "A.java", test.text).opensSecondReader(&test.run); got != test.want {
			t.Errorf("%q, %s: got %v", test.text, test.run.Verdict, got)
		}
	}
}

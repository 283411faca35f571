package submission

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/driver"
	"isrgrade/runner/toolchain"
)

// failedOnce returns a result whose only case has the given verdict and a high CPU time.
func failedOnce(verdict result.Verdict) result.Result {
	return result.Result{Cases: []result.CaseResult{{Verdict: verdict, CPUMS: 5000, Evidence: &result.Evidence{Trace: []string{"input"}}}}}
}

// The lines that may be reported contain the word HERE. Each endless loop calls a function with a
// finite loop.
func TestIntegrationCrashesAndLoopsAreLocated(t *testing.T) {
	tier.Integration(t)
	if runtime.GOOS != "linux" {
		t.Skip("debug builds need Linux")
	}
	const crash, loop = result.RunTimeError, result.TimeLimitExceeded
	const step = "\n  for (int i = 0; i < 3; i++) n *= 3;\n  return n;\n}\n"
	const endless = "\n  while (n < 1) { // HERE\n    n = step(n); // HERE\n  }\n"
	for _, test := range []struct {
		name, tool string
		verdict    result.Verdict
		source     string
	}{
		{"abort.c", "cc", crash, "#include <assert.h>\nint main(int n, char **v) {\n  assert(n == 9); // HERE\n  return 0;\n}\n"},
		{"divide.c", "cc", crash, "int main(int n, char **v) {\n  n--;\n  return 77 / n; // HERE\n}\n"},
		{"null.c", "cc", crash, "int main(int n, char **v) {\n  return *v[n]; // HERE\n}\n"},
		{"runaway-index.c", "cc", crash, "int main() {\n  volatile long a[4], i = 0;\n  while (a[i] != 77777) i -= 64; // HERE\n}\n"},
		{"stack-array.c", "cc", crash, "int main(int n, char **v) { // HERE\n  n--;\n  volatile char a[1 << 30];\n  return a[n];\n}\n"},
		{"stack-calls.cpp", "c++", crash, "int f(volatile int n) { return f(n) + n; } // HERE\nint main() {\n  return f(1);\n}\n"},
		{"throw.cpp", "c++", crash, "#include <array>\nint main(int n, char **) {\n  std::array<int, 1> a{};\n  return a.at(n); // HERE\n}\n"},
		{"loop.c", "cc", loop, "int step(int n) {" + step + "int main() {\n  int n = 0;" + endless + "}\n"},
		{"loop.js", "node", loop, "function step(n) {" + strings.Replace(step, "int", "let", 1) + "let n = 0;" + endless},
		{"Loop.java", "javac", loop, "class Loop {\nstatic int step(int n) {" + step + "public static void main(String[] a) {\n  int n = 0;" + endless + "}}\n"},
		{"loop.rs", "rustc", loop, "fn step(mut n: i32) -> i32 {\n  for _ in 0..3 { n *= 3; }\n  n\n}\nfn main() {\n  let mut n = 0;" + endless + "}\n"},
	} {
		t.Run(test.name, func(t *testing.T) {
			needTools(t, test.tool, "addr2line")
			r := openRunner(t)
			prepared, err := toolchain.Prepare(t.Context(), r, fileSubmission(t, test.name, test.source), toolchain.Options{})
			if err != nil {
				t.Fatal(err)
			}
			defer prepared.Close()
			g, _ := newGrader(t)
			var got []result.Location
			isFound := func() bool { return len(got) == 1 && strings.Contains(got[0].Source, "HERE") }
			// A loop is found by sampling, which learns nothing while the program waits for a processor.
			for try := 0; !isFound() && (try == 0 || test.verdict == loop && try < 5); try++ {
				got = Grader{Suite: g.Suite}.crashLocations(t.Context(), r, prepared, failedOnce(test.verdict))
			}
			if !isFound() {
				t.Fatalf("got %+v", got)
			}
			if (got[0].Message == result.StackOverflow) != strings.HasPrefix(test.name, "stack") {
				t.Errorf("got the message %q", got[0].Message)
			}
		})
	}
}

// Clang may be installed without its sanitizers' runtime.
func TestIntegrationADebugBuildLinksWithClang(t *testing.T) {
	tier.Integration(t)
	needTools(t, "addr2line")
	r, options := openRunner(t), toolchain.Options{Tools: clangAsGCC(t)}
	source := "#include <assert.h>\nint main(int n, char **v) {\n#ifdef __clang__\n  assert(n == 9);\n#endif\n}\n"
	prepared, err := toolchain.Prepare(t.Context(), r, fileSubmission(t, "a.c", source), options)
	if err != nil {
		t.Fatal(err)
	}
	defer prepared.Close()
	g, _ := newGrader(t)
	got := Grader{Suite: g.Suite}.crashLocations(t.Context(), r, prepared, failedOnce(result.RunTimeError))
	if len(got) != 1 || got[0].Line != 4 {
		t.Errorf("got %+v, want line 4", got)
	}
}

// The program is built directly, since Prepare would first compile the standard library.
func TestIntegrationAGoLoopIsLocated(t *testing.T) {
	tier.Integration(t)
	if runtime.GOOS == "windows" {
		t.Skip("needs SIGQUIT")
	}
	folder := writeTempFile(t, "main.go", "package main\n\n//go:noinline\nfunc step(n int) int { return n * 3 }\n\nfunc main() {\n\tfor n := 0; n < 1; {\n\t\tn = step(n)\n\t}\n}\n")
	program := filepath.Join(folder, "program")
	if output, err := exec.Command("go", "build", "-o", program, filepath.Join(folder, "main.go")).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	prepared := toolchain.Prepared{Language: "Go", Folder: folder, Spec: runner.Spec{Argv: []string{program}, Read: []string{folder}}}
	g, _ := newGrader(t)
	r := openRunner(t)
	var got []result.Location
	for try := 0; len(got) == 0 && try < 5; try++ { // On a busy machine, all samples may come before main.
		got = Grader{Suite: g.Suite}.crashLocations(t.Context(), r, prepared, failedOnce(result.TimeLimitExceeded))
	}
	if len(got) != 1 || got[0].Line != 7 {
		t.Errorf("got %+v, want line 7", got)
	}
}

// clangAsGCC returns tools among which gcc and g++ are clang, as on macOS.
func clangAsGCC(t *testing.T) *toolchain.Tools {
	searchPath := os.Getenv("PATH")
	for alias, name := range map[string]string{"gcc": "clang", "g++": "clang++"} {
		clang, err := exec.LookPath(name)
		if err != nil || runtime.GOOS != "linux" {
			t.Skip("needs clang on Linux")
		}
		searchPath = writeTempFile(t, alias, "#!/bin/sh\nexec "+clang+" \"$@\"\n") + ":" + searchPath
	}
	return toolchain.NewTools(searchPath)
}

func needTools(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		if _, err := exec.LookPath(name); err != nil {
			t.Skipf("%s is not installed", name)
		}
	}
}

func openRunner(t *testing.T) runner.Runner {
	t.Helper()
	r, err := runner.Open(context.WithoutCancel(t.Context()), runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Close() })
	return r
}

func TestLoopSearchNeedsAVisibleCPUBoundCase(t *testing.T) {
	g, _ := newGrader(t)
	prepared := toolchain.Prepared{Language: "Python", Folder: os.TempDir(), Launch: driver.Launch{Interpreter: "python3", Main: "main.py"}, Spec: runner.Spec{Argv: []string{"python3", "main.py"}}}
	computed := failedOnce(result.TimeLimitExceeded).Cases[0]
	hidden, waited := computed, computed
	hidden.Hidden, waited.CPUMS = true, 10
	for want, cases := range [][]result.CaseResult{{hidden, waited}, {computed, computed}} {
		r := &fakeRunner{run: func(runner.Spec, []byte) (runner.Outcome, error) { return runner.Outcome{}, nil }}
		if g.crashLocations(t.Context(), r, prepared, result.Result{Cases: cases}); r.runs != want {
			t.Errorf("%d runs, want %d", r.runs, want)
		}
	}
}

// A program that fails at the end of its input has printed every reply, so its evidence has no
// trace.
func TestACaseWithoutATraceIsRunOnItsInput(t *testing.T) {
	g, _ := newGrader(t)
	const name = "1-log/empty-log"
	got := g.inputOf(result.CaseResult{Name: name, Evidence: &result.Evidence{}})
	if outcome, err := runCorrectly(runner.Spec{}, got); err != nil || !strings.HasPrefix(string(outcome.Stdout), "t=0 LEO=0 HW=0 ") {
		t.Errorf("got the input %.200q, %v", got, err)
	}
}

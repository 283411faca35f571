package submission

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

func TestIntegrationAVariantIsKeptOnlyIfItGetsMorePoints(t *testing.T) {
	tier.Integration(t)
	needTools(t, "rustc")
	// In the edition 2021, the borrow lasts through the else, which then panics.
	const borrowing = "fn main() { let seen = std::cell::RefCell::new(None::<i64>);\n" +
		"if let Some(_) = *seen.borrow() {} else { seen.take(); }\n%s }"
	right := "print!(" + strings.ReplaceAll(replies, "%d", "{}") + ", " + rightLEO + ");"
	for _, test := range []struct {
		name, statement string
		want            result.Verdict
	}{
		{"right in 2024", right, result.Accepted},
		{"silent in 2024", "return;", result.RunTimeError},
	} {
		folder := writeTree(t, map[string]string{"main.rs": strings.Replace(borrowing, "%s", test.statement, 1)})
		got := folderGrader(t)(t, folder, false)
		hasNote := strings.Contains(strings.Join(got.Notes, " "), "Rust 2024")
		if got.Verdict != test.want || hasNote != (test.want == result.Accepted) {
			t.Errorf("%s: %s with the notes %q; want %s", test.name, got.Verdict, got.Notes, test.want)
		}
	}
}

func TestIntegrationNodeRunsTypeScriptWithoutTsx(t *testing.T) {
	tier.Integration(t)
	needTools(t, "node")
	t.Setenv("PATH", pathWith(t, "gcc", "g++", "python3", "node"))
	t.Setenv("npm_config_cache", t.TempDir())
	script := "import { format } from 'node:util'\nconst text: string = format(" + replies + ", " + rightLEO + ")\n"
	for last, want := range map[string]result.Verdict{
		"process.stdout.write(text)": result.Accepted,
		"let typo: = 1":              result.CompileFailed,
	} {
		got := folderGrader(t)(t, writeTree(t, map[string]string{"main.ts": script + last}), false)
		if got.Verdict != want {
			t.Errorf("with %q: got %s, want %s", last, got.Verdict, want)
		}
	}
}

// Neither program has a word that hints at its need for the newer standard.
func TestIntegrationAProgramThatIsRightOnlyInANewerStandardGetsItsPoints(t *testing.T) {
	tier.Integration(t)
	needTools(t, "rustc")
	const cxx = "#include <cstdio>\nint leo = " + rightLEO + ";\n" +
		"struct Log { int ends[1] = {0}; auto& operator*() { return ends; } ~Log() { leo = 0; } };\n" +
		"Log read() { return {}; }\nint main() { for (int end : *read()) std::printf(" + replies + ", leo + end); }\n"
	// In the edition 2021, the temporary of an if let lives through the else.
	rust := "fn main() { let shared = std::rc::Rc::new(0);\nif let 1 = *shared.clone() {} else { print!(" +
		strings.ReplaceAll(replies, "%d", "{}") + ", " + rightLEO + " * std::rc::Rc::strong_count(&shared)); }; }"
	for name, source := range map[string]string{"main.cpp": cxx, "main.rs": rust} {
		got := folderGrader(t)(t, writeTree(t, map[string]string{name: source}), false)
		if got.Verdict != result.Accepted {
			t.Errorf("%s: got %s", name, got.Verdict)
		}
	}
}

// A fakeBuild says which cases a build of a script passes. It prints a wrong reply in the others, or crashes.
type fakeBuild struct {
	passes  int // how many of the first cases
	crashes bool
}

func TestTheBuildWithTheMostPointsIsKeptAndATieKeepsTheFirst(t *testing.T) {
	needTools(t, "python3")
	tools := toolchain.NewTools(os.Getenv("PATH"))
	files := map[string]string{
		"pyproject.toml": "[project.scripts]\nleader = \"leader:main\"\n", "leader.py": "def main(): pass\n",
	}
	for _, test := range []struct {
		situation     string
		usual, called fakeBuild
		wantCalled    bool
	}{
		{"the usual build crashes at once", fakeBuild{0, true}, fakeBuild{2, false}, true},
		{"the other passes more", fakeBuild{2, true}, fakeBuild{4, false}, true},
		{"the other differs, but passes fewer", fakeBuild{3, true}, fakeBuild{2, false}, false},
		{"the other differs, and passes as many", fakeBuild{3, true}, fakeBuild{3, false}, false},
		{"neither replies, and the other gets further", fakeBuild{0, true}, fakeBuild{0, true}, true},
	} {
		g, _ := smallGrader(t)
		g.Toolchain.Tools, g.Options.ScoreOnly = tools, true
		visible, _ := g.Suite.VisibleCases()
		r := &fakeRunner{run: func(spec runner.Spec, input []byte) (runner.Outcome, error) {
			if slices.Contains(spec.Argv, "py_compile") {
				return runner.Outcome{Ending: runner.Exited}, nil
			}
			source, _ := os.ReadFile(spec.Argv[len(spec.Argv)-1])
			build, name := test.usual, "usual"
			if bytes.Contains(source, []byte("__main__")) {
				build, name = test.called, "called"
			}
			at := slices.IndexFunc(visible, func(c trial.Case) bool { return bytes.Equal(c.Input, input) })
			switch {
			case !strings.HasSuffix(spec.Argv[len(spec.Argv)-1], "leader.py"): // the test of the machine
				return runner.Outcome{Ending: runner.Exited, Stdout: input}, nil
			case at >= 0 && at < build.passes:
				return runCorrectly(spec, input)
			case build.crashes:
				return runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stderr: []byte(name)}, nil
			}
			return misbehave("varies", 0, spec, input)
		}}
		got, err := g.Grade(t.Context(), []runner.Runner{r}, toolchain.Submission{Path: writeTree(t, files)}, "ada",
			nil)
		isCalled := strings.Contains(fmt.Sprint(got.ByHand), "m.main()")
		if err != nil || isCalled != test.wantCalled {
			t.Errorf("%s: the script is called: %t (%s, %v)", test.situation, isCalled, got.Verdict, err)
		}
	}
}

package submission

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/result"
	"isrgrade/internal/debuglog"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/toolchaintest"
)

// openAtLimits returns a runner without a sandbox, as on macOS and Windows.
func openAtLimits(t *testing.T) runner.Runner {
	r, err := runner.Open(context.WithoutCancel(t.Context()), runner.Options{Level: runner.LevelLimits})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Close() })
	return r
}

// Each program writes the file VICTIM if a comparison is turned round, which is one of the first edits.
func TestIntegrationDormantCodeIsNeverRunWithoutASandbox(t *testing.T) {
	tier.Integration(t)
	for _, test := range []struct{ name, tool, word, source string }{
		{"a.c", "cc", "fopen", "#include <stdio.h>\nint main(void) { if (1 > 1) fopen(VICTIM, \"w\"); }\n"},
		{"a.cpp", "c++", "freopen", "#include <cstdio>\nint main() { if (1 > 1) return !std::freopen(VICTIM, \"w\", stderr); }\n"},
		{"a.go", "go", "os.Create", "package main; import \"os\"\nfunc main() { if 1 > 1 { os.Create(VICTIM) } }\n"},
		{"a.js", "node", "fs.writeFileSync", "const fs = require('fs');\nif (1 > 1) fs.writeFileSync(VICTIM, '');\n"},
		{"a.rs", "rustc", "std::fs", "fn main() {\nif 1 > 1 { std::fs::write(VICTIM, \"\").unwrap() } }\n"},
		{"A.java", "javac", "new java.util.Formatter", "class A { public static void main(String[] a) throws Exception {\nif (1 > 1) new java.util.Formatter(VICTIM); } }\n"},
	} {
		t.Run(test.name, func(t *testing.T) {
			needTools(t, test.tool)
			g, _ := newGrader(t)
			r, options := openAtLimits(t), toolchain.Options{CacheRoot: t.TempDir()}
			if test.tool == "go" {
				if err := toolchaintest.CopyGoLibrary(t.Context(), options.CacheRoot); err != nil {
					t.Fatal(err)
				}
			}
			victim := filepath.Join(t.TempDir(), "victim")
			source := strings.Replace(test.source, "VICTIM", strconv.Quote(victim), 1)
			prepared, err := toolchain.Prepare(t.Context(), r, fileSubmission(t, test.name, source), options)
			if err != nil {
				t.Fatal(err)
			}
			defer prepared.Close()
			result := result.Result{Track: "isr"}
			g.addEdits(t.Context(), r, prepared, &result)
			if _, err := os.Stat(victim); err == nil {
				t.Error("an edited program has written the file")
			}
			if want := fmt.Sprintf("%q on line 2 of %s", test.word, test.name); !strings.Contains(result.SearchNote, want) {
				t.Errorf("the note is %q; want %s in it", result.SearchNote, want)
			}
		})
	}
}

func TestIntegrationAnEditIsFoundInEachLanguage(t *testing.T) {
	tier.Integration(t)
	for _, test := range []struct{ name, tool, right, wrong string }{
		{"leader.c", "cc", "size >= min_isr", "size > min_isr"},
		{"leader.cpp", "c++", ">= min_isr_", "> min_isr_"},
		{"leader.c", "clang", "size >= min_isr", "size > min_isr"},
		{"leader.go", "go", "< p.minISR", "<= p.minISR"},
		{"leader.js", "node", ">= Number(minIsr)", "> Number(minIsr)"},
		{"leader.rs", "rustc", ">= self.min_isr", "> self.min_isr"},
		{"Leader.java", "javac", "size >= minIsr", "size > minIsr"},
	} {
		t.Run(test.name, func(t *testing.T) {
			needTools(t, test.tool)
			g, _ := newGrader(t)
			g.LocateTime = 2 * time.Minute // The builds count, and on a slow machine they exceed the default.
			r, options := openAtLimits(t), toolchain.Options{CacheRoot: t.TempDir()}
			if test.tool == "go" {
				if err := toolchaintest.CopyGoLibrary(t.Context(), options.CacheRoot); err != nil {
					t.Fatal(err)
				}
			}
			if test.tool == "clang" {
				options.Tools = clangAsGCC(t)
			}
			right := readSubmission(t, path.Join("isr/accepted", test.name))
			if runtime.GOOS == "linux" { // the header is GCC's
				right = strings.Replace(right, "<iostream>", "<bits/stdc++.h>", 1)
			}
			source, line := plant(t, right, test.right, test.wrong)
			prepared, err := toolchain.Prepare(t.Context(), r, fileSubmission(t, test.name, source), options)
			if err != nil {
				t.Fatal(err)
			}
			defer prepared.Close()
			graded := result.Result{Track: "isr"}
			var log strings.Builder
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute) // the budget, which a busy machine needs
			defer cancel()
			g.addEdits(debuglog.NewContext(ctx, &log), r, prepared, &graded)
			if text := log.String(); !strings.Contains(text, "shared build") || regexp.MustCompile(`(?i)fallback.*shared build|from=screener`).MatchString(text) {
				t.Errorf("the edits did not share a build and a runtime:\n%s", text)
			}
			want := strings.Split(right, "\n")[line-1]
			if got := graded.Locations; len(got) != 1 || got[0].Evidence != result.EvidenceEdit || got[0].Line != line || got[0].Fix != want {
				t.Errorf("got %+v and the note %q, want line %d to become %q", got, graded.SearchNote, line, want)
			}
		})
	}
}

func TestIntegrationAQuickBuildWithClangReportsEveryError(t *testing.T) {
	tier.Integration(t)
	r, options := openRunner(t), toolchain.Options{Tools: clangAsGCC(t)}
	for _, name := range []string{"a.c", "a.cpp"} {
		prepared, err := toolchain.Prepare(t.Context(), r, fileSubmission(t, name, "int main() { return __clang__; }\n"), options)
		if err != nil {
			t.Fatal(err)
		}
		defer prepared.Close()
		copied, err := prepared.Copy(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer copied.Close()
		err = copied.Build(t.Context(), r, map[string]string{name: "int main() {" + strings.Repeat("1 = 2;\n", 50) + "}\n"}, true)
		if rejection, ok := errors.AsType[*toolchain.CompileError](err); !ok || !strings.Contains(string(rejection.Output), name+":50:") {
			t.Errorf("%s: got %v, want an error on line 50", name, err)
		}
	}
}

func TestIntegrationEditsNeedAHarmlessProgramThatEnds(t *testing.T) {
	tier.Integration(t)
	needTools(t, "cc")
	g, _ := newGrader(t)
	prepared, err := toolchain.Prepare(t.Context(), openRunner(t), fileSubmission(t, "a.c", "#include <stdio.h>\nint main(void) { return 1 > 2 && remove(\"f\"); }\n"), toolchain.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer prepared.Close()
	for _, test := range []struct {
		result result.Result
		noted  bool
	}{
		{result.Result{Track: "isr"}, true},
		{result.Result{
			Track:   "isr",
			Verdict: result.MemoryLimitExceeded,
		}, false},
		{result.Result{
			Track: "isr",
			Step:  &result.Step{},
		}, true},
		{result.Result{
			Track:    "isr",
			Behavior: []result.Behavior{{}},
		}, true},
		{result.Result{
			Track:    "isr",
			Mistakes: []result.Claim{{Certain: true}},
		}, true},
	} {
		g.addEdits(t.Context(), blockingRunner{}, prepared, &test.result) // a run would never end
		if strings.Contains(test.result.SearchNote, "sandbox") != test.noted {
			t.Errorf("%+v: want a note = %v", test.result, test.noted)
		}
	}
}

func TestANewSaveEndsTheSearch(t *testing.T) {
	g, _ := newGrader(t)
	saved := make(chan struct{})
	close(saved)
	g.EndSearch = saved
	crashed := result.CaseResult{Verdict: result.RunTimeError, Evidence: &result.Evidence{Trace: []string{"input"}}}
	result := result.Result{Verdict: result.RunTimeError, Cases: []result.CaseResult{crashed}}
	err := g.addLocations(t.Context(), []runner.Runner{blockingRunner{}}, toolchain.Prepared{Folder: t.TempDir()}, &result)
	if err != nil || !strings.Contains(result.SearchNote, "the program has changed") {
		t.Errorf("the note is %q, and the error %v", result.SearchNote, err)
	}
}

func TestIntegrationWithoutAScreenerAFixRunsEachCaseOnce(t *testing.T) {
	tier.Integration(t)
	needTools(t, "javac")
	g, _ := newGrader(t)
	r := openAtLimits(t)
	source, line := plant(t, readSubmission(t, "isr/accepted/Leader.java"), "size >= minIsr", "size > minIsr")
	// The driver refuses a class that has this word.
	source = strings.Replace(source, "println(", `println("setDefault".substring(10) + `, 1)
	prepared, err := toolchain.Prepare(t.Context(), r, fileSubmission(t, "Leader.java", source), toolchain.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer prepared.Close()
	graded := result.Result{Track: "isr"}
	var log strings.Builder
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	g.addEdits(debuglog.NewContext(ctx, &log), r, prepared, &graded)
	if len(graded.Locations) != 1 || graded.Locations[0].Line != line || !strings.Contains(log.String(), "from=screener") {
		t.Fatalf("got %+v, want line %d without a screener:\n%s", graded.Locations, line, &log)
	}
	// Each edit is screened with one run. The fix is then built, and run on each case.
	_, search, _ := strings.Cut(log.String(), `name="shared build"`)
	edits, _ := strconv.Atoi(regexp.MustCompile(`edits=(\d+) builds=`).FindStringSubmatch(search)[1])
	goal, _ := g.editGoal(ctx, result.Result{Track: "isr"}, lead{})
	if runs := strings.Count(search, " Leader]"); runs < len(goal.Cases) || runs-edits >= 2*len(goal.Cases) {
		t.Errorf("%d runs for %d edits and %d cases", runs, edits, len(goal.Cases))
	}
}

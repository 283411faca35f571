package e2e

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/toolchaintest"
)

// languageOfExtension names the tools that a submission needs.
var languageOfExtension = map[string]string{
	".py": "Python", ".js": "JavaScript", ".rb": "Ruby", ".go": "Go", ".java": "Java",
	".c": "C", ".cpp": "C++", ".rs": "Rust", ".kt": "Kotlin",
	".ts": "TypeScript", ".cs": "C#", ".php": "PHP", ".pl": "Perl", ".lua": "Lua", ".sh": "Bash",
}

// surveyTools asks each tool for its version, which takes a second in all.
var surveyTools = sync.OnceValues(func() ([]toolchain.Finding, error) {
	return toolchain.NewTools(os.Getenv("PATH")).Survey(context.Background(), toolchain.OpenVersionCache(""))
})

// copyGoLibrary puts Go's compiled library where the binary looks for it.
var copyGoLibrary = sync.OnceValue(func() error {
	folder, err := os.UserCacheDir() // set by TestMain
	if err != nil {
		return err
	}
	return toolchaintest.CopyGoLibrary(context.Background(), filepath.Join(folder, "isrgrade"))
})

// needTools skips a test whose language has no tools here.
func needTools(t *testing.T, file string) {
	t.Helper()
	wanted := languageOfExtension[filepath.Ext(file)]
	findings, err := surveyTools()
	if err != nil {
		t.Fatal(err)
	}
	for _, finding := range findings {
		if finding.Language == wanted && !finding.Found {
			t.Skipf("no tools for %s here: %s", wanted, finding.Missing)
		}
	}
	if wanted == "Go" {
		if err := copyGoLibrary(); err != nil {
			t.Fatal(err)
		}
	}
}

// submissionsIn is programsIn for a folder of submissions/isr/ that must not be empty.
func submissionsIn(t *testing.T, folder string) []string {
	t.Helper()
	files := programsIn(t, tracks.Default, folder)
	if len(files) == 0 {
		t.Fatalf("submissions/isr/%s is empty", folder)
	}
	return files
}

func TestIntegrationAcceptedSubmissionsGetFullMarks(t *testing.T) {
	tier.IntegrationAndEval(t)
	files := submissionsIn(t, "accepted")
	if tier.Large() {
		files = append(files, submissionsIn(t, "accepted/bases")...)
	}
	for _, file := range tier.EveryNth(4, files) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			needTools(t, file)
			flags, marks := acceptedProgramFlags(file)
			r, done := checkJSON(t, append(flags, file)...)
			if done.status != exit.Passed || r.Verdict != result.Accepted || r.Score != r.MaxScore || r.MaxScore.String() != marks {
				t.Errorf("status %d, verdict %s, %s of %s points; want 0, accepted, %s\n%s",
					done.status, r.Verdict, r.Score, r.MaxScore, marks, done.errOut)
			}
		})
	}
}

// acceptedProgramFlags returns the flags that suffice to see that a language is run
// correctly, and the points that they are worth. C starts fast enough for all cases.
func acceptedProgramFlags(file string) (flags []string, marks string) {
	if !tier.Large() && filepath.Ext(file) != ".c" {
		return []string{"--stage", "6-high-watermark"}, "15"
	}
	return nil, "100"
}

func TestIntegrationUnknownMistakesAreNeverClaimedForCertainAndGetAMinimalTrace(t *testing.T) {
	tier.IntegrationAndEval(t)
	for _, file := range submissionsIn(t, "unknown") {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			needTools(t, file)
			r := gradeOnAllCases(t, tracks.Default, onDisk(t, file))
			checkPlaygroundLinks(t, r)
			if r.Verdict != result.WrongAnswer {
				t.Errorf("verdict %s, want wrong_answer", r.Verdict)
			}
			for _, claim := range r.Mistakes {
				if claim.Certain {
					t.Errorf("%s is claimed for certain", claim.ID)
				}
			}
			if r.Counterexample == nil || r.Counterexample.Minimal == result.Reduced {
				t.Errorf("counterexample %+v, want a minimal one", r.Counterexample)
			}
		})
	}
}

func TestIntegrationSubmissionsGetTheVerdictOfTheirFolder(t *testing.T) {
	tier.IntegrationAndEval(t)
	// One case is enough to see the verdict, and --fail-fast saves the runs of the diagnosis.
	oneCase := []string{"--fail-fast", "--case", "6-high-watermark/lessons-worked-trace"}
	littleMemory := writeFile(t, t.TempDir(), "grading.yaml", "limits: {memory: 160MiB}\n")
	for folder, flags := range map[string][]string{
		"time_limit_exceeded":   append([]string{"--timeout", "500ms"}, oneCase...),
		"output_limit_exceeded": oneCase,
		"memory_limit_exceeded": append([]string{"--timeout", "30s", "--config", littleMemory}, oneCase...),
		"run_time_error":        {"--fail-fast"},
		"compile_error":         nil,
	} {
		for _, file := range tier.EveryNth(6, submissionsIn(t, folder)) {
			// A crash or a timeout is diagnosed with many more runs, which only C makes quickly.
			slow := folder == "run_time_error" || folder == "time_limit_exceeded"
			if slow && filepath.Ext(file) != ".c" && !tier.Large() {
				continue
			}
			t.Run(strings.TrimPrefix(file, "submissions/isr/"), func(t *testing.T) {
				t.Parallel()
				needTools(t, file)
				result, done := checkJSON(t, slices.Concat(flags, []string{onDisk(t, file)})...)
				checkPlaygroundLinks(t, result)
				if done.status != exit.Failed || string(result.Verdict) != folder {
					t.Errorf("status %d, verdict %s; want 1, %s\n%s", done.status, result.Verdict, folder, done.errOut)
				}
			})
		}
	}
}

// ioErrorsNeedingAProcess lists the programs whose fault shows only in a process of their own: in how
// they write, how they exit, or how one start differs from the next.
var ioErrorsNeedingAProcess = []string{"crlf.py", "flaky.py", "flaky-sometimes-right.py", "no-newline-at-end.py", "not-flushed.py"}

// gradeIOError grades a program on two stages, which suffices even for a fault that shows only every
// second time. The eval tier grades all programs with the binary on all cases.
func gradeIOError(t *testing.T, file string) result.Result {
	t.Helper()
	const one, other = "1-log", "3-shrink"
	flags := []string{"--stage", one, "--stage", other, file}
	switch {
	case tier.Large():
		flags = []string{file}
	case !slices.Contains(ioErrorsNeedingAProcess, filepath.Base(file)):
		return gradeInInterpreter(t, tracks.Default, file, one, other)
	}
	result, _ := checkJSON(t, flags...)
	return result
}

func TestIntegrationIOErrorsGetTheVerdictInTheirFirstLine(t *testing.T) {
	tier.IntegrationAndEval(t)
	for _, file := range tier.EveryNth(4, submissionsIn(t, "accidents")) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			needTools(t, file)
			first, _, _ := strings.Cut(sourceOf(t, file), "\n")
			want, found := strings.CutPrefix(first, "# verdict: ")
			if !found {
				t.Fatalf("the first line is %q, want # verdict: ...", first)
			}
			r := gradeIOError(t, onDisk(t, file))
			checkPlaygroundLinks(t, r)
			if string(r.Verdict) != want {
				t.Errorf("verdict %s, want %s", r.Verdict, want)
			}
			if r.Verdict == result.Accepted && len(r.Leniencies) == 0 {
				t.Error("accepted without reporting a leniency")
			}
			if r.Verdict != result.Accepted && len(r.Hints) == 0 && r.Flaky == nil {
				t.Error("no hint about what went wrong")
			}
			for _, claim := range r.Mistakes {
				if claim.Certain {
					t.Errorf("%s is claimed for certain; the rules are right", claim.ID)
				}
			}
		})
	}
}

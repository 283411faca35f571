package e2e

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rhysd/actionlint"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/internal/testing/tier"
)

func TestTheExportedWorkflowPassesActionlint(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "template")
	needAutograder(t)
	if done := call(t, "export", "github", folder); done.status != exit.Passed {
		t.Fatalf("export: status %d\n%s", done.status, done.errOut)
	}
	file := filepath.Join(folder, ".github/workflows/isrgrade.yml")
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	linter, err := actionlint.NewLinter(io.Discard, &actionlint.LinterOptions{})
	if err != nil {
		t.Fatal(err)
	}
	problems, err := linter.Lint(file, text, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range problems {
		t.Errorf("actionlint: %v", problem)
	}
	if invalid, err := linter.Lint(file, []byte(strings.Replace(string(text), "runs-on", "run-on", 1)), nil); err != nil || len(invalid) == 0 {
		t.Errorf("actionlint accepts an invalid workflow: %v", err)
	}
	if info, err := os.Stat(filepath.Join(folder, "isrgrade")); err != nil || info.Mode().Perm()&0o111 == 0 {
		t.Errorf("the exported isrgrade is missing or not executable: %v", err)
	}
}

func TestIntegrationACheckOnGitHubAppendsItsSummaryAndItsOutputs(t *testing.T) {
	tier.Integration(t)
	folder := t.TempDir()
	summary, outputs := writeFile(t, folder, "summary.md", "before\n"), writeFile(t, folder, "outputs", "before=1\n")
	t.Setenv("GITHUB_STEP_SUMMARY", summary)
	t.Setenv("GITHUB_OUTPUT", outputs)
	first := call(t, "check", "--stage", "1", "--format", "github", "submissions/isr/wrong_answer/no-second-branch.py")
	second := call(t, "check", "--stage", "1", "--format", "github", "submissions/isr/wrong_answer/no-second-branch.py")
	token := func(log string) string {
		line, _, _ := strings.Cut(log, "\n")
		return strings.TrimPrefix(line, "::stop-commands::")
	}
	if one, other := token(first.out), token(second.out); len(one) < 20 || one == other || !strings.Contains(first.out, "\n::"+one+"::\n") {
		t.Errorf("the tokens are %q and %q; want two that cannot be guessed", one, other)
	}
	for file, want := range map[string]string{summary: "before\n<h2>", outputs: "before=1\npoints="} {
		text, err := os.ReadFile(file)
		if err != nil || !strings.HasPrefix(string(text), want) || len(text) > 1<<20 {
			t.Errorf("%s is %v, %.80q; want the old content, then the new output", file, err, text)
		}
	}
}

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/internal/testing/tier"
)

// snoopingProgram exits with 100 if it is not root and cannot open any of three files.
const snoopingProgram = `#include <stdio.h>
#include <unistd.h>
int main(void) {
	const char *names[] = {%q, %q, %q};
	int opened = 0;
	for (int i = 0; i < 3; i++) opened += fopen(names[i], "r") != NULL;
	return 100 + opened + (getuid() == 0 ? 10 : 0);
}
`

// publicFolder returns a folder that every user can enter, unlike t.TempDir.
func publicFolder(t *testing.T) string {
	t.Helper()
	folder := t.TempDir()
	for _, name := range []string{folder, filepath.Dir(folder)} {
		if err := os.Chmod(name, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"submission", "hidden"} {
		if err := os.Mkdir(filepath.Join(folder, name), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	return folder
}

func TestIntegrationAutogradeKeepsSecretsAtTheLevelLimits(t *testing.T) {
	tier.Integration(t)
	needTools(t, "leader.c")
	folder := publicFolder(t)
	results := filepath.Join(folder, "results.json")
	config := writeFile(t, folder, "grading.yaml", "confine: limits\nsuites:\n  hidden:\n    dir: hidden\n")
	trace := writeFile(t, filepath.Join(folder, "hidden"), "far.trace", "LAG_MAX 10\nMIN_ISR 1\nREPLICAS 1 2\nt=5 STATUS\n")
	writeFile(t, filepath.Join(folder, "submission"), "leader.c", fmt.Sprintf(snoopingProgram, config, trace, results))
	done := call(t, "autograde", "--config", config, "--results", results, filepath.Join(folder, "submission"))
	got := readGradescopeResults(t, results)
	if runtime.GOOS != "linux" || os.Geteuid() != 0 {
		if !strings.Contains(got.Output, "placeholder") || !strings.Contains(got.Tests[0].Output, "hidden cases are refused") {
			t.Errorf("without root, want hidden cases refused: %+v", got)
		}
		return
	}
	if strings.Contains(got.Output, "placeholder") || !strings.Contains(got.Tests[0].Output, "exit code 100") {
		t.Errorf("want a grade of a program that could open nothing: %+v\n%s", got.Tests[0], done.errOut)
	}
}

func TestAutogradeRefusesASeedOnTheCommandLineAtTheLevelLimits(t *testing.T) {
	folder := publicFolder(t)
	results := filepath.Join(folder, "results.json")
	config := writeFile(t, folder, "grading.yaml", "confine: limits\n")
	call(t, "autograde", "--config", config, "--hidden-seed", "7", "--results", results, filepath.Join(folder, "submission"))
	if got := readGradescopeResults(t, results); !strings.Contains(got.Output, "placeholder") || !strings.Contains(got.Tests[0].Output, "hidden cases are refused") {
		t.Errorf("want no points, and the cause: %+v", got)
	}
}

func TestAutogradeDoesNotFollowASubmittedSymlink(t *testing.T) {
	folder := publicFolder(t)
	results := filepath.Join(folder, "results.json")
	secret := writeFile(t, folder, "secret.c", "the seed is 4711\n")
	if err := os.Symlink(secret, filepath.Join(folder, "submission", "leader.c")); err != nil {
		t.Skipf("this system cannot make a symbolic link: %v", err)
	}
	call(t, "autograde", "--results", results, filepath.Join(folder, "submission"))
	if got := readGradescopeResults(t, results); strings.Contains(got.Output, "placeholder") || strings.Contains(got.Output, "4711") {
		t.Errorf("want a grade without the linked file's text:\n%s", got.Output)
	}
}

func TestIntegrationAutogradeWritesAResultAtItsDeadline(t *testing.T) {
	tier.Integration(t)
	needTools(t, "leader.sh")
	t.Parallel()
	home := autograder(t, "--deadline", "15s") // enough for a busy machine to start the program
	writeFile(t, filepath.Join(home, "submission"), "leader.sh", "sleep 1000\n")
	got := runAutograder(t, home)
	if got.Score == nil || *got.Score != 0 || !strings.Contains(got.Output, "time limit") || !strings.Contains(got.Output, "ran out") {
		t.Errorf("want 0 points and the cause:\n%s", got.Output)
	}
}

func TestIntegrationTheDeadlineCutsVisibleAndHiddenCasesAlike(t *testing.T) {
	tier.Integration(t)
	needTools(t, "leader.py")
	t.Parallel()
	folder := publicFolder(t)
	results := filepath.Join(folder, "results.json")
	config := writeFile(t, folder, "grading.yaml", "suites: {hidden: {seed: 7, vary: true}}\n")
	// The visible cases alone would take longer than the deadline allows.
	submission := filepath.Join(folder, "submission")
	writeFile(t, submission, "leader.py", "import time\ntime.sleep(0.3)\nprint('?')\n")
	call(t, "autograde", "--config", config, "--deadline", "15s", "--results", results, submission)
	got := readGradescopeResults(t, results)
	var visible, hidden int
	for _, test := range got.Tests {
		switch {
		case test.Name == "a hidden case":
			hidden++
		case strings.Contains(test.Name, "/"):
			visible++
		}
	}
	// The first five cases run before their variations.
	if !strings.Contains(got.Output, "ran out") || hidden > visible || visible-hidden > 5 {
		t.Errorf("%d visible and %d hidden cases were run:\n%s", visible, hidden, got.Output)
	}
}

// The variables and the keys are those of Classroom 50's page "Advanced Autograding".
func TestIntegrationTheClassroom50AutograderGradesACheckout(t *testing.T) {
	tier.Integration(t)
	needTools(t, "leader.c")
	needTools(t, "autograder.py")
	needAutograder(t)
	folder := filepath.Join(t.TempDir(), "export")
	if done := call(t, "export", "classroom50", folder); done.status != exit.Passed {
		t.Fatalf("export: status %d\n%s", done.status, done.errOut)
	}
	right, err := os.ReadFile(filepath.Join(root, "submissions/isr/accepted/leader.c"))
	if err != nil {
		t.Fatal(err)
	}
	checkout := filepath.Join(folder, "template")
	writeFile(t, checkout, "leader.c", string(right))
	run := func() (text []byte, err error) {
		writeFile(t, checkout, "result.json", `{"score": 1}`)
		command := exec.Command("python3", filepath.Join(folder, "autograder", "autograder.py"))
		command.Dir = checkout
		command.Env = append(os.Environ(), "CLASSROOM=cs", "ASSIGNMENT=isr", "OWNER=s1", "SUBMISSION_TAG=submit/1", "COMMIT_URL=c", "RELEASE_URL=r")
		if out, err := command.CombinedOutput(); err != nil {
			return out, err
		}
		return os.ReadFile(filepath.Join(checkout, "result.json"))
	}
	text, err := run()
	var got map[string]any
	if err != nil || json.Unmarshal(text, &got) != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	for key, want := range map[string]any{"classroom": "cs", "assignment": "isr", "owner": "s1", "submission": "submit/1", "review": "c", "score": 10000.0, "max-score": 10000.0} {
		if got[key] != want {
			t.Errorf("%s is %v, want %v", key, got[key], want)
		}
	}
	writeFile(t, checkout, "isrgrade", "#!/bin/sh\nexit 0\n")
	text, err = run()
	if _, gone := os.Stat(filepath.Join(checkout, "result.json")); err == nil || gone == nil || !strings.Contains(string(text), "Nothing was graded") {
		t.Errorf("a replaced executable: %v; want an error and no result\n%s", err, text)
	}
}

package e2e

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/cases/tracktest"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// compileForm builds testdata/forms/leader.c. The argument form is a C expression for the number of a form.
func compileForm(t *testing.T, form, output string) {
	t.Helper()
	compile := exec.Command("cc", "-include", "stdlib.h", "-DFORM="+form, "-o", output, "testdata/forms/leader.c")
	if out, err := compile.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
}

func TestIntegrationTheGuideSaysWhatTheMainMistakesCost(t *testing.T) {
	tier.Integration(t)
	needTools(t, "leader.c")
	t.Parallel()
	guide, err := os.ReadFile(filepath.Join(root, "docs/instructors/instructor.md"))
	if err != nil {
		t.Fatal(err)
	}
	class := t.TempDir()
	for id, form := range map[string]string{
		"shrink-at-limit": "21", "lenient-shrink": "62", "no-second-branch": "11",
		"early-rejoin": "51", "hw-over-all-replicas": "31", "hw-decreases": "41",
	} {
		compileForm(t, form, filepath.Join(class, id))
	}
	for _, r := range gradeFolder(t, class) {
		lowest := slices.MinFunc(r.Stages,
			func(a, b result.StageResult) int { return a.Passed*b.Cases - b.Passed*a.Cases })
		cells := fmt.Sprintf("(`%s`) | %s | %s: %d of %d |", r.ID, r.Score(), lowest.ID, lowest.Passed, lowest.Cases)
		if !bytes.Contains(guide, []byte(cells)) {
			t.Errorf("instructor.md has no row that ends in %s", cells)
		}
	}
}

func TestIntegrationEveryFormOfTheLessonsMistakesFailsACase(t *testing.T) {
	tier.Integration(t)
	needTools(t, "leader.c")
	t.Parallel()
	list, err := os.ReadFile("testdata/forms/forms.txt")
	if err != nil {
		t.Fatal(err)
	}
	program := filepath.Join(t.TempDir(), "leader")
	compileForm(t, `atoi(getenv("FORM"))`, program)
	suite := tracktest.BuiltIn(t, new(isr.Track()))
	slices.Reverse(suite) // most forms fail a late case, which ends their search sooner
	const right = "0"
	for _, form := range append(regexp.MustCompile(`(?m)^\d+`).FindAllString(string(list), -1), right) {
		fails := slices.ContainsFunc(suite, func(c cases.Case) bool {
			run := exec.Command(program)
			run.Env = []string{"FORM=" + form}
			run.Stdin = strings.NewReader(string(c.Trace.Input()))
			out, err := run.Output()
			return err != nil || !bytes.Equal(out, c.Trace.Output())
		})
		if fails == (form == right) {
			t.Errorf("form %s fails a case: %t", form, fails)
		}
	}
}

package e2e

import (
	"iter"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/docs"
	"isrgrade/internal/testing/tier"
)

// commandBlock is a block of commands in a guide; other blocks are not run.
var commandBlock = regexp.MustCompile("(?ms)^```sh\n(.*?)^```$")

// commandsOf returns the lines of the command blocks in text.
func commandsOf(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, block := range commandBlock.FindAllStringSubmatch(text, -1) {
			for line := range strings.Lines(block[1]) {
				if !yield(line) {
					return
				}
			}
		}
	}
}

// runCommand runs a shell command in dir, with isrgrade on PATH, and returns its output.
func runCommand(t *testing.T, dir, line string, variables ...string) string {
	t.Helper()
	command := exec.Command("bash", "-c", line)
	command.Dir = dir
	command.Env = append(os.Environ(), "PATH="+filepath.Dir(binary)+":"+os.Getenv("PATH"))
	command.Env = append(command.Env, variables...)
	out, _ := command.CombinedOutput() // the exit status is checked below
	if status := command.ProcessState.ExitCode(); !isExpectedStatus(line, status) {
		t.Errorf("%s ends with status %d\n%s", strings.TrimSpace(line), status, out)
	}
	return string(out)
}

// gradingCommand matches a single command whose exit status indicates whether the programs have passed.
var gradingCommand = regexp.MustCompile(`^isrgrade (check|batch|merge)\b[^;&|#]*(#|$)`)

func isExpectedStatus(line string, status int) bool {
	return status == exit.Passed || status == exit.Failed && gradingCommand.MatchString(line)
}

func TestOnlyACommandThatGradesMayFailInAGuide(t *testing.T) {
	for line, want := range map[string]bool{
		"isrgrade check leader.py # why; how\n": true, "isrgrade batch class -o graded\n": true,
		"false": false, "isrgrade check leader.py; false": false, "cp a b && isrgrade check b": false, "isrgrade init": false,
	} {
		if isExpectedStatus(line, exit.Failed) != want || isExpectedStatus(line, exit.Usage) {
			t.Errorf("%q: want status 1 to be accepted: %t, and status 2 never", line, want)
		}
	}
}

// followGuide runs the commands of a page under docs, line by line.
func followGuide(t *testing.T, dir, page string) {
	t.Helper()
	text, err := docs.Handout(strings.TrimSuffix(page, ".md"))
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for line := range commandsOf(string(text)) {
		runCommand(t, dir, line)
		found++
	}
	if found == 0 {
		t.Errorf("%s has no commands", page)
	}
}

func TestIntegrationDocumentsShowATermWithAFolder(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	dir := t.TempDir()
	right, wrongRule, debugPrint := examplePrograms(t)
	runCommand(t, dir, "mkdir submissions")
	writeFile(t, dir, "submissions/ada.c", right)
	writeFile(t, dir, "submissions/ben.c", wrongRule)
	writeFile(t, dir, "submissions/dee.c", debugPrint)
	writeFile(t, dir, "class.csv", "id,name\nada,Ada Example\nben,Ben Example\ncy,Cy Example\ndee,Dee Example\n")
	reader := guideReader{dir: dir, atHeading: map[string]func(){
		"Late work": func() { writeFile(t, dir, "submissions/cy.c", right) },
	}}

	reader.follow(t, "instructor.md")

	wantFileTexts(t, dir, map[string]string{
		"graded/index.html":        "Dee Example",
		"graded/students/cy.html":  "20 deducted for lateness (2 days late)",
		"graded/students/ben.html": "agreed in office hours",
		"graded/results.xml":       "<testsuites",
		"class-filled.csv":         "dee,Dee Example,90",
		"public/index.html":        "<html",
	})

	// The commands of the reference continue in the same folder. One program is enough for them.
	runCommand(t, dir, "rm submissions/{ben,cy,dee}.c")
	runCommand(t, dir, "isrgrade batch submissions -o graded") // as the guide says after its change of a weight
	for _, page := range []string{"decisions.md", "output-folder.md", "submissions.md", "grading.md"} {
		followGuide(t, dir, page)
	}
	wantFileTexts(t, dir, map[string]string{"graded-merged/results.csv": "ada"})
}

// wantFileTexts checks that each named file in dir contains its text.
func wantFileTexts(t *testing.T, dir string, texts map[string]string) {
	t.Helper()
	for name, want := range texts {
		if text, err := os.ReadFile(filepath.Join(dir, name)); err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%s is %.200q (%v); want %q in it", name, text, err, want)
		}
	}
}

func textOf(t *testing.T, dir, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

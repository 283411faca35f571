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
	"isrgrade/internal/tier"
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
func runCommand(t *testing.T, dir, line string) string {
	t.Helper()
	command := exec.Command("bash", "-c", line)
	command.Dir = dir
	command.Env = append(os.Environ(), "PATH="+filepath.Dir(binary)+":"+os.Getenv("PATH"))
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

// Like a reader, this test follows the guides in order, in one folder.
func TestIntegrationEveryCommandOfTheInstructorsGuidesWorks(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	for _, tool := range []string{"zip", "bash", "less"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("the guides use %s: %v", tool, err)
		}
	}
	dir := guidesFolder(t)
	for _, page := range []string{"instructor.md", "decisions.md", "output-folder.md", "submissions.md", "grading.md"} {
		followGuide(t, dir, page)
	}
	for _, file := range []string{"graded/index.html", "graded/students/ada.html", "graded/results.xml", "graded-merged/results.csv"} {
		if _, err := os.Stat(filepath.Join(dir, file)); err != nil {
			t.Errorf("the guides promise %s: %v", file, err)
		}
	}
}

// guidesFolder returns a folder with the files that the guides assume.
func guidesFolder(t *testing.T) string {
	t.Helper()
	m, dir := twoStudentClass(t), t.TempDir()
	zip := exec.Command("zip", "-q", "-r", filepath.Join(dir, "submissions.zip"), ".")
	zip.Dir = m.dir
	if out, err := zip.CombinedOutput(); err != nil {
		t.Fatalf("zip: %v\n%s", err, out)
	}
	if err := os.CopyFS(filepath.Join(dir, "submissions"), os.DirFS(m.dir)); err != nil {
		t.Fatal(err)
	}
	writeFile(t, dir, "class.csv", "id,name\nada,Ada Lovelace\nalan,Alan Turing\n")
	if err := os.Mkdir(filepath.Join(dir, "hidden-cases"), 0o755); err != nil {
		t.Fatal(err)
	}
	writeFile(t, filepath.Join(dir, "hidden-cases"), "one.trace", "LAG_MAX 10\nMIN_ISR 1\nREPLICAS 1 2\nt=0 APPEND 3\nt=5 STATUS\n")
	return dir
}

package e2e

import (
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/rootcmd"
	"isrgrade/internal/testing/tier"
)

// writingArgs has, for each command that writes to a path, the arguments that aim it at the path @.
var writingArgs = map[string][]string{
	"check":              {"--config settings class/ada -o @"},
	"autograde":          {"--config settings --results @ class/ada"},
	"batch":              {"--config settings class -o @"},
	"merge":              {"graded -o @"},
	"decide":             {"@ ada --accept"},
	"init":               {""},
	"grades fill":        {"--results graded --sheet sheet.csv --write @", "--results graded --sheet sheet.csv --write-changes @"},
	"grades send":        {"--results @ --yes"},
	"grades verify":      {"--results @ --sheet sheet.csv"},
	"gen":                {"--vary --cases cases --seed 1 -o @"},
	"handout":            {"-o @"},
	"starter":            {"c -o @"},
	"export student":     {"--config settings --language c @", "--config settings --language c --update @"},
	"export gradescope":  {"--config settings @", "--config settings --update @"},
	"export github":      {"--config settings @", "--config settings --update @"},
	"export classroom50": {"--config settings @", "--config settings --update @"},
	"export site":        {"@"},
	"export tests":       {"--cases cases @"},
}

var commandsThatOnlyPrint = []string{
	"explain", "mistakes", "grades", "export", "cases", "cases matrix", "expect", "doctor", "completion", "man", "version",
}

const oneStatus = "LAG_MAX 1000\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"

// usersFiles is the work that no command may change.
var usersFiles = map[string]string{
	"class/ada/leader.sh":     "#!/bin/sh\necho t=0 LEO=0 HW=0 ISR=1,2 WRITES=OK\n",
	"settings":                "strict: false\nsuites: {cases: cases}\n",
	"cases/one":               oneStatus,
	"sheet.csv":               "Student,ID,SIS User ID,SIS Login ID,Section,ISR (7)\nPoints Possible,,,,,100\nAda,1,s1,ada,A,\n",
	"grading.yaml":            "strict: true\n",
	"other/leader.c":          "// My leader (for the exercise isr)\n",
	"other/Main.hs":           "main = interact id\n",
	"other/leader.py.bak":     "print(1)\n",
	"other/CMakeLists.txt":    "project(leader)\n",
	"other/README.md":         "# Notes (on the exercise isr)\n",
	"other/NOTES.md":          "leader.py (Python, exercise isr, 6 cases)\nI do not understand this line.\n",
	"other/marks.csv":         "Name,Kafka (exercise 3)\nAda,90\n",
	"other/trace.txt":         "\ufeff# My trace\r\n" + oneStatus,
	"other/1.in":              oneStatus,
	"other/1.out":             "t=0 LEO=0 HW=0 ISR=1,2 WRITES=OK\n",
	"other/results.csv":       "my,results\n",
	"download.zip":            "PK\x05\x06" + strings.Repeat("\x00", 18),
	"course/index.html":       "<p>My course</p>\n",
	"pages/students/ada.html": "<p>Ada</p>\n",
}

func TestSampledNoCommandLosesAUsersFile(t *testing.T) {
	t.Parallel()
	targets := []string{
		"class/ada/leader.sh", "cases/../settings", "soft-link", "hard-link", "linked-folder/one", "sheet.csv", "grading.yaml",
		"other/leader.c", "other/CMakeLists.txt", "other/README.md", "other/trace.txt", "other/1.out", "download.zip",
		"other/Main.hs", "other/leader.py.bak", "course/index.html", "graded/index.html", "other", "course", "pages",
		"other/NOTES.md", "other/marks.csv",
	}
	dir := usersFolder(t)
	before := snapshot(t, dir)
	for _, name := range commandPaths("", rootcmd.New(&console.Console{}).Commands) {
		if writingArgs[name] == nil && !slices.Contains(commandsThatOnlyPrint, name) {
			t.Errorf("add %q to writingArgs or to commandsThatOnlyPrint", name)
		}
		t.Run(name, func(t *testing.T) {
			if slices.Contains([]string{"export gradescope", "export github", "export classroom50"}, name) {
				needAutograder(t)
			}
			for _, args := range writingArgs[name] {
				for _, target := range targets {
					line := name + " " + strings.ReplaceAll(args, "@", target)
					if !tier.Sample(t, line) {
						continue
					}
					status, output := runInFolder(t, dir, line)
					if status != 2 || args != "" && !strings.Contains(output, filepath.Base(target)) {
						t.Errorf("%s: status %d; want a refusal that names the path:\n%s", line, status, output)
					}
					if !maps.Equal(before, snapshot(t, dir)) {
						t.Fatalf("%s changed the folder:\n%s", line, output)
					}
				}
			}
		})
	}
}

func TestAReportReplacesWhatIsNoWork(t *testing.T) {
	t.Parallel()
	dir := usersFolder(t)
	writeFile(t, dir, "build.log", "started\n")
	writeFile(t, dir, "empty.py", "")
	must(t, os.Symlink("../../settings", filepath.Join(dir, "class/ada/results.json")))
	must(t, os.RemoveAll(filepath.Join(dir, "graded/state")))
	for _, test := range []struct{ command, target, file string }{
		{"autograde", "class/ada/results.json", ""}, {"autograde", "build.log", ""}, {"check", "build.log", ""},
		{"check", "empty.py", ""}, {"check", "report.md", ""}, {"check", "report.md", ""},
		{"check", "report.html --format html", ""}, {"check", "report.html --format html", ""},
		{"batch", "graded", "results.csv"}, {"batch", ".", "results.csv"},
	} {
		line := test.command + " " + strings.ReplaceAll(writingArgs[test.command][0], "@", test.target)
		status, output := runInFolder(t, dir, line)
		written := filepath.Join(strings.Fields(test.target)[0], test.file)
		if text := textOf(t, dir, written); status != 0 || !strings.Contains(text, "100") {
			t.Errorf("%s: status %d, and the file has %q:\n%s", line, status, text, output)
		}
	}
	for name, text := range snapshot(t, dir) {
		if want, found := usersFiles[name]; found && !strings.HasSuffix(text, want) {
			t.Errorf("%s has changed", name)
		}
	}
}

func TestAReportIsWrittenIntoAPipe(t *testing.T) {
	t.Parallel()
	dir := usersFolder(t)
	_, output := runInFolder(t, dir, "check --config settings class/ada -o /dev/fd/1")
	checkContains(t, output, "100 of 100")

	must(t, syscall.Mkfifo(filepath.Join(dir, "pipe"), 0o600))
	pipe, err := os.OpenFile(filepath.Join(dir, "pipe"), os.O_RDONLY|syscall.O_NONBLOCK, 0)
	must(t, err)
	defer pipe.Close()
	runInFolder(t, dir, "check --config settings class/ada -o pipe")
	text, err := io.ReadAll(pipe)
	must(t, err)
	checkContains(t, string(text), "100 of 100")
}

func TestAnInputInAnOutputFolderStays(t *testing.T) {
	t.Parallel()
	status, output := runInFolder(t, usersFolder(t), "batch --config= --roster graded/results.csv class -o graded")
	if status != 2 || !strings.Contains(output, "results.csv is an input") {
		t.Errorf("status %d:\n%s", status, output)
	}
}

func TestAReportDoesNotReplaceTheResultsOfAClass(t *testing.T) {
	t.Parallel()
	status, output := runInFolder(t, usersFolder(t), "check --config settings class/ada --format json -o graded/results.json")
	if status != 2 || !strings.Contains(output, "results.json is a file of an output folder") {
		t.Errorf("status %d:\n%s", status, output)
	}
}

// usersFolder returns a folder with usersFiles, links to some of them, and the output folder "graded".
func usersFolder(t *testing.T) string {
	dir := t.TempDir()
	for name, text := range usersFiles {
		must(t, os.MkdirAll(filepath.Join(dir, filepath.Dir(name)), 0o755))
		writeFile(t, dir, name, text)
	}
	must(t, os.Symlink("settings", filepath.Join(dir, "soft-link")))
	must(t, os.Symlink("cases", filepath.Join(dir, "linked-folder")))
	must(t, os.Link(filepath.Join(dir, "class/ada/leader.sh"), filepath.Join(dir, "hard-link")))
	if status, output := runInFolder(t, dir, "batch --config settings class -o graded"); status != 0 {
		t.Fatal(output)
	}
	return dir
}

func runInFolder(t *testing.T, dir, line string) (status int, output string) {
	command := exec.CommandContext(t.Context(), binary, strings.Fields(line)...)
	command.Dir = dir
	command.Env = append(os.Environ(), "PATH="+dir) // batch would ask every compiler for its version
	text, _ := command.CombinedOutput()
	return command.ProcessState.ExitCode(), string(text)
}

// snapshot returns the type and the content of everything below dir.
func snapshot(t *testing.T, dir string) map[string]string {
	found := map[string]string{}
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		text, _ := os.ReadFile(filepath.Join(dir, name)) // a folder has none
		found[name] = fmt.Sprintf("%v %s", entry.Type(), text)
		return err
	}))
	return found
}

func TestAnUpdateKeepsItsOwnSettings(t *testing.T) {
	needAutograder(t)
	t.Parallel()
	dir := usersFolder(t)
	runInFolder(t, dir, "export gradescope --config settings out")
	status, output := runInFolder(t, dir, "export gradescope --config out/grading.yaml --timeout 9s --update out")
	if status != 2 || !strings.Contains(output, "grading.yaml is an input") {
		t.Errorf("status %d:\n%s", status, output)
	}
}

package hints

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/internal/sourceline"
	"isrgrade/runner"
)

// source has the detectors that need the program's source as evidence.
type source struct{ folder string }

func (s source) rightButWrongExit(r *trial.Run) (string, bool) {
	if r.Verdict != trial.RunTimeError || r.Outcome.Ending != runner.Exited || r.First != nil || r.StartError != nil {
		return "", false
	}
	text := fmt.Sprintf("every line is right, but the program ends with exit code %d; it must end with 0", r.Outcome.ExitCode)
	if r.Hidden { // the exit code could leak the input
		text = "every line is right, but the program does not end with exit code 0"
	}
	if s.hasVoidMain() {
		text += ". With void main the exit code is arbitrary: write int main and return 0"
	}
	return text, true
}

// hasVoidMain reports whether a C source declares main as void.
func (s source) hasVoidMain() bool {
	voidMain, found := regexp.MustCompile(`(?m)^\s*void\s+main\s*\(`), false
	_ = fs.WalkDir(os.DirFS(s.folder), ".", func(name string, _ fs.DirEntry, _ error) error {
		found = found || path.Ext(name) == ".c" && voidMain.MatchString(strings.Join(sourceline.OwnLines(s.folder, name), ""))
		return nil
	})
	return found
}

var (
	// commandLine matches the ways in which languages name the command line.
	commandLine = regexp.MustCompile(`\b(?:sys\.argv|process\.argv|os\.Args|env::args|flag\.Args?)\b|\bimport\b.*\bargv\b|\bmain\s*\(\s*(?:final\s+)?String\b`)
	// missingElement matches the errors of reading an argument that was not given.
	missingElement = regexp.MustCompile(`IndexError|not enough values|out of range|out of bounds|argument must be of type|panicked at`)
	usageLine      = regexp.MustCompile(`(?i)\Ausage:`)
	identifier     = regexp.MustCompile(`[A-Za-z_]\w*`)
)

// readsArguments detects a program that prints its usage, or fails on a line that uses the command
// line. An index error alone could come from any list.
func (s source) readsArguments(r *trial.Run) (string, bool) {
	stderr := string(r.Outcome.Stderr)
	return "the program reads the arguments of its command line; " + readStandardInput,
		usageLine.MatchString(stderr) || missingElement.MatchString(stderr) && usesCommandLine(s.linesToCrash(stderr))
}

// linesToCrash returns a source file up to the line of the crash. Without the source it returns
// the line that a Python traceback quotes, if any.
func (s source) linesToCrash(stderr string) []string {
	if s.folder == "" {
		quoted := regexp.MustCompile(`(?m)^    .*\bsys\.argv\[.*`).FindString(stderr)
		return []string{quoted}
	}
	crash, _ := sourceline.FirstOwn(s.folder, sourceline.AnyStack(stderr)...)
	lines := sourceline.OwnLines(s.folder, crash.File)
	return lines[:min(len(lines), crash.Number)]
}

// usesCommandLine reports whether the last of the lines names the command line, or a variable
// whose latest declaration or assignment does.
func usesCommandLine(lines []string) bool {
	const maxNames = 20
	if len(lines) == 0 {
		return false
	}
	last := lines[len(lines)-1]
	return commandLine.MatchString(last) || slices.ContainsFunc(identifier.FindAllString(last, maxNames), func(name string) bool {
		sets := regexp.MustCompile(`\b` + name + `\s*(?:(?:,[\w\s,]+)?(?::[^=]*)?=[^=]|\[\]\s*\))|(?:\[\]|\.\.\.|\bimport)\s*` + name + `\b|\b(?:def|func|fn|function|for)\b.*\b` + name + `\b`)
		for _, line := range slices.Backward(lines[:len(lines)-1]) {
			if sets.MatchString(line) {
				return commandLine.MatchString(line)
			}
		}
		return false
	})
}

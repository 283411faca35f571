// Package program interprets the program named on the command line of "isrgrade check", and explains what
// to do when it cannot be run. For repeated checks of one program, it reports what changed since the last
// check, and watches the program's files for --watch.
package program

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/runner/toolchain"
)

// Name returns what reports call the submission.
func Name(submission toolchain.Submission) string {
	if submission.Command != nil {
		return strings.Join(submission.Command, " ")
	}
	if course, found, err := toolchain.ReadCourse(submission.Path); found && err == nil {
		return filepath.Join(submission.Path, course.Entrypoint)
	}
	return submission.Path
}

// NothingToRun returns err if it means that the submission exists but contains nothing to run. Otherwise
// it returns nil.
func NothingToRun(submission toolchain.Submission, err error) *toolchain.UsageError {
	problem, ok := errors.AsType[*toolchain.UsageError](err)
	if !ok || problem.Machine || submission.Command != nil { // Machine is set if this machine is at fault
		return nil
	}
	if _, err := os.Stat(submission.Path); err != nil {
		return nil
	}
	return problem
}

// CheckArgs checks the words that followed the program on the command line without a "--" before them. It
// returns an error if these words suggest a mistyped command line: a second file, or an interpreter in the
// place of the program, as in "isrgrade check python3 leader.py".
func CheckArgs(program string, args []string) error {
	if _, err := os.Stat(program); err != nil && len(args) > 0 {
		if _, err := exec.LookPath(program); err == nil {
			return usage.Errorf("there is no file %s here; to run it as a command, put -- before it: isrgrade check -- %s", program, strings.Join(ShellWords(append([]string{program}, args...)), " "))
		}
	}
	for _, word := range args {
		if _, err := os.Stat(word); err == nil || filepath.Ext(word) == filepath.Ext(program) && filepath.Ext(word) != "" {
			return usage.Errorf("unexpected %s after the program %s; check takes one program, and its arguments go after --, as in: isrgrade check %s -- %s",
				word, program, report.ShellWord(program), report.ShellWord(word))
		}
	}
	return nil
}

// ShellWords quotes each word for a shell.
func ShellWords(words []string) []string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = report.ShellWord(word)
	}
	return quoted
}

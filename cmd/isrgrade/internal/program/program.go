// Package program interprets the program named on the command line of "isrgrade check", and explains what
// to do when it cannot be run.
package program

import (
	"cmp"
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

// Missing returns err if it means that the submission exists but contains nothing to run. Otherwise
// it returns nil.
func Missing(submission toolchain.Submission, err error) *toolchain.UsageError {
	var problem *toolchain.UsageError
	if !errors.As(err, &problem) || problem.Machine || submission.Command != nil {
		return nil
	}
	if _, missing := os.Stat(submission.Path); missing != nil {
		return nil
	}
	return problem
}

// CheckArgs checks the words that followed the program on the command line without a "--" before them. It
// returns an error if these words suggest a mistyped command line: a second file, or an interpreter in the
// place of the program, as in "isrgrade check python3 leader.py".
func CheckArgs(program string, own []string) error {
	if _, err := os.Stat(program); err != nil && len(own) > 0 {
		if _, err := exec.LookPath(program); err == nil {
			return usage.Errorf("there is no file %s here; to run it as a command, put -- before it: isrgrade check -- %s", program, strings.Join(ShellWords(append([]string{program}, own...)), " "))
		}
	}
	for _, word := range own {
		if _, err := os.Stat(word); err == nil || filepath.Ext(word) == filepath.Ext(program) && filepath.Ext(word) != "" {
			return usage.Errorf("unexpected %s after the program %s; check takes one program, and its arguments go after --, as in: isrgrade check %s -- %s",
				word, program, report.ShellWord(program), report.ShellWord(word))
		}
	}
	return nil
}

// ShellWords quotes each word for a shell.
func ShellWords(words []string) []string {
	written := make([]string, len(words))
	for i, word := range words {
		written[i] = report.ShellWord(word)
	}
	return written
}

// CourseFolder returns the course folder (the folder that a student gets from an online course) that
// contains the submission or is the submission. For a submission that is a command, it starts from the
// current directory. It returns "" if there is no such folder. The folder of a course other than "Build
// Kafka" counts only if the submission is that folder or its entry point.
func CourseFolder(submitted toolchain.Submission) string {
	if folder, found := toolchain.CourseFolder(submitted.Path); found && submitted.Path != "" {
		return folder
	}
	folder := toolchain.CourseAround(cmp.Or(submitted.Path, "."))
	if course, _, _ := toolchain.ReadCourse(folder); course.IsOther() && !IsEntry(submitted, folder) {
		return ""
	}
	return folder
}

// IsEntry reports whether a submission is a course folder or the folder's entry point, which is the main
// file that the course's manifest names.
func IsEntry(submitted toolchain.Submission, folder string) bool {
	course, _, _ := toolchain.ReadCourse(folder)
	_, whole := toolchain.CourseFolder(submitted.Path)
	return folder != "" && submitted.Path != "" && (whole || filepath.Clean(submitted.Path) == filepath.Join(folder, course.Entrypoint))
}

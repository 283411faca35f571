// Package program interprets the program named on the command line of "isrgrade check", and explains what
// to do when it cannot be run. For repeated checks of one program, it reports what changed since the last
// check, and watches the program's files for --watch.
package program

import (
	"errors"
	"path/filepath"
	"strings"

	"isrgrade/internal/osfile"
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
	if !osfile.Exists(submission.Path) {
		return nil
	}
	return problem
}

package toolchain

import (
	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/failure"
)

// UsageError reports that a submission cannot be turned into a program on this machine: a file is
// missing, a folder has nothing to run, or a tool is not installed. The submission is then not graded,
// and isrgrade exits with status 2.
type UsageError struct {
	Subject string // the path or command that the error is about
	Inside  string // Subject relative to the submission, for reports that hide local paths; may be ""
	What    string // what is wrong with it
	Remedy  string // what to do about it
	// Machine is set if the cause is this machine and not the submission, such as a missing tool
	// or an unreadable file.
	Machine bool
	// NoProgram is set if Subject is a folder that holds no program.
	NoProgram bool
}

func (e *UsageError) Error() string { return (*failure.UsageError)(e).Error() }

// publicError converts a *failure.UsageError from the internal packages to this package's *UsageError,
// and returns other errors unchanged. An alias would be simpler, but apidiff reports a type that moves
// to another package as incompatible.
func publicError(err error) error {
	if usage, ok := err.(*failure.UsageError); ok {
		return (*UsageError)(usage)
	}
	return err
}

// MachineError reports that this machine cannot build or run any program of some kind. The submission
// then gets the verdict judge_error, which means that it could not be graded.
type MachineError = failure.MachineError

// CompileError reports that the compiler, or an interpreter's syntax check, rejected the program or reached a limit. It
// has the Command that failed and its Output, which is untrusted. Its method Reason says how the command ended.
type CompileError = build.CompileError

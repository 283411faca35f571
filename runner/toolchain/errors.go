package toolchain

import (
	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/failure"
)

// UsageError reports that a submission cannot be turned into a program on this machine: a file is
// missing, a folder has nothing to run, or a tool is not installed. The submission is then not graded,
// and isrgrade exits with status 2. The error has the Subject that it is about, What is wrong, and a Remedy.
type UsageError = failure.UsageError

// MachineError reports that this machine cannot build or run any program of some kind. The submission
// then gets the verdict judge_error, which means that it could not be graded.
type MachineError = failure.MachineError

// CompileError reports that the compiler, or an interpreter's syntax check, rejected the program or reached a limit. It
// has the Command that failed and its Output, which is untrusted. Its method Reason says how the command ended.
type CompileError = build.CompileError

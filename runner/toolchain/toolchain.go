// Package toolchain turns what a student hands in (an executable, a source
// file, a folder or an explicit command) into a runner.Spec: it finds the
// language, copies the sources, and compiles them once.
//
// It is not a runner: students' code and compilers are only ever started
// through a runner.Runner, so they are confined. The machine's own tools are
// asked directly where they live (see Tools), and only the user's own folder
// may choose among their versions.
//
// Laws:
//   - Nothing is ever written to the student's folder.
//   - No link out of a submission is followed, and nothing that is not a file,
//     a folder or a link is read.
//   - Kinds of failure stay apart: a *CompileError is the program's, a
//     *UsageError is the caller's (or the machine lacks a tool), a *MachineError
//     means that a tool is broken, and every other error is our own.
//   - No decision rests on the text of an error message.
package toolchain

import (
	"context"
	"time"

	"isrgrade/internal/driver"
	"isrgrade/runner"
	"isrgrade/runner/internal/tempfolder"
)

// Submission is what is to be checked: a path or a command, never both.
type Submission struct {
	// Path names an executable, a source file or a folder; a relative path
	// starts at the current directory.
	Path string
	// Program, if not nil, is one of Programs(Path), and the one to prepare.
	Program *Program
	// Args are given to the program of Path.
	Args []string
	// Command is an explicit command line. Nothing is compiled or copied.
	Command []string
}

// Options tune Prepare; the zero value is right for one submission.
type Options struct {
	// Tools finds compilers and interpreters, each one once. Nil means the
	// ones on PATH, or ToolsFor if Local; whoever prepares many submissions shares one.
	Tools *Tools
	// AllowRead lists further files and folders that the program may read.
	AllowRead []string
	// BuildRoot is where build folders are made; empty means the system's
	// folder for temporary files.
	BuildRoot string
	// CacheRoot keeps compiled standard libraries between submissions; empty
	// means the user's cache folder. A submission can only read from it.
	CacheRoot string
	// Limits bound each step of a build; zero fields mean BuildLimits.
	Limits runner.Limits
	// Local says that the submission is the user's own. A file then brings along the
	// files that it needs, and the user's downloaded packages can be read.
	Local bool
	// Rate tries a program, if a build makes several or Submission.Program leaves the choice open. Nil means that their names decide.
	Rate func(context.Context, runner.Spec) (Rating, error)
	// Progress, if not nil, is told when a slow one-time step begins. Calls that
	// share Tools do not overlap.
	Progress func(doing string)
}

// Prepared is a program that is ready to run, as often as wanted, until Close.
type Prepared struct {
	Spec runner.Spec
	// Launch holds the parts of Spec.Argv, for callers that start the program in another way.
	Launch   driver.Launch
	Language string // "Python", "Go", ...; "command" for an explicit command
	// SHA256 is the hex digest of what was handed in: of a file's bytes; of the
	// relative paths and contents of a folder's files, or of a file and those that
	// it needs; or of a command's words
	// and the contents of the files that they name.
	SHA256 string
	// Folder is where the copy of the sources stands, and so a prefix of the
	// paths in tracebacks; empty for a command.
	Folder string
	// Root is the copy of all that was handed in: Folder, or a folder above it.
	Root string
	// Main is the file that was taken, and Unused the sources beside it that it does
	// without, such as other versions; both are empty unless there are any.
	Main   string
	Unused []string
	// Notes say how the build differs from the one that the submission asks for.
	Notes []string
	Build Build
	// ByHand says how the user can build and run the program without us.
	ByHand ShellCommands

	uses    []string           // the languages whose tools build and run it
	temp    *tempfolder.Folder // nil for a command
	rebuild *rebuild           // nil for a command
}

// Build sums up the steps of a build that succeeded. Steps is 0 when there was
// nothing to compile or check.
type Build struct {
	Steps   int
	Wall    time.Duration
	CPU     time.Duration
	PeakRSS int64  // bytes, of the largest step
	Output  []byte // warnings, as the compiler wrote them
}

// Close removes the build folder; the Spec cannot be run afterwards.
func (p Prepared) Close() error {
	if p.temp == nil {
		return nil
	}
	return p.temp.Remove()
}

// NewTempFolder makes a folder for temporary files in parent ("" means the
// system's), which Remove removes. One that a killed grader left is removed before
// the next grader builds something there. If the system's folder cannot execute programs,
// the user's cache folder is used instead.
func NewTempFolder(parent, kind string) (*tempfolder.Folder, error) {
	return executableTempFolder(parent, kind, "")
}

// BuildLimits bound one step of a build. They are wider than a program's.
func BuildLimits() runner.Limits {
	return runner.Limits{
		Wall:      60 * time.Second,
		CPU:       60 * time.Second,
		Memory:    2 << 30,
		Stdout:    16 << 20,
		Stderr:    1 << 20,
		Scratch:   1 << 30,
		Processes: 256,
	}
}

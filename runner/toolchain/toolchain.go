// Package toolchain turns a submission (an executable, a source file, a folder or an explicit
// command) into a runner.Spec. It detects the language, copies the sources and compiles them once.
//
// A caller takes three steps. [Programs] finds the programs in a folder, [Program.Compare] orders them for the caller's
// choice, and [Prepare] builds the chosen one. The work is done by these internal packages, none of which imports one
// that is listed above it:
//
//	programs   finds and ranks the programs of a folder
//	course     has the rules and risks of a folder of the course "Build Kafka"
//	build      runs a compiler in the sandbox, and caches Go's compiled library
//	recipe     recognizes a program, and prepares its copy
//	lang       has the table of languages
//
// Students' code and compilers always run confined, through a runner.Runner. The machine's own tools are also run outside
// the sandbox, but only to ask about the tool itself, such as its location and version (see [Tools]). A file such as
// .python-version may select a tool's version only if the submission is the user's own.
//
// The package guarantees that:
//   - nothing is written to the student's folder;
//   - no link out of a submission is followed, and only files, folders and links are read;
//   - a *CompileError is the program's fault, a *UsageError is the caller's (or a tool is missing),
//     a *MachineError means that a tool is broken, and any other error is internal;
//   - a caller can tell these errors apart by their type, without reading their text.
package toolchain

import (
	"time"

	"isrgrade/runner"
	"isrgrade/runner/driver"
	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/source/portability"
	"isrgrade/runner/toolchain/internal/workspace"
)

// Submission is what is to be checked: either a path or a command.
type Submission struct {
	// Path names an executable, a source file or a folder.
	Path string
	// Program, if not nil, selects which program in the folder to prepare. It must be one of those
	// that Programs(Path) returns.
	Program *Program
	// Variant selects how the program is built. It is the zero value, or comes from [Prepared.Variants] or
	// [Prepared.WithMoreSources].
	Variant Variant
	// Args are passed to the program at Path.
	Args []string
	// Command is an explicit command line. Nothing is compiled or copied.
	Command []string
}

// Options configure Prepare. The zero value suits a single submission.
type Options struct {
	// Tools finds compilers and interpreters. If it is nil, Prepare calls [Options.WithTools]. Share one value among
	// many submissions, since it caches what it finds.
	Tools *Tools
	// AllowRead lists further files and folders that the program may read.
	AllowRead []string
	// BuildRoot is where build folders are made; empty means the system's
	// folder for temporary files.
	BuildRoot string
	// CacheRoot is the folder that keeps compiled standard libraries between submissions; empty means
	// the user's cache folder. A submission can only read from it.
	CacheRoot string
	// ManualOutput is an existing folder, into which the commands of [Prepared.ByHand] build, so that they leave
	// nothing among the sources. If it is empty, they build beside the sources.
	ManualOutput string
	// WallLimit bounds the time of each step of a build; zero means a minute.
	WallLimit time.Duration
	// Local marks the submission as the user's own, rather than a student's that is being graded. A
	// single source file is then copied together with the files that it needs, and the build may read
	// the packages that the user has downloaded.
	Local bool
	// Progress, if not nil, is called with a message for the user when a slow one-time step begins, such as compiling Go's
	// standard library. Builds that share the same Tools never call it concurrently.
	Progress func(doing string)
}

// sourceAccess holds the part of a [Variant] that [Prepared.WithMoreSources] sets.
type sourceAccess struct {
	extraSources []string // files to copy with a single source file, although it is not seen to need them
	linkSources  bool     // the working directory gets links to all sources
	startLevel   int      // see [recipe.Recipe.StartLevel]
}

// Prepared is a program that can be run any number of times until Close.
type Prepared struct {
	Spec runner.Spec
	// Launch is Spec.Argv split into the interpreter, its flags, the main file and the arguments, for callers that start the
	// program in another way. It lacks the flags of [driver.WithProgramArchive], and is zero for an executable.
	Launch   driver.Launch
	Language string // "Python", "Go", ...; "command" for an explicit command
	// SHA256 is the submission's digest in hex. For a single file, it covers the file's bytes. For a
	// folder, or a file that was copied with others, it covers the relative paths and contents of all
	// files. For a command, it covers the arguments and the files that they name.
	SHA256 string
	// Folder holds the copied sources, and so is a prefix of the paths in stack traces. It is
	// empty for a command.
	Folder string
	// Root is the copy of the whole submission: Folder, or a folder above it.
	Root string
	// Main is the file that was chosen as the program. Unused lists the sources beside it that are not
	// part of the program, such as other versions. Both are empty if there are no unused sources.
	Main   string
	Unused []string
	// Source is the source file that declares the main class, relative to Root. It is empty unless the program is started
	// by the name of a class, as in Java.
	Source string
	// Duplicates holds warnings that the score may be that of the wrong program. It has a sentence for each file that was
	// used although another file could take its place, if nothing in the submission says which of the two is meant. It
	// also has a sentence if CMakeLists.txt could not be applied. Notes repeats each sentence with advice.
	Duplicates []string
	// Notes explain how the build differs from the one that the submission asks for.
	Notes []string
	// InCourse reports that the program is in a folder of the course "Build Kafka". Risks then lists the reasons why the
	// course may reject the program. Both fields are set even if Prepare returns a *CompileError.
	InCourse bool
	Risks    []portability.Risk
	// BuildOutput has the warnings of a successful build, as the compiler wrote them.
	BuildOutput []byte
	// ByHand holds the commands that build and run the program without isrgrade.
	ByHand ShellCommands

	// hasAlternatives is set if a C or C++ file that the build left out, even a backup, could replace a file that it used.
	hasAlternatives bool
	languages       []string    // the languages whose tools build and run the program; CheckMachine tests each
	build           *buildState // nil for a command
}

// Close removes the build folder; the Spec cannot be run afterwards.
func (p Prepared) Close() error {
	return Compiled{build: p.build}.Close()
}

// NewTempFolder creates a temporary folder in parent. If parent is "", it uses the system's temporary
// folder or, if programs cannot be executed there, the user's cache folder. A folder left by a killed
// process is removed before the next build in the same parent.
func NewTempFolder(parent, kind string) (*tempfolder.Folder, error) {
	return workspace.ExecutableTempFolder(parent, kind, "")
}

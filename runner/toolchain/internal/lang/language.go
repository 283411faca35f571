// Package lang is the table of languages. Everything that varies by language is a field of
// Language; the rows are in table.go and table_secondary.go.
package lang

import (
	"regexp"

	"isrgrade/runner/driver"
	"isrgrade/runner/source/scan"
	"isrgrade/runner/source/sourceedit"
	"isrgrade/runner/source/sourceline"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/workspace"
)

// Language is one row of the table of languages. The first group of fields is required, and
// all others are optional.
//
// Commands are split at spaces. In them and in the environment, these placeholders are replaced:
//
//	{ROLE}     the path of the tool with that role, such as {python}
//	{main}     the main file
//	{sources}  all source files, one argument each
//	{folder}   the folder of the sources
//	{out}      the folder for the build's output
//	{program}  the path that the build must give its executable, in {out}
//	{product}  the executable or class to run, as returned by FindProducts
//	{cache}    a cache folder that is private to the build
//	{standard} the compiler flags that select a version of the language; see Standards
type Language struct {
	Name       string
	Extensions []string         // lower case, with the dot
	Needs      []installed.Need // the tools, the interpreter first
	// Run is the command that runs the program. If it starts an interpreter, its last word must be the
	// main file or class.
	Run string
	// Sample is a program that copies one line from its input to its output. It is built and run to
	// check that the language's tools work.
	Sample string

	// Reading the sources.

	// Comments is the comment syntax. Without it, programs that differ only in their comments are not
	// recognized as copies.
	Comments Comments
	// Literals is set if the language has other strings than those in quotes on one line.
	Literals scan.Literals
	Headers  []string // extensions of header files, which count as source code but cannot be a program

	// Building and running.

	Build            string   // the command that compiles the program or checks its syntax
	BuildEnv, RunEnv []string // environment variables for Build and Run, as NAME=value
	// Precheck is a faster check of the syntax. Build then runs only if it fails, for the sake of its messages.
	Precheck string
	// UsesClassArchive is set if Run may start faster by [driver.WithProgramArchive].
	UsesClassArchive bool
	// ManualBuild and ManualRun are the commands that a user would type to build and run the program
	// without isrgrade. Their placeholders refer to the original files, not the copies. They may use
	// two more placeholders: {stem} is the path of the output without an extension, and {./main} is the
	// main file written as a command. Here, {folder} is where classes go.
	ManualBuild, ManualRun string
	// ScriptFunction is the function of the main file that the project names as its script, or "". Adapt sets it.
	ScriptFunction string
	// CallsScript is set if Adapt adds a call of ScriptFunction, without which the main file does nothing.
	CallsScript       bool
	Standards         Standards // the versions of the language to try
	FailsIfRestricted bool      // set if the runtime cannot run at runner.LevelRestricted
	VendoringAdvice   string    // advice on including libraries, shown if a build needs the network
	BuildLoadsModules bool      // set if the syntax check fails without the modules of the program
	// KeepsByteOrderMark is set if the interpreter takes a byte order mark for part of the program.
	KeepsByteOrderMark bool
	// ConvertEncoding converts a source to the encoding that the compiler expects.
	ConvertEncoding func(source []byte) []byte
	// RequiredFileName returns the name that a source must have to compile. It applies to a single file
	// and, if RenameAll is set, to every source of a folder.
	RequiredFileName func(name string, source []byte) string
	RenameAll        bool
	// Adapt is called before the build. It may change the copied sources in w, and returns the
	// Language to use. The argument main is the main file, relative to w.ProgramDir, and origin is the
	// folder that was copied.
	Adapt func(l Language, w *workspace.Dir, main, origin string) (Language, error)
	// Configure is called before the build, once the tools are found. It may write to w.Out, and add to tools.
	Configure func(w workspace.Dir, sources []string, tools map[string]installed.Tool) error
	// LenientForm returns the Language to try if the same tools reject the program.
	LenientForm func(l Language) Language
	// Variants lists the other builds of the language, in the order in which they are tried.
	Variants []Variant
	// FindProducts is called after the build, and returns the executables or classes that could be run as
	// {product}. A candidate with a usual name, such as main, comes first. If there are several and
	// none has such a name, it returns them all together with an error.
	FindProducts func(w workspace.Dir) ([]string, error)

	// Finding the program in a folder.

	CompileTogether     bool     // all sources are passed to the build, not only the main file
	SourcesInSubfolders bool     // sources may be in subfolders
	MainStems           []string // usual names of a main file, without extension, in addition to CommonMainStems
	UniqueMainPattern   string   // a regular expression for the main function, if only one file may have one
	// HasTopLevelCode reports whether a source has statements that take the place of a main function.
	HasTopLevelCode func(code string) bool
	// RepeatableMainPattern takes the place of UniqueMainPattern in a language, such as Java, in which several files of
	// one program may have a main function.
	RepeatableMainPattern string
	// Secondary is set if the language's files, such as shell scripts, often only accompany a program in
	// another language. The function [Secondary] lists these languages.
	Secondary        bool
	InterpreterNames []string   // the names by which a shell script starts the interpreter
	References       References // how a source refers to other files
	Module           Module     // how a file such as go.mod changes the build

	// Support for the folders of the course "Build Kafka".

	CourseID    string // the language's name in the course's manifest
	CourseBuild string // replaces Build in a course folder
	// HostedVersion is the version of the language in the course's hosted grader, such as "3.14". It is "" if it is
	// not known, or if Standards covers the difference.
	HostedVersion string
	// CourseProblems is called after the build. It returns the reasons why the course's own test script
	// would reject the program. The argument original is the path of the student's main file.
	CourseProblems func(w workspace.Dir, original string) []string

	// Grading.

	// WarmStart, if not nil, starts a server that runs a program many times in one process of its runtime, which saves the
	// runtime's start-up time.
	WarmStart driver.WarmStart
	// WarmNote, if not nil, returns a note for the user if the given version of the runtime cannot use WarmStart.
	WarmNote func(version string) string
	// Diagnostics holds the techniques for finding the line at which a program is wrong.
	Diagnostics Diagnostics
}

// Standards describes the versions of a language, such as C++17 and C++20. Defaults, ScriptFlags and
// HostedFlags hold compiler flags that replace the placeholder {standard}.
type Standards struct {
	// Defaults lists the standards to try, in order, for a program that is not in a course folder.
	Defaults []string
	// Stated is the standard that the program's project names, or "". It is tried before Defaults.
	Stated string
	// Backport is a flag that gives a program in an older standard the meaning that it has in a newer one. Every build
	// gets it if the compiler knows it, which saves a second build in that standard.
	Backport string
	// Features lists the parts of the language that need flags of their own.
	Features []Feature
	// Lenient lists the flags to try if all others fail. They accept what an older or a newer compiler accepts by default,
	// so that the points do not depend on the compiler's version.
	Lenient []string
	// Newest is the last of Defaults, if the flags in Lenient do not cover it. NewestLenient then does.
	Newest, NewestLenient string
	// Strict lists the flags to try last. With them, the system's headers declare fewer names that are not standard, so
	// a program may use those for its own.
	Strict []string
	// ScriptFlags selects the standard that run_tests.sh, the local test script of the course "Build Kafka", uses.
	// ScriptNote is shown to the student if the program builds only with another standard.
	ScriptFlags, ScriptNote string
	// HostedFlags lists the standards for a program in a course folder that does not build with ScriptFlags.
	// The first one that the compiler supports is used.
	HostedFlags []string
	// HostedStandardName is the display name of HostedFlags[0], if the course's online grader is known to use
	// that standard.
	HostedStandardName string
	// CompatWarnings holds flags that make a build with ScriptFlags warn about code that a newer
	// standard rejects.
	CompatWarnings string
	// NewKeywords is a regular expression for names that a newer standard reserves. Sources are searched
	// for them because not every compiler warns about them.
	NewKeywords string
	// CheckOnlyFlag is the flag that makes the compiler check a program without generating code.
	CheckOnlyFlag string
	// StandardProbeArgs holds arguments that test whether the compiler supports a standard: given the standard's
	// flags and then these arguments, the compiler succeeds only if it does.
	StandardProbeArgs string
}

// A Feature is a part of a language that the compiler accepts only on request, such as a preview feature of Java.
type Feature struct {
	// Symptom matches the compiler's output for a program that uses the feature without its flags.
	Symptom *regexp.Regexp
	// Flags returns the values of {standard} to try, in order, after the given standard has shown the symptom.
	Flags func(standard string, tools map[string]installed.Tool) []string
	// Adapt, if not nil, changes the language's row after a successful build.
	Adapt func(l Language) Language
	// FirstBuildFlag is the one of the flags, if any, that later builds of the same copy can do without.
	FirstBuildFlag string
	// IsStated is set if the program's project turns the feature on.
	IsStated bool
}

// Diagnostics describes the optional techniques that a language offers for finding the line at which a
// program is wrong. Its commands use the placeholders of [Language]. They run in the sandbox, with an
// empty folder as {out}.
type Diagnostics struct {
	// ParseStack reads the runtime's stack traces. If it is nil, every known format is tried.
	ParseStack sourceline.StackFormat
	// FindLoop finds the source line of an endless loop in a program of this language. It may be nil.
	FindLoop sourceline.LoopFinder
	// EditsInInterpreter enables the search for a small edit that fixes the program, run inside the
	// interpreter. Only Python has it.
	EditsInInterpreter bool
	// EditSyntax enables the search for a small edit that fixes the program, done by matching patterns in the source text
	// and rebuilding. QuickBuildReplacements makes those rebuilds faster. It holds pairs of a substring of Language.Build
	// and its replacement, as for strings.NewReplacer.
	EditSyntax             *sourceedit.Syntax
	QuickBuildReplacements []string
	// QuickBuildEnv is added to Language.BuildEnv in those rebuilds.
	QuickBuildEnv []string
	// DebugBuild lists the commands that compile {program} with line tables and link in
	// {out}/support.c, a file that holds the C code in [sourceline.NativeSupport].
	DebugBuild []string
	// CheckedBuild compiles a {program} that stops with a stack trace at an error that the
	// usual build ignores. CheckedErrorPattern is a regular expression for that error's message.
	CheckedBuild, CheckedErrorPattern string
	// WarningBuild is the command that prints the compiler's warnings. The Warnings field selects those that
	// suggest a fault.
	WarningBuild string
	Warnings     sourceline.Warnings
}

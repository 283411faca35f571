// Package lang is the table of languages. Everything that varies by language is a field of
// Language; the rows are in table.go and table_secondary.go.
package lang

import (
	"isrgrade/internal/driver"
	"isrgrade/internal/sourceline"
	"isrgrade/runner/toolchain/internal/machine"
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
//	{product}  what the Product function found
//	{cache}    a cache folder that is private to the build
//	{standard} the flags of one of the Standards
type Language struct {
	Name       string
	Extensions []string       // lower case, with the dot
	Needs      []machine.Need // the tools, the interpreter first
	// Run is the command that runs the program. With an interpreter, it ends with the main file
	// or class.
	Run string
	// Sample is a program that copies one line from its input to its output. It shows whether the
	// tools work.
	Sample string

	// Building and running.

	Build            string   // the command that compiles the program or checks its syntax
	BuildEnv, RunEnv []string // NAME=value
	// HandBuild and HandRun are the commands that a user would type. Their placeholders refer to
	// the original files, and there are two more: {stem}, the main file without its extension,
	// and {./main}, the main file as a command.
	HandBuild, HandRun string
	Standards          Standards // the versions of the language to try
	NotRestricted      bool      // the runtime aborts at runner.LevelRestricted
	Vendoring          string    // tells the user how to include libraries, after a build that needed the network
	// Readable converts a source to the encoding that the compiler expects.
	Readable func(source []byte) []byte
	// FileName returns the name that a source must have to compile. It applies to a single file
	// and, if RenameAll is set, to every source of a folder.
	FileName  func(name string, source []byte) string
	RenameAll bool
	// Adapt changes the copy or the row before the build. main is relative to w.Folder, and origin is
	// the folder that was copied.
	Adapt func(l Language, w *workspace.Dir, main, origin string) (Language, error)
	// Product returns, after the build, the candidates for {product}. One with a usual main name
	// comes first; if several have none, it returns them with an error.
	Product func(w workspace.Dir) ([]string, error)

	// Finding the program in a folder.

	Together   bool       // all sources are passed to the build, not only the main file
	Deep       bool       // sources may be in subfolders
	MainStems  []string   // names of a main file without extension, besides CommonMainStems
	Entry      string     // a regular expression for the line that starts a program, if only one file may have it
	Main       string     // the same, if several files may have it
	Secondary  bool       // set for the rows of Secondary
	Commands   []string   // the names by which a shell script starts the interpreter
	References References // how a source refers to other files
	Module     Module     // how a manifest changes the build

	// The course "Build Kafka".

	Slug        string // the language's name in the course's manifest
	CourseBuild string // replaces Build in a course folder
	// CourseNotes returns, after the build, why the course's script would reject the entry point
	// at the path original.
	CourseNotes func(w workspace.Dir, original string) []string

	// Grading.

	Warm        driver.WarmStart // runs a program many times in one process of its runtime
	Diagnostics Diagnostics      // find the line at which a program is wrong
}

// Standards describes the versions of a language. Unless noted, a string is a value of {standard}.
type Standards struct {
	// Usual are tried in order outside a course folder.
	Usual []string
	// Script is what the course's run_tests.sh uses, and ScriptNote is shown if that fails.
	Script, ScriptNote string
	// Newer are tried in a course folder if Script fails; the first that the compiler supports is used.
	Newer []string
	// Hosted names the standard of the course's hosted grader, if it is known to be Newer[0].
	Hosted string
	// Warnings make a build with Script warn of code that a newer standard rejects.
	Warnings string
	// NewWords is a regular expression for names that a newer standard reserves, because not
	// every compiler warns of them.
	NewWords string
	// CheckOnly makes the compiler generate no code; it is also a quick way to try a flag.
	CheckOnly string
	// Accepts are the arguments, after a standard, that succeed if the compiler has it.
	Accepts string
}

// Diagnostics are a language's optional ways to find the line at which a program is wrong. Commands
// use the placeholders of Language, and run confined with an empty {out}.
type Diagnostics struct {
	// Stack reads the runtime's stack traces. If it is nil, every known format is tried.
	Stack sourceline.StackFormat
	// Loop finds an endless loop.
	Loop sourceline.LoopFinder
	// EditSearch enables the search for a fix by small edits, which only Python has.
	EditSearch bool
	// DebugBuild are the commands that compile {program} with line tables and link in
	// {out}/support.c, which is sourceline.NativeSupport.
	DebugBuild []string
	// CheckedBuild compiles a {program} that stops with a stack trace at an error that the
	// usual build ignores. CheckedError is a regular expression for that error's message.
	CheckedBuild, CheckedError string
	// Warn is the command that prints warnings, and Warnings picks those that suggest a fault.
	Warn     string
	Warnings sourceline.Warnings
}

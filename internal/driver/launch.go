// Package driver describes how a program is launched. It also holds the drivers: small programs that
// isrgrade runs around a submission, either to locate a fault or to keep the submission warm. Keeping
// it warm means reusing one interpreter or JVM for many runs.
package driver

import "slices"

// Launch is the command that runs an interpreted program, split into its parts. A native executable, or
// a command that the user gave explicitly, has the zero Launch.
type Launch struct {
	Wrapper     []string // a command that prepares the working directory, then runs the interpreter; usually nil
	Interpreter string
	Flags       []string // the interpreter's flags
	Main        string   // the main file, module or class
	Args        []string // the program's arguments
	// Warm starts a server that reuses one runtime for many runs. It is nil if the language has no such
	// server.
	Warm WarmStart
	// IsGrade makes the server refuse a program that may depend on what the runtime draws at its start.
	IsGrade bool
}

// Argv returns the whole command. It inserts the extra interpreter flags after l.Flags.
func (l Launch) Argv(extra ...string) []string {
	return slices.Concat(l.Wrapper, []string{l.Interpreter}, l.Flags, extra, []string{l.Main}, l.Args)
}

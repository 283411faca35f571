// Package driver describes how a program is launched, and holds the programs that isrgrade runs
// around a submission to keep it warm or to locate a fault.
package driver

import "slices"

// Launch is the command that runs a program, split into its parts. It is the zero value for an
// executable and for an explicit command.
type Launch struct {
	Wrapper     []string // a command that prepares the working directory and starts the rest; usually nil
	Interpreter string
	Flags       []string // of the interpreter
	Main        string   // the main file, module or class
	Args        []string // of the program
	// Warm is the language's warm start, or nil if it has none.
	Warm WarmStart
}

// Argv returns the whole command, with extra flags for the interpreter after its own.
func (l Launch) Argv(extra ...string) []string {
	return slices.Concat(l.Wrapper, []string{l.Interpreter}, l.Flags, extra, []string{l.Main}, l.Args)
}

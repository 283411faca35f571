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
	// Warm prepares a server for warm runs: a long-lived interpreter or JVM that runs the program on many inputs. It is
	// nil if the language has no such server.
	Warm WarmStart
	// IsGrade is set if the result will be stored or handed out as a grade. The server for warm runs then refuses a
	// program whose output may depend on a random choice that the runtime makes once at startup, such as the iteration
	// order of Java's Set.of. All runs in one server would share that choice, unlike runs in fresh processes.
	IsGrade bool
}

// Argv returns the whole command. It inserts the extra interpreter flags after l.Flags.
func (l Launch) Argv(extra ...string) []string {
	return slices.Concat(l.Wrapper, []string{l.Interpreter}, l.Flags, extra, []string{l.Main}, l.Args)
}

//go:build unix

package toolchain

import "isrgrade/runner"

// commandInFolder returns a command that runs in folder. On Unix, all its output goes to standard error.
func commandInFolder(folder string, words []string) runner.Spec {
	const script = `cd "$1" && shift && exec "$@" 1>&2`
	return runner.Spec{Argv: append([]string{"/bin/sh", "-c", script, "sh", folder}, words...)}
}

// forThisSystem adapts commands to the user's shell; they are written for Unix.
func (c ShellCommands) forThisSystem(*Tools) ShellCommands { return c }

// withLinksTo wraps spec in a shell command that creates links to targets in the program's working
// directory and then starts the program.
func withLinksTo(spec runner.Spec, _ string, targets []string) runner.Spec {
	script := "ln -sf"
	for _, target := range targets {
		script += " " + shellQuoted(target)
	}
	spec.Argv = append([]string{"/bin/sh", "-c", script + ` . && exec "$@"`, "sh"}, spec.Argv...)
	return spec
}

//go:build unix

package toolchain

import (
	"isrgrade/internal/textfmt"
	"isrgrade/runner"
)

// forThisSystem adapts the commands to the user's shell. They are written for Unix, so nothing changes here.
func (c ShellCommands) forThisSystem(*Tools) ShellCommands { return c }

// withLinksTo wraps spec in a shell command that creates links to targets in the program's working
// directory and then starts the program.
func withLinksTo(spec runner.Spec, _ string, targets []string) runner.Spec {
	script := "ln -sf"
	for _, target := range targets {
		script += " " + textfmt.POSIXWord(target)
	}
	spec.Argv = append([]string{"/bin/sh", "-c", script + ` . && exec "$@"`, "sh"}, spec.Argv...)
	return spec
}

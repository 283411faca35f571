//go:build unix

package toolchain

import (
	"strings"

	"isrgrade/internal/textfmt"
	"isrgrade/runner"
)

// forThisSystem adapts the commands to the user's shell. They are written for Unix, so nothing changes here.
func (c ShellCommands) forThisSystem(*Tools) ShellCommands { return c }

// withLinksTo wraps spec in a shell command that creates links to targets in the program's working
// directory and then starts the program.
func withLinksTo(spec runner.Spec, _ string, targets []string) runner.Spec {
	var script strings.Builder
	script.WriteString("ln -sf")
	for _, target := range targets {
		script.WriteString(" " + textfmt.POSIXWord(target))
	}
	spec.Argv = append([]string{"/bin/sh", "-c", script.String() + ` . && exec "$@"`, "sh"}, spec.Argv...)
	return spec
}

//go:build unix

package toolchain

import (
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"isrgrade/runner"
)

// exeSuffix is the extension of an executable.
const exeSuffix = ""

// systemPath is where builds look for the system's own tools.
func systemPath() string { return "/usr/local/bin:/usr/bin:/bin" }

// commandFiles returns the file names that a command may have, the preferred one first.
func commandFiles(name string) []string { return []string{name} }

func isExecutable(info os.FileInfo) bool {
	return info.Mode().IsRegular() && info.Mode().Perm()&0o111 != 0
}

// canExecuteIn reports whether programs in a writable folder can be executed.
func canExecuteIn(folder string) bool {
	probe := filepath.Join(folder, ".executable")
	defer os.Remove(probe)
	return os.WriteFile(probe, nil, 0o700) != nil || unix.Access(probe, unix.X_OK) == nil
}

// hasFolder reports whether a command is a path, and not a name to look up.
func hasFolder(command string) bool { return strings.Contains(command, "/") }

// pythonCommands are the names of Python, the best first, and the flags for its probe.
func pythonCommands() (names, flags []string) { return []string{"python3", "python"}, nil }

// inFolder returns a command that runs in folder. On Unix, all its output goes to standard error.
func inFolder(folder string, words []string) runner.Spec {
	const script = `cd "$1" && shift && exec "$@" 1>&2`
	return runner.Spec{Argv: append([]string{"/bin/sh", "-c", script, "sh", folder}, words...)}
}

// linkFile makes the file target available as name.
func linkFile(target, name string) error { return os.Symlink(target, name) }

// forThisSystem adapts commands to the user's shell; they are written for Unix.
func (c ShellCommands) forThisSystem(*Tools) ShellCommands { return c }

// linkedIn makes links to targets in the program's working directory before it starts.
func linkedIn(spec runner.Spec, _ string, targets []string) runner.Spec {
	script := "ln -sf"
	for _, target := range targets {
		script += " " + shellQuoted(target)
	}
	spec.Argv = append([]string{"/bin/sh", "-c", script + ` . && exec "$@"`, "sh"}, spec.Argv...)
	return spec
}

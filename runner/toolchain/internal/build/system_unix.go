//go:build unix

package build

import "isrgrade/runner"

// commandInFolder returns a command that runs in folder. On Unix, all its output goes to standard error.
func commandInFolder(folder string, words []string) runner.Spec {
	const script = `cd "$1" && shift && exec "$@" 1>&2`
	return runner.Spec{Argv: append([]string{"/bin/sh", "-c", script, "sh", folder}, words...)}
}

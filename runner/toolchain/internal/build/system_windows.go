package build

import "isrgrade/runner"

// commandInFolder returns a command that runs in folder. Unlike on Unix, its standard output is not
// redirected to standard error.
func commandInFolder(folder string, words []string) runner.Spec {
	return runner.Spec{Argv: words, Dir: folder}
}

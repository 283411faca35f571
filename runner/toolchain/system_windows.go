package toolchain

import (
	"cmp"
	"path/filepath"

	"isrgrade/runner"
)

// inFolder returns a command that runs in folder. On Unix, all its output goes to standard error.
func inFolder(folder string, words []string) runner.Spec {
	return runner.Spec{Argv: words, Dir: folder}
}

// forThisSystem adapts commands to the user's shell. PowerShell and Git Bash both take
// forward slashes.
func (c ShellCommands) forThisSystem(tools *Tools) ShellCommands {
	names := map[string]string{"python3": "python", "cc": "gcc", "c++": "g++"}
	if len(tools.finder.OnPath("py")) > 0 { // then python may be the Store's advertisement
		names["python3"] = "py"
	}
	for _, words := range [][]string{c.Build, c.Run} {
		for i, word := range words {
			words[i] = filepath.ToSlash(word)
		}
		if len(words) > 0 {
			words[0] = cmp.Or(names[words[0]], words[0])
		}
	}
	return c
}

// linkedIn runs the program in the folder that holds the targets, since links need a privilege.
func linkedIn(spec runner.Spec, folder string, _ []string) runner.Spec {
	spec.Dir = folder
	return spec
}

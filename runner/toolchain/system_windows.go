package toolchain

import (
	"cmp"
	"path/filepath"

	"isrgrade/runner"
)

// forThisSystem adapts the commands, which are written for Unix, to Windows. It uses the Windows names of the tools, and
// writes paths with forward slashes, which both PowerShell and Git Bash accept.
func (c ShellCommands) forThisSystem(tools *Tools) ShellCommands {
	names := map[string]string{"python3": "python", "cc": "gcc", "c++": "g++"}
	if len(tools.finder.OnPath("py")) > 0 { // prefer py: python may only open the Microsoft Store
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

// withLinksTo makes the program run in folder, which holds the files that it needs. On Unix those files
// are linked into an empty working directory, but on Windows creating links needs a privilege.
func withLinksTo(spec runner.Spec, folder string, _ []string) runner.Spec {
	spec.Dir = folder
	return spec
}

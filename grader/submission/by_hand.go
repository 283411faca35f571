package submission

import (
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/runner/driver"
	"isrgrade/runner/toolchain"
)

// inProgramFolder rewrites the commands for the unpacked copy of a program, which is a file or a folder, so that its
// author can run them in the program's folder. It returns nil if there are none, or if they need a file outside it.
func inProgramFolder(commands toolchain.ShellCommands, program string) *result.ShellCommands {
	// A file that is handed in alone is graded under a neutral name, which javac refuses. Java runs it from source.
	if len(commands.Run) == 0 && filepath.Ext(program) == ".java" {
		commands.Run = append(strings.Fields("java "+driver.JavaSameHashes), filepath.ToSlash(program))
	}
	if len(commands.Run) == 0 {
		return nil
	}
	folder := program
	if osfile.IsFile(program) {
		folder = filepath.Dir(program)
	}
	var relative result.ShellCommands
	relative.Build, relative.Run = withoutPrefix(commands.Build, folder), withoutPrefix(commands.Run, folder)
	isOutside := func(word string) bool { return filepath.IsAbs(strings.TrimPrefix(word, "-I")) }
	if slices.ContainsFunc(slices.Concat(relative.Build, relative.Run), isOutside) {
		return nil
	}
	return &relative
}

// withoutPrefix makes the paths in a command relative to a folder.
func withoutPrefix(words []string, folder string) (relative []string) {
	folder = filepath.ToSlash(folder) // the words have forward slashes on every system
	for i, word := range words {
		name, isInside := strings.CutPrefix(word, folder+"/")
		// A program to run needs the "./", and so does a name that would be read as a flag.
		if !isInside || i == 0 || strings.HasPrefix(name, "-") {
			name = strings.Replace(word, folder, ".", 1)
		}
		relative = append(relative, name)
	}
	return relative
}

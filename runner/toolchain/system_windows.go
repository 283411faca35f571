package toolchain

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner"
)

// exeSuffix is the extension of an executable.
const exeSuffix = ".exe"

// systemPath is the user's: Windows has no fixed folders for tools and their DLLs.
func systemPath() string { return os.Getenv("PATH") }

// isProgramExtension reports whether Windows can start a file with this extension. PATHEXT also
// lists scripts, such as .js, that only a shell can open.
func isProgramExtension(extension string) bool {
	return slices.Contains([]string{".com", ".exe", ".bat", ".cmd"}, strings.ToLower(extension))
}

// commandFiles returns the file names that a command may have, the preferred one first.
func commandFiles(name string) []string {
	if isProgramExtension(filepath.Ext(name)) {
		return []string{name}
	}
	var files []string
	for _, extension := range filepath.SplitList(cmp.Or(os.Getenv("PATHEXT"), ".com;.exe;.bat;.cmd")) {
		if isProgramExtension(extension) {
			files = append(files, name+strings.ToLower(extension))
		}
	}
	return files
}

// isExecutable accepts the aliases of Microsoft Store apps, which are not regular files.
func isExecutable(info os.FileInfo) bool {
	return !info.IsDir() && isProgramExtension(filepath.Ext(info.Name()))
}

// canExecuteIn reports whether programs in a writable folder can be executed.
func canExecuteIn(string) bool { return true }

// hasFolder reports whether a command is a path, and not a name to look up.
func hasFolder(command string) bool { return strings.ContainsAny(command, `/\`) }

// pythonCommands are the names of Python, the best first, and the flags for its probe.
// The python.exe that only advertises the Store fails the probe and is skipped.
// Without UTF-8 mode, Python prints its path in the ANSI code page.
func pythonCommands() (names, flags []string) {
	return []string{"python", "py", "python3"}, []string{"-X", "utf8"}
}

// inFolder returns a command that runs in folder. On Unix, all its output goes to standard error.
func inFolder(folder string, words []string) runner.Spec {
	return runner.Spec{Argv: words, Dir: folder}
}

// linkFile makes the file target available as name. A symbolic link needs a privilege,
// and a hard link needs both on one volume.
func linkFile(target, name string) error {
	if os.Link(target, name) == nil {
		return nil
	}
	content, err := os.ReadFile(target)
	if err != nil {
		return err
	}
	return os.WriteFile(name, content, 0o644)
}

// forThisSystem adapts commands to the user's shell. PowerShell and Git Bash both take
// forward slashes.
func (c ShellCommands) forThisSystem(tools *Tools) ShellCommands {
	names := map[string]string{"python3": "python", "cc": "gcc", "c++": "g++"}
	if len(tools.finder.onPath("py")) > 0 { // then python may be the Store's advertisement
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

package fileinfo

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// ExeSuffix is the extension of an executable.
const ExeSuffix = ".exe"

// CommandFiles returns the file names that a command may have, the preferred one first.
func CommandFiles(name string) []string {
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

// IsExecutable reports whether Windows can start a file. It accepts the aliases of Microsoft Store
// apps, which are not regular files.
func IsExecutable(info os.FileInfo) bool {
	return !info.IsDir() && isProgramExtension(filepath.Ext(info.Name()))
}

// isProgramExtension reports whether Windows can start a file with this extension. PATHEXT also
// lists scripts, such as .js, that only a shell can open.
func isProgramExtension(extension string) bool {
	return slices.Contains([]string{".com", ".exe", ".bat", ".cmd"}, strings.ToLower(extension))
}

// CanExecuteIn reports whether programs in a writable folder can be executed.
func CanExecuteIn(string) bool { return true }

// IsPath reports whether a command is a path, and not a name to look up.
func IsPath(command string) bool { return strings.ContainsAny(command, `/\`) }

// LinkFile makes the file target available as name. On Windows a symbolic link needs a privilege, so
// LinkFile creates a hard link. If that fails, as it does across volumes, it copies the file.
func LinkFile(target, name string) error {
	if os.Link(target, name) == nil {
		return nil
	}
	content, err := os.ReadFile(target)
	if err != nil {
		return err
	}
	return os.WriteFile(name, content, 0o644)
}

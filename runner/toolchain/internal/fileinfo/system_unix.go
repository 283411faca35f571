//go:build unix

package fileinfo

import (
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// ExeSuffix is the extension of an executable.
const ExeSuffix = ""

// CommandFiles returns the file names that a command may have, the preferred one first.
func CommandFiles(name string) []string { return []string{name} }

// IsExecutable reports whether a file is regular and has an execute bit.
func IsExecutable(info os.FileInfo) bool {
	return info.Mode().IsRegular() && info.Mode().Perm()&0o111 != 0
}

// CanExecuteIn reports whether programs in a writable folder can be executed, which they cannot on a file system that is
// mounted noexec. It tests that with a temporary file. If it cannot write the file, it returns true, so that the caller
// goes on and reports the real error.
func CanExecuteIn(folder string) bool {
	probe := filepath.Join(folder, ".executable")
	defer os.Remove(probe)
	return os.WriteFile(probe, nil, 0o700) != nil || unix.Access(probe, unix.X_OK) == nil
}

// IsPath reports whether a command is a path, and not a name to look up.
func IsPath(command string) bool { return strings.Contains(command, "/") }

// LinkFile makes the file target available as name.
func LinkFile(target, name string) error { return os.Symlink(target, name) }

// Package systempython lets tests and measurements use the Python of the Linux distribution. They run Python thousands of
// times, and one that pyenv built is slower, above all to start.
package systempython

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
)

const name, system = "python3", "/usr/bin/python3"

// Command returns the path of the distribution's Python. If there is none, or if PATH has no Python, it returns "python3".
func Command() string {
	_, errPath := exec.LookPath(name)
	_, errSystem := exec.LookPath(system)
	if runtime.GOOS != "linux" || errPath != nil || errSystem != nil {
		return name
	}
	return system
}

// Prefer puts [Command] first on this process's PATH, through a link in the new folder dir, which is an absolute path.
func Prefer(dir string) error {
	if Command() != system {
		return nil
	}
	return errors.Join(
		os.Mkdir(dir, 0o755),
		os.Symlink(system, filepath.Join(dir, name)),
		os.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH")))
}

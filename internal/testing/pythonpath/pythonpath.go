// Package pythonpath lets tests and measurements start the Python of PATH directly. They run Python thousands of times,
// and the shim of a version manager such as pyenv takes longer to start than Python itself.
package pythonpath

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
)

const name = "python3"

// Command returns the executable that python3 starts. If there is none, or the system is not Linux, it returns
// "python3".
func Command() string {
	if runtime.GOOS != "linux" {
		return name
	}
	path, err := exec.Command(name, "-I", "-c", "import sys; sys.stdout.write(sys.executable)").Output()
	if err != nil {
		return name
	}
	return string(path)
}

// Prefer puts [Command] first on this process's PATH, through a link in the new folder dir, which is an absolute path.
func Prefer(dir string) error {
	path := Command()
	if path == name {
		return nil
	}
	return errors.Join(
		os.Mkdir(dir, 0o755),
		os.Symlink(path, filepath.Join(dir, name)),
		os.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH")))
}

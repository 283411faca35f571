package machine

import "os"

// systemPath is the user's: Windows has no fixed folders for tools and their DLLs.
func systemPath() string { return os.Getenv("PATH") }

// PythonCommands are the names of Python, the best first, and the flags for its probe.
// The python.exe that only advertises the Store fails the probe and is skipped.
// Without UTF-8 mode, Python prints its path in the ANSI code page.
func PythonCommands() (names, flags []string) {
	return []string{"python", "py", "python3"}, []string{"-X", "utf8"}
}

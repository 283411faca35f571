package installed

import "os"

// systemPath returns the user's PATH, because Windows has no fixed folders for tools and their DLLs.
func systemPath() string { return os.Getenv("PATH") }

// PythonCommands returns the command names of Python, the best first, and extra flags for the run that
// asks Python where it is installed. The placeholder python.exe that only opens the Microsoft Store
// fails that run and is skipped. The flags enable UTF-8 mode, without which Python prints its path in
// the ANSI code page.
func PythonCommands() (names, flags []string) {
	return []string{"python", "py", "python3"}, []string{"-X", "utf8"}
}

//go:build unix

package installed

// systemPath is where builds look for the system's own tools.
func systemPath() string { return "/usr/local/bin:/usr/bin:/bin" }

// PythonCommands returns the command names of Python, the best first, and extra flags for the run that
// asks Python where it is installed.
func PythonCommands() (names, flags []string) { return []string{"python3", "python"}, nil }

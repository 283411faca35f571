//go:build unix

package machine

// systemPath is where builds look for the system's own tools.
func systemPath() string { return "/usr/local/bin:/usr/bin:/bin" }

// PythonCommands are the names of Python, the best first, and the flags for its probe.
func PythonCommands() (names, flags []string) { return []string{"python3", "python"}, nil }

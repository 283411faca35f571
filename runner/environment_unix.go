//go:build unix

package runner

import (
	"path/filepath"
	"slices"
	"strings"
)

const systemPath = "/usr/local/bin:/usr/bin:/bin"

// environment returns a program's whole environment; nothing is inherited from the grader. The argument
// scratch is the program's temporary folder. Spec.Env overrides variables of the same name.
func environment(spec Spec, scratch string) []string {
	env := []string{
		"PATH=" + searchPath(filepath.Dir(spec.Argv[0])),
		"HOME=" + scratch,
		"TMPDIR=" + scratch,
		"LANG=C.UTF-8",
		"TZ=UTC",
	}
	for _, addition := range spec.Env {
		env = setVariable(env, addition)
	}
	return env
}

// searchPath returns the value of PATH for a program: systemPath, followed by dir, the folder of the command, unless it
// is already listed. An interpreter then finds the tools that are installed next to it.
func searchPath(dir string) string {
	if slices.Contains(strings.Split(systemPath, ":"), dir) {
		return systemPath
	}
	return systemPath + ":" + dir
}

func setVariable(env []string, addition string) []string {
	name, _, _ := strings.Cut(addition, "=")
	env = slices.DeleteFunc(env, func(have string) bool { return strings.HasPrefix(have, name+"=") })
	return append(env, addition)
}

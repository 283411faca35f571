package runner

import (
	"os"
	"path/filepath"
)

// inherited lists the grader's environment variables that are passed on, because programs need them on
// Windows. For example, launchers such as py find their installations through the user's folders.
var inherited = [...]string{
	"SystemRoot", "SystemDrive", "windir", "ComSpec", "PATHEXT", "OS", "PROCESSOR_ARCHITECTURE", "NUMBER_OF_PROCESSORS",
	"ProgramData", "ProgramFiles", "ProgramFiles(x86)", "USERPROFILE", "APPDATA", "LOCALAPPDATA",
}

// environment returns a program's whole environment. It includes the user's PATH, because Windows
// searches PATH for DLLs such as MinGW's libstdc++. Spec.Env comes last, because os/exec uses the
// later of two entries with the same name.
func environment(spec Spec, scratch string) []string {
	env := []string{
		"PATH=" + filepath.Dir(spec.Argv[0]) + ";" + os.Getenv("PATH"),
		"HOME=" + scratch, "TEMP=" + scratch, "TMP=" + scratch, "TMPDIR=" + scratch,
		"LANG=C.UTF-8", "PYTHONUTF8=1", "TZ=UTC",
	}
	for _, name := range inherited {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		}
	}
	return append(env, spec.Env...)
}

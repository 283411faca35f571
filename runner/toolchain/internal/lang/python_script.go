package lang

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/BurntSushi/toml"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// This file finds and calls the function that a pyproject.toml names as the project's script.

// PythonManifest is the name of a Python project's manifest.
const PythonManifest = "pyproject.toml"

var scriptTarget = regexp.MustCompile(`^\s*(\w+(?:\.\w+)*)\s*:\s*(\w+(?:\.\w+)*)\s*$`)

// PythonScript returns the file and the function of the only script that a folder's pyproject.toml names. The file is
// relative to the folder, and is "" if there is no such script.
func PythonScript(folder string) (file, function string) {
	var manifest struct {
		Project struct{ Scripts map[string]string }
	}
	_, err := toml.Decode(fileinfo.TextOf(filepath.Join(folder, PythonManifest)), &manifest)
	if err != nil || len(manifest.Project.Scripts) != 1 {
		return "", ""
	}
	var target []string
	for _, value := range manifest.Project.Scripts {
		target = scriptTarget.FindStringSubmatch(value)
	}
	if target == nil {
		return "", ""
	}
	module := strings.ReplaceAll(target[1], ".", "/")
	files := []string{"src/" + module + "/__init__.py", "src/" + module + ".py", module + "/__init__.py", module + ".py"}
	at := slices.IndexFunc(files, func(name string) bool { return fileinfo.HasContent(filepath.Join(folder, name)) })
	if at < 0 {
		return "", ""
	}
	return files[at], target[2]
}

// ScriptFunction returns the function that a pyproject.toml names as its project's script, if that function is in the
// given file. Otherwise it returns "".
func ScriptFunction(file string) string {
	file = osfile.AbsPath(file)
	project, found := fileinfo.FindUpward(filepath.Dir(file), PythonManifest)
	if !found {
		return ""
	}
	script, function := PythonScript(project)
	if filepath.Join(project, script) != file {
		return ""
	}
	return function
}

// callOfScript returns the variant for a main file that only defines the project's script, and does not call it.
func callOfScript() Variant {
	return Variant{
		Name: "a call of the project's script", IsAddition: true,
		Adapt: func(l Language) Language {
			l.CallsScript = true
			return l
		},
		MayDiffer: func(l Language, _ string) bool { return l.ScriptFunction != "" },
	}
}

// appendCall makes the copy of a Python source call one of its functions. Its lines keep their numbers.
func appendCall(file, function string) error {
	source, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return os.WriteFile(file, withCall(source, function), 0o644)
}

// withCall appends the call of a function to a Python source, which may lack its last line end.
func withCall(source []byte, function string) []byte {
	return fmt.Appendf(nil, "%s\nif __name__ == '__main__':\n    raise SystemExit(%s())\n", source, function)
}

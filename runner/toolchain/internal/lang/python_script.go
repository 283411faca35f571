package lang

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/BurntSushi/toml"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// This file finds the function that a pyproject.toml names as the project's script.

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

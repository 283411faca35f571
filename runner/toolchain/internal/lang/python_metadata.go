package lang

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/BurntSushi/toml"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/workspace"
)

// This file lets importlib.metadata find a program's own project, which "uv run" and pip would have installed.

// A pythonProject is the table of a pyproject.toml that describes the project.
type pythonProject struct{ Name, Version, Description string }

var (
	projectName    = regexp.MustCompile(`^[A-Za-z0-9][\w.-]{0,99}$`)
	nameSeparators = regexp.MustCompile(`[-_.]+`)
)

// readPythonProject returns the project that a pyproject.toml describes, and reports whether it has a valid name.
func readPythonProject(file string) (pythonProject, bool) {
	var manifest struct {
		Project pythonProject
		Tool    struct{ Poetry pythonProject }
	}
	_, err := toml.Decode(fileinfo.TextOf(file), &manifest)
	project := cmp.Or(manifest.Project, manifest.Tool.Poetry)
	return project, err == nil && projectName.MatchString(project.Name)
}

// withMetadata writes the metadata of each project in the copy w, and of the one around the program's original main
// file, and puts it on the program's path. It is in a folder apart, since a program may list its own.
func withMetadata(l Language, w workspace.Dir, original string) (Language, error) {
	const maxProjects = 16
	isManifest := func(name string) bool { return name == PythonManifest }
	manifests := fileinfo.FilesBelow(w.Src, fileinfo.Recursive, isManifest)
	if folder, found := fileinfo.FindUpward(filepath.Dir(original), PythonManifest); found {
		manifests = slices.Insert(manifests, 0, filepath.Join(folder, PythonManifest))
	}
	site := filepath.Join(w.Out, "site")
	for _, manifest := range manifests[:min(len(manifests), maxProjects)] {
		if project, ok := readPythonProject(manifest); ok {
			if err := project.writeMetadata(site); err != nil {
				return l, err
			}
		}
	}
	if !fileinfo.IsFolder(site) {
		return l, nil
	}
	l.RunEnv = slices.Clone(l.RunEnv)
	if at := slices.IndexFunc(l.RunEnv, func(s string) bool { return strings.HasPrefix(s, "PYTHONPATH=") }); at >= 0 {
		l.RunEnv[at] += string(filepath.ListSeparator) + site
	} else {
		l.RunEnv = append(l.RunEnv, "PYTHONPATH="+site)
	}
	return l, nil
}

// writeMetadata describes the project in the folder site, unless one with its name is there already.
func (p pythonProject) writeMetadata(site string) error {
	folder := filepath.Join(site, strings.ToLower(nameSeparators.ReplaceAllString(p.Name, "_"))+".dist-info")
	if fileinfo.IsFolder(folder) {
		return nil
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	oneLine := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	version := cmp.Or(oneLine(p.Version), "0.0.0") // Only the project's build could compute a dynamic version.
	const format = "Metadata-Version: 2.1\nName: %s\nVersion: %s\nSummary: %s\n"
	text := fmt.Appendf(nil, format, p.Name, version, oneLine(p.Description))
	return os.WriteFile(filepath.Join(folder, "METADATA"), text, 0o644)
}

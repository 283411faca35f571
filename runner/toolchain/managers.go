package toolchain

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"isrgrade/internal/debuglog"
)

// ToolsFor returns the tools that a shell would start in the folder of the user's own submission.
// For other people's submissions use NewTools, which a submission cannot influence.
func ToolsFor(ctx context.Context, submission Submission) *Tools {
	t := NewTools(os.Getenv("PATH"))
	folder, err := filepath.Abs(submission.Path)
	if err != nil {
		return t
	}
	if course, found := CourseFolder(folder); found && submission.Path != "" {
		folder = course
	} else if !isFolder(folder) {
		folder = filepath.Dir(folder)
	}
	t.finder.useProject(ctx, folder)
	return t
}

// useProject lets the user's own folder supply tools and choose among installed versions.
// Version managers such as pyenv, asdf, mise and rustup choose by the working directory.
func (t *toolFinder) useProject(ctx context.Context, folder string) {
	t.project = folder
	if file := selectsByPath(folder); file != "" {
		debuglog.Fallback(ctx, "the tools of the folder", file+" names a path")
		return
	}
	t.dir = folder
}

// selectsByPath returns a version file that names a tool by its path, or "". Probes are not
// confined, so a folder may only choose among the installed versions.
func selectsByPath(folder string) string {
	path := regexp.MustCompile(`(?m)^[^#\n]*(?:\.\.|\bpath\b|\{\{)|^\s*(?:[^#\n]*[\s:"'])?[/\\~]`)
	home, _ := os.UserHomeDir() // the user's global settings apply in any case
	for ; folder != home && filepath.Dir(folder) != folder; folder = filepath.Dir(folder) {
		for _, name := range namesIn(folder) {
			selects := name[0] == '.' && strings.HasSuffix(name, "-version") || name == ".tool-versions" || strings.HasPrefix(name, "rust-toolchain")
			if file := filepath.Join(folder, name); selects && path.MatchString(textOf(file)) {
				return file
			}
		}
	}
	return ""
}

// isShim reports whether path is a version manager's shim, or an alias of the Microsoft Store.
func isShim(path string) bool {
	folder := filepath.Base(filepath.Dir(path))
	return folder == "shims" || folder == "WindowsApps"
}

// behindShim returns the program that a version manager's shim starts, or path itself. A shim
// cannot run confined, because it needs the manager and its settings.
func (t *toolFinder) behindShim(ctx context.Context, path string) string {
	if !isShim(path) {
		return path
	}
	root := filepath.Dir(filepath.Dir(path))
	manager := strings.TrimPrefix(filepath.Base(root), ".")
	for _, candidate := range lookIn(append([]string{filepath.Join(root, "bin")}, t.path...), manager) {
		answer, _, err := query(ctx, t.dir, candidate, []string{"which", filepath.Base(path)})
		if real := strings.TrimSpace(string(answer)); err == nil && filepath.IsAbs(real) && isFile(real) {
			return real
		}
	}
	return path
}

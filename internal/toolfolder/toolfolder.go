// Package toolfolder recognizes the folders that version control, editors and build tools leave
// beside a program.
package toolfolder

import (
	"path"
	"slices"
	"strings"
)

// Made reports whether the slash-separated path name is something that a tool created, and so is never
// part of a program. Some such folders are recognized by a file in or next to them. Made calls the
// exists function to ask whether there is a file at a given path.
func Made(name string, exists func(string) bool) bool {
	base := path.Base(name)
	if slices.Contains([]string{
		".git", ".hg", ".svn", ".bzr", ".jj", ".DS_Store", "__MACOSX", "lost+found", ".idea", ".vscode", ".vs",
		"__pycache__", ".venv", ".tox", ".mypy_cache", ".pytest_cache", ".ruff_cache", ".ipynb_checkpoints", ".gradle", "CMakeFiles",
	}, base) {
		return true
	}
	signs := []string{"pyvenv.cfg", "conda-meta/history", "CACHEDIR.TAG"}
	switch base {
	case "target":
		signs = append(signs, "../Cargo.toml", "../pom.xml")
	case "build":
		signs = append(signs, "../build.gradle", "../build.gradle.kts")
	}
	return slices.ContainsFunc(signs, func(sign string) bool { return exists(path.Join(name, sign)) })
}

// Optional reports whether a folder with this name usually holds build output or downloaded
// dependencies. Unlike the folders that [Made] recognizes, such a folder may be needed by the program.
func Optional(base string) bool {
	return slices.Contains([]string{"node_modules", "build", "dist", "out", "obj", "target", "venv", "env"}, base) || strings.HasPrefix(base, "cmake-build-")
}

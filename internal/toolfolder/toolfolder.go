// Package toolfolder recognizes the folders that version control, editors and build tools leave
// beside a program.
package toolfolder

import (
	"path"
	"slices"
	"strings"
)

// Made reports whether name, a path with slashes, is made by a tool and is never part of a program.
// exists reports whether there is a file at another such path.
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

// Optional reports whether a folder of this name usually holds what a build made or downloaded.
// A program may still need it.
func Optional(base string) bool {
	return slices.Contains([]string{"node_modules", "build", "dist", "out", "obj", "target", "venv", "env"}, base) || strings.HasPrefix(base, "cmake-build-")
}

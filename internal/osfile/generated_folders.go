package osfile

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// This file recognizes the folders that version control, editors and build tools leave beside a program.

// Tree gives access to the files of a folder or an archive, by slash-separated paths.
type Tree struct {
	Exists func(name string) bool
	List   func(folder string) []string // the names directly in a folder
}

// TreeOnDisk returns the Tree of a folder.
func TreeOnDisk(root string) Tree {
	return Tree{
		Exists: func(name string) bool {
			_, err := os.Lstat(filepath.Join(root, name))
			return err == nil
		},
		List: func(folder string) (names []string) {
			// An unreadable folder counts as empty here. The code that copies the folder reports the error.
			entries, _ := os.ReadDir(filepath.Join(root, folder))
			for _, entry := range entries {
				names = append(names, entry.Name())
			}
			return names
		},
	}
}

// IsGenerated reports whether the path name is something that a tool created, and so is never part of a
// program. Some such folders are recognized by a file in or next to them.
func (t Tree) IsGenerated(name string) bool {
	base := path.Base(name)
	if slices.Contains([]string{
		".git", ".hg", ".svn", ".bzr", ".jj", ".DS_Store", "__MACOSX", "lost+found", ".idea", ".vscode", ".vs",
		"__pycache__", ".venv", ".tox", ".mypy_cache", ".pytest_cache", ".ruff_cache", ".ipynb_checkpoints", ".gradle", "CMakeFiles",
	}, base) {
		return true
	}
	// A Python virtual environment counts as generated, unless its folder also holds files of a program.
	if t.Exists(path.Join(name, venvMarker)) {
		return !slices.ContainsFunc(t.List(name), func(inner string) bool { return inner[0] != '.' && !t.inVenv(name, inner) })
	}
	if t.isVenvPart(name) || t.isCMakeOutput(name) {
		return true
	}
	markers := []string{"conda-meta/history", "CACHEDIR.TAG"} // files that mark a generated folder
	switch base {
	case "target":
		markers = append(markers, "../Cargo.toml", "../pom.xml")
	case "build":
		markers = append(markers, "../build.gradle", "../build.gradle.kts")
	}
	return slices.ContainsFunc(markers, func(marker string) bool { return t.Exists(path.Join(name, marker)) })
}

// isCMakeOutput reports whether a path is a build folder of CMake. A file CMakeCache.txt in the folder is not enough to
// tell, because CMake also writes that file when it is run in the folder of the sources.
func (t Tree) isCMakeOutput(name string) bool {
	return IsOptionalFolder(path.Base(name)) && t.Exists(path.Join(name, "CMakeCache.txt")) && !t.Exists(path.Join(name, "CMakeLists.txt"))
}

// venvMarker is the file that marks a virtual environment of Python. "python -m venv ." makes one in the
// program's own folder. The environment's files must then be told apart from the program's.
const venvMarker = "pyvenv.cfg"

// inVenv reports whether entry, a name directly in the folder of a Python virtual environment, belongs entirely to that
// environment and so holds none of the program's files.
func (t Tree) inVenv(folder, entry string) bool {
	if entry != "lib" && entry != "include" {
		return slices.Contains([]string{venvMarker, "CACHEDIR.TAG", "bin", "lib64", "share", "etc", "man", "Scripts", "Lib", "Include"}, entry)
	}
	return !slices.ContainsFunc(t.List(path.Join(folder, entry)), func(inner string) bool { return inner[0] != '.' && !isPythonFolder(inner) })
}

// isVenvPart reports whether a path belongs to a virtual environment that shares its folder with a
// program. The folders lib and include may hold files of both.
func (t Tree) isVenvPart(name string) bool {
	parent, base := path.Dir(name), path.Base(name)
	if shared := path.Base(parent); (shared == "lib" || shared == "include") && isPythonFolder(base) {
		return t.Exists(path.Join(parent, "..", venvMarker))
	}
	return base != venvMarker && t.inVenv(parent, base) && t.Exists(path.Join(parent, venvMarker))
}

func isPythonFolder(base string) bool {
	return strings.HasPrefix(base, "python") || strings.HasPrefix(base, "pypy") || base == "site" || base == "site-packages"
}

// IsOptionalFolder reports whether a folder with this name usually holds build output or downloaded
// dependencies. Unlike the folders that [Tree.IsGenerated] recognizes, such a folder may be needed by the program.
func IsOptionalFolder(base string) bool {
	return slices.Contains([]string{"node_modules", "build", "dist", "out", "obj", "target", "venv", "env"}, base) || strings.HasPrefix(base, "cmake-build-")
}

// IsDependencyFolder reports whether a folder with this name holds libraries that the program's author did not write.
func IsDependencyFolder(base string) bool {
	return slices.Contains([]string{"node_modules", "site-packages", "vendor"}, base)
}

// IsToolFolder reports whether a folder with this name holds settings, libraries or build products, so that a list of a
// program's sources leaves it out.
func IsToolFolder(base string) bool {
	products := []string{"target", "obj", "venv", "__pycache__", "__MACOSX"}
	return strings.HasPrefix(base, ".") || IsDependencyFolder(base) || slices.Contains(products, base)
}

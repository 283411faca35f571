package fileinfo

import (
	"os"
	"path/filepath"
	"slices"

	"isrgrade/internal/osfile"
)

// systemFolders hold the system's own programs, which every confined program
// may read anyway.
var systemFolders = [...]string{"/usr", "/bin", "/lib", "/lib64", "/sbin"}

// InSystem reports whether a path without links is in a folder of system programs.
func InSystem(path string) bool {
	installed := append(systemFolders[:], "/nix/store", "/opt/homebrew")
	return slices.ContainsFunc(installed, func(folder string) bool { return osfile.Within(path, folder) })
}

// Installation returns what must be readable to start the tool at path: the parent of its bin
// folder, for each link on the way and for the target. Of ~/.local, which also holds private data,
// it returns only lib.
func Installation(path string) []string {
	var reads []string
	for _, place := range linkChain(path) {
		root := filepath.Dir(place)
		if filepath.Base(root) == "bin" {
			root = filepath.Dir(root)
		}
		if filepath.Base(root) == ".local" {
			reads = append(reads, place)
			reads = append(reads, Readable([]string{filepath.Join(root, "lib")})...)
			continue
		}
		reads = append(reads, folderOrFile(root, place))
	}
	return Distinct(reads)
}

// linkChain returns path, each link that it leads through, and the file at the end.
func linkChain(path string) []string {
	chain := []string{path}
	real, err := filepath.EvalSymlinks(path) // also rules out a cycle
	if err != nil {
		return chain
	}
	for {
		target, err := os.Readlink(path)
		if err != nil {
			return append(chain, real)
		}
		if !filepath.IsAbs(target) {
			folder, _ := filepath.EvalSymlinks(filepath.Dir(path)) // resolved once already
			target = filepath.Join(folder, target)
		}
		if path = target; slices.Contains(chain, path) {
			return append(chain, real)
		}
		chain = append(chain, path)
	}
}

// folderOrFile returns folder, or file if the folder is too wide.
func folderOrFile(folder, file string) string {
	if TooWide(folder) {
		return file
	}
	return folder
}

// Readable returns the folders that exist and are not too wide.
func Readable(folders []string) []string {
	return slices.DeleteFunc(slices.Clone(folders), func(folder string) bool {
		_, err := os.Stat(folder)
		return err != nil || TooWide(folder)
	})
}

// TooWide reports whether reading folder would expose a home, all temporary files (which include
// other submissions) or the whole system.
func TooWide(folder string) bool {
	if parent := filepath.Dir(folder); parent == "/home" || parent == "/Users" {
		return true
	}
	for _, private := range privateFolders() {
		if osfile.Within(private, folder) {
			return true
		}
	}
	return false
}

func privateFolders() []string {
	private := []string{"/tmp", "/home", "/root", "/Users", os.TempDir()}
	if home, err := os.UserHomeDir(); err == nil {
		private = append(private, home)
	}
	for _, folder := range slices.Clone(private) {
		if real, err := filepath.EvalSymlinks(folder); err == nil {
			private = append(private, real)
		}
	}
	return private
}

// Distinct sorts paths, and drops those that are empty, repeated, below another one, or always
// readable.
func Distinct(paths []string) []string {
	sorted := slices.Clone(paths)
	slices.Sort(sorted)
	var kept []string
	for _, path := range sorted {
		if path == "" || slices.Contains(systemFolders[:], path) {
			continue
		}
		covered := func(folder string) bool { return osfile.Within(path, folder) }
		if !slices.ContainsFunc(kept, covered) {
			kept = append(kept, path)
		}
	}
	return kept
}

// ReadableAround returns what to make readable for a path: a folder itself, or a file's folder.
func ReadableAround(file string) string {
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return file
	}
	return folderOrFile(filepath.Dir(file), file)
}

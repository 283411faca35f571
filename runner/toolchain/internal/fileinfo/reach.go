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

// InSystem reports whether path is in a folder of system programs. Symbolic links in path must already
// be resolved.
func InSystem(path string) bool {
	installed := append(systemFolders[:], "/nix/store", "/opt/homebrew")
	return slices.ContainsFunc(installed, func(folder string) bool { return osfile.Within(path, folder) })
}

// Installation returns the paths that a sandboxed program must be able to read to start the tool at
// path. That is the tool's folder or, if the folder is named bin, its parent. If path is a symbolic
// link, the same applies to every link in the chain and to the final target. For a tool in ~/.local,
// which also holds private data, only the tool and ~/.local/lib are returned.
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
			folder, _ := filepath.EvalSymlinks(filepath.Dir(path)) // cannot fail, since path was resolved above
			target = filepath.Join(folder, target)
		}
		if path = target; slices.Contains(chain, path) {
			return append(chain, real)
		}
		chain = append(chain, path)
	}
}

// folderOrFile returns folder, or only file if the folder would expose too much (see [TooWide]).
func folderOrFile(folder, file string) string {
	if TooWide(folder) {
		return file
	}
	return folder
}

// Readable returns the given folders, without those that do not exist or that would expose too much to a
// confined program (see [TooWide]).
func Readable(folders []string) []string {
	return slices.DeleteFunc(slices.Clone(folders), func(folder string) bool {
		_, err := os.Stat(folder)
		return err != nil || TooWide(folder)
	})
}

// TooWide reports whether letting a program read folder would expose a home directory, all temporary
// files (which include other submissions) or the whole system.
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

// Distinct returns paths in sorted order. It drops those that are empty, repeated, inside another of
// the paths, or among systemFolders, which every program may read anyway.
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

// ReadableAround returns the path to make readable for a program that uses file. That is the file's
// folder, unless file is itself a folder or its folder would expose too much.
func ReadableAround(file string) string {
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return file
	}
	return folderOrFile(filepath.Dir(file), file)
}

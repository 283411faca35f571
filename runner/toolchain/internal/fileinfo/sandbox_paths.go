package fileinfo

import (
	"os"
	"path/filepath"
	"slices"

	"isrgrade/internal/osfile"
)

// This file decides which paths a confined program may read: enough to start a tool, but no private files.

// systemFolders hold the system's own programs, which every confined program
// may read anyway.
var systemFolders = [...]string{"/usr", "/bin", "/lib", "/lib64", "/sbin"}

// InSystem reports whether path is in a folder of system programs. Symbolic links in path must already
// be resolved.
func InSystem(path string) bool {
	installed := append(systemFolders[:], "/nix/store", "/opt/homebrew")
	return slices.ContainsFunc(installed, func(folder string) bool { return osfile.Within(path, folder) })
}

// InstallationPaths returns the paths that a sandboxed program must be able to read to start the tool at
// path. That is the tool's folder or, if the folder is named bin, its parent. If path is a symbolic
// link, the same applies to every link in the chain and to the final target. For a tool in ~/.local,
// which also holds private data, only the tool and ~/.local/lib are returned.
func InstallationPaths(path string) []string {
	var reads []string
	for _, link := range linkChain(path) {
		root := filepath.Dir(link)
		if filepath.Base(root) == "bin" {
			root = filepath.Dir(root)
		}
		if filepath.Base(root) == ".local" {
			reads = append(reads, link)
			reads = append(reads, SafeToExpose([]string{filepath.Join(root, "lib")})...)
			continue
		}
		reads = append(reads, folderOrFile(root, link))
	}
	return MinimalPaths(reads)
}

// linkChain returns path, each link that it leads through, and the file at the end.
func linkChain(path string) []string {
	chain := []string{path}
	resolved, err := filepath.EvalSymlinks(path) // this fails for a cycle of links
	if err != nil {
		return chain
	}
	for {
		target, err := os.Readlink(path)
		if err != nil {
			return append(chain, resolved)
		}
		if !filepath.IsAbs(target) {
			folder, _ := filepath.EvalSymlinks(filepath.Dir(path)) // cannot fail, since path was resolved above
			target = filepath.Join(folder, target)
		}
		if path = target; slices.Contains(chain, path) {
			return append(chain, resolved)
		}
		chain = append(chain, path)
	}
}

// folderOrFile returns folder, or only file if the folder would expose too much (see [IsTooBroadToExpose]).
func folderOrFile(folder, file string) string {
	if IsTooBroadToExpose(folder) {
		return file
	}
	return folder
}

// SafeToExpose returns the given folders, without those that do not exist or that would expose too much to a
// confined program (see [IsTooBroadToExpose]).
func SafeToExpose(folders []string) []string {
	return slices.DeleteFunc(slices.Clone(folders), func(folder string) bool {
		_, err := os.Stat(folder)
		return err != nil || IsTooBroadToExpose(folder)
	})
}

// IsTooBroadToExpose reports whether letting a program read folder would expose a home directory, all temporary
// files (which include other submissions) or the whole system.
func IsTooBroadToExpose(folder string) bool {
	if parent := filepath.Dir(folder); parent == "/home" || parent == "/Users" {
		return true
	}
	return slices.ContainsFunc(privateFolders(), func(private string) bool { return osfile.Within(private, folder) })
}

func privateFolders() []string {
	private := []string{"/tmp", "/home", "/root", "/Users", os.TempDir()}
	if home, err := os.UserHomeDir(); err == nil {
		private = append(private, home)
	}
	if settings, err := os.UserConfigDir(); err == nil { // it may hold tokens
		private = append(private, settings)
	}
	for _, folder := range slices.Clone(private) {
		if resolved, err := filepath.EvalSymlinks(folder); err == nil {
			private = append(private, resolved)
		}
	}
	return private
}

// MinimalPaths returns paths in sorted order. It drops those that are empty, repeated, inside another of
// the paths, or among systemFolders, which every program may read anyway.
func MinimalPaths(paths []string) []string {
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

// PathToExpose returns the path to make readable for a program that uses file. That is the file's
// folder, unless file is itself a folder or its folder would expose too much.
func PathToExpose(file string) string {
	if IsFolder(file) {
		return file
	}
	return folderOrFile(filepath.Dir(file), file)
}

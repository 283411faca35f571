// Package fileinfo answers questions about files and folders, which may be untrusted: what kind they
// are, what they contain, and whether a confined program may read them.
package fileinfo

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
)

// These limits on the size of a submission are far above what a real program needs.
const (
	MaxEntries = 20_000
	MaxDepth   = 40
)

// MaxSourceText is the maximum number of bytes that are read from one source file.
const MaxSourceText = 1 << 20

// IsFile reports whether a path is a regular file, following links.
func IsFile(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular()
}

// HasContent reports whether a path is a regular file that is not empty, following links.
func HasContent(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular() && info.Size() > 0
}

// IsFolder reports whether a path is a folder, following links.
func IsFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// TextOf returns up to MaxSourceText bytes of a regular file, or "". It decodes UTF-16.
func TextOf(file string) string {
	if !IsFile(file) {
		return ""
	}
	// A read error is ignored here, because the compiler later reports any file that it cannot read.
	text, _ := osfile.ReadStart(os.Open, file, MaxSourceText)
	if IsUTF16(text) {
		text = inputfile.Decode(text)
	}
	return string(text)
}

// IsTruncated reports whether text, a result of [TextOf], may be only the start of its file.
func IsTruncated(text string) bool { return len(text) >= MaxSourceText }

// FindUpward returns the nearest folder, from dir upwards, that contains name.
func FindUpward(dir, name string) (string, bool) {
	for {
		if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
			return dir, true
		}
		if filepath.Dir(dir) == dir {
			return "", false
		}
		dir = filepath.Dir(dir)
	}
}

// NamesIn lists a folder. The names of subfolders end with a slash.
func NamesIn(folder string) []string {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil
	}
	var names []string
	for _, entry := range entries {
		name := entry.Name()
		if entry.IsDir() {
			name += "/"
		}
		names = append(names, name)
	}
	return names
}

// Stem returns the last element of a slash-separated path, without its extension.
func Stem(name string) string {
	base := path.Base(name)
	return strings.TrimSuffix(base, path.Ext(base))
}

// Recursive is the argument with which [FilesBelow] also searches subfolders.
const Recursive = true

// FilesBelow lists the files in folder whose names the given function accepts. If recursive is
// true, it also searches the subfolders, unless folder is a home directory or similarly broad (see
// [IsTooBroadToExpose]). It stops after visiting MaxEntries files and folders.
func FilesBelow(folder string, recursive bool, wanted func(name string) bool) []string {
	var files []string
	recursive, visited := recursive && !IsTooBroadToExpose(folder), 0
	_ = filepath.WalkDir(folder+string(filepath.Separator), func(file string, entry fs.DirEntry, err error) error {
		if visited++; err != nil || visited == 1 { // the first visit is folder itself
			return nil
		}
		hidden := IsHiddenFromBuilds(entry.Name())
		switch {
		case visited > MaxEntries:
			return fs.SkipAll
		case entry.IsDir() && (!recursive || hidden):
			return fs.SkipDir
		case !hidden && wanted(entry.Name()) && IsFile(file):
			files = append(files, file)
		}
		return nil
	})
	return files
}

// IsHiddenFromBuilds reports whether the search for a program's files skips a name. It does not skip every folder of
// dependencies, because a program may include a header or load a module from one such as vendor.
func IsHiddenFromBuilds(folder string) bool {
	return strings.HasPrefix(folder, ".") || folder == "node_modules"
}

// TooDeep reports whether a relative path is nested more deeply than a submission may be.
func TooDeep(folder string) bool {
	return strings.Count(folder, "/") >= MaxDepth
}

// RelativeToWorkDir converts an absolute path to one that is relative to the current directory, if possible.
func RelativeToWorkDir(path string) string {
	here, _ := os.Getwd()
	if relative, err := filepath.Rel(here, path); err == nil {
		return relative
	}
	return path
}

// Relative returns the slash-separated path from folder to file. Both must be absolute, or both relative.
func Relative(folder, file string) string {
	name, _ := filepath.Rel(folder, file)
	return filepath.ToSlash(name)
}

// Package sourceline reads the source lines that runtimes and compilers name: in stack traces,
// in warnings, and where a program is stopped in an endless loop. A language's row in package
// toolchain/internal/lang selects the readers that apply to it.
//
// All input is untrusted. A Line is always an existing line of a regular file in the program's
// folder.
package sourceline

import (
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// Limits on the work that hostile output can cause.
const (
	maxFrames        = 100
	maxFileSize      = 1 << 20
	maxFolderEntries = 20000
)

// Frame is a source line as a tool names it, which need not exist.
type Frame struct {
	File string // absolute, relative to the program's folder, or as Java and Go name files
	Line int    // 0 if the number is out of range
}

// Line is a line of one of the program's own files.
type Line struct {
	File   string // relative to the program's folder, with slashes
	Number int
	Text   string
}

// FirstOwn returns the first of the frames that is a line of the program in folder.
func FirstOwn(folder string, frames ...Frame) (Line, bool) {
	java := sync.OnceValue(func() []string { return javaFiles(folder) })
	for _, frame := range frames[:min(len(frames), maxFrames)] {
		name := OwnName(folder, frame.File)
		if path.Ext(name) == ".java" {
			// The package may be below any folder, and javac does not require a file to be in it.
			name = ClosestFile(java(), name)
		}
		if lines := OwnLines(folder, name); frame.Line >= 1 && frame.Line <= len(lines) {
			return Line{name, frame.Line, strings.TrimRight(lines[frame.Line-1], "\r\n")}, true
		}
	}
	return Line{}, false
}

// OwnName returns the name of a file relative to folder.
func OwnName(folder, file string) string {
	name := strings.TrimPrefix(strings.TrimPrefix(filepath.ToSlash(file), filepath.ToSlash(folder)+"/"), "./")
	if path.Ext(name) != ".go" {
		return name
	}
	// With -trimpath, Go replaces the folder with the module's path.
	for _, line := range OwnLines(folder, "go.mod") {
		if words := strings.Fields(line); len(words) >= 2 && words[0] == "module" {
			return strings.TrimPrefix(name, strings.Trim(words[1], `"`)+"/")
		}
	}
	return name
}

// framesMatching returns the matches of a pattern whose groups are the file and the line.
func framesMatching(pattern, text string) []Frame {
	var frames []Frame
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(strings.ReplaceAll(text, "\r\n", "\n"), -1) {
		frames = append(frames, Frame{match[1], lineNumber(match[2])})
	}
	return frames
}

func lineNumber(digits string) int {
	line, err := strconv.Atoi(digits)
	if err != nil {
		return 0
	}
	return line
}

// HasPathSuffix reports whether the last elements of a path with slashes are suffix.
func HasPathSuffix(file, suffix string) bool { return strings.HasSuffix("/"+file, "/"+suffix) }

// ClosestFile returns the first of the files that shares the most trailing path elements with
// name, or "" if none has its base name.
func ClosestFile(files []string, name string) string {
	for suffix, more := name, true; more; _, suffix, more = strings.Cut(suffix, "/") {
		if at := slices.IndexFunc(files, func(file string) bool { return HasPathSuffix(file, suffix) }); at >= 0 {
			return files[at]
		}
	}
	return ""
}

// javaFiles lists the Java sources in folder, the least nested first.
func javaFiles(folder string) []string {
	var files []string
	entries := 0
	_ = fs.WalkDir(os.DirFS(folder), ".", func(name string, _ fs.DirEntry, err error) error {
		if entries++; entries > maxFolderEntries {
			return fs.SkipAll
		}
		if err == nil && path.Ext(name) == ".java" {
			files = append(files, name)
		}
		return nil // skip unreadable entries
	})
	slices.SortStableFunc(files, func(a, b string) int { return strings.Count(a, "/") - strings.Count(b, "/") })
	return files
}

// OwnLines returns the lines of a regular file in folder. It returns none for a name
// that leaves the folder, passes through a link, or belongs to a bundled library.
func OwnLines(folder, name string) []string {
	if !fs.ValidPath(name) || !filepath.IsLocal(name) {
		return nil
	}
	file := folder
	var info fs.FileInfo
	for element := range strings.SplitSeq(name, "/") {
		var err error
		file = filepath.Join(file, element)
		if info, err = os.Lstat(file); err != nil || info.Mode()&fs.ModeSymlink != 0 ||
			slices.Contains([]string{"node_modules", "site-packages", "vendor"}, element) {
			return nil
		}
	}
	if !info.Mode().IsRegular() {
		return nil
	}
	opened, err := os.OpenInRoot(folder, name)
	if err != nil {
		return nil
	}
	defer opened.Close()
	text, err := io.ReadAll(io.LimitReader(opened, maxFileSize))
	if err != nil {
		return nil
	}
	return slices.Collect(strings.Lines(string(text)))
}

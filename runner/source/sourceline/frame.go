// Package sourceline finds the source lines of a program that a stack trace or a compiler warning
// refers to. It can also find the line of an endless loop. The table of languages in
// runner/toolchain/internal/lang says which functions of this package apply to each language.
//
// All input is untrusted. A [Line] always refers to an existing line of a regular file in the program's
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

	"isrgrade/internal/osfile"
)

// These limits bound the work that a hostile program can cause through its output or its files.
const (
	maxFrames        = 100
	maxFileSize      = 1 << 20
	maxFolderEntries = 20000
)

// A Frame is a file name and a line number, as a runtime or compiler printed them. The file and the
// line may not exist.
type Frame struct {
	File string // absolute, or relative to the program's folder, or beginning with a Java package or Go module
	Line int    // 0 if the number is out of range
}

// Line is a line of one of the program's own files.
type Line struct {
	File   string // relative to the program's folder, with slashes
	Number int
	Text   string
}

// FirstProgramLine returns the line of the first frame that points into the program's own files, which are
// those in folder. It reports false if no frame does.
func FirstProgramLine(folder string, frames ...Frame) (Line, bool) {
	javaSources := sync.OnceValue(func() []string { return javaFiles(folder) })
	for _, frame := range frames[:min(len(frames), maxFrames)] {
		name := RelativeName(folder, frame.File)
		if path.Ext(name) == ".java" {
			// A Java frame names a file by its package. The package's directory may be at any depth,
			// and javac does not even require the file to be in that directory, so take the best match.
			name = ClosestFile(javaSources(), name)
		}
		if lines := ReadLines(folder, name); frame.Line >= 1 && frame.Line <= len(lines) {
			return Line{name, frame.Line, strings.TrimRight(lines[frame.Line-1], "\r\n")}, true
		}
	}
	return Line{}, false
}

// RelativeName converts the file name in a [Frame] to a name relative to folder, the program's folder.
func RelativeName(folder, file string) string {
	name := strings.TrimPrefix(strings.TrimPrefix(filepath.ToSlash(file), filepath.ToSlash(folder)+"/"), "./")
	if path.Ext(name) != ".go" {
		return name
	}
	// In a program built with -trimpath, file names begin with the module path instead of the folder.
	for _, line := range ReadLines(folder, "go.mod") {
		if words := strings.Fields(line); len(words) >= 2 && words[0] == "module" {
			return strings.TrimPrefix(name, strings.Trim(words[1], `"`)+"/")
		}
	}
	return name
}

// framesMatching returns a frame for each match of pattern in text. The pattern's first group must
// match the file name, and its second group the line number.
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

// HasPathSuffix reports whether the slash-separated path file ends with the whole path elements in
// suffix.
func HasPathSuffix(file, suffix string) bool { return strings.HasSuffix("/"+file, "/"+suffix) }

// ClosestFile returns the file that has the most trailing path elements in common with name. If several
// tie, it returns the first. It returns "" if no file has the same base name.
func ClosestFile(files []string, name string) string {
	// Try name, then name without its first element, and so on.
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

// ReadLines returns the lines of a regular file in folder. It returns nil if name leads outside the
// folder, passes through a symbolic link, or is in a directory of third-party code such as
// node_modules.
func ReadLines(folder, name string) []string {
	if !fs.ValidPath(name) || !filepath.IsLocal(name) {
		return nil
	}
	file := folder
	var info fs.FileInfo
	for element := range strings.SplitSeq(name, "/") {
		var err error
		file = filepath.Join(file, element)
		if info, err = os.Lstat(file); err != nil || info.Mode()&fs.ModeSymlink != 0 ||
			osfile.IsDependencyFolder(element) {
			return nil
		}
	}
	if !info.Mode().IsRegular() {
		return nil
	}
	f, err := os.OpenInRoot(folder, name)
	if err != nil {
		return nil
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, maxFileSize))
	if err != nil {
		return nil
	}
	return slices.Collect(strings.Lines(string(text)))
}

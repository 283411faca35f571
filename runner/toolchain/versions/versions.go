// Package versions has the one list of the versions that assignments are written for, and the scripts that install
// them. The exported autograders, the image and our own CI all run these scripts.
package versions

import (
	"embed"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/internal/textfmt"
)

// Files holds the list, versions.txt, and the scripts install.sh and missing.sh, which must be in one folder.
//
//go:embed versions.txt install.sh missing.sh
var Files embed.FS

//go:embed versions.txt
var list string

// A Release is one version of a language or a build tool.
type Release struct {
	Name    string // such as "Node.js"
	Version string // numbers and dots
}

func (r Release) String() string { return r.Name + " " + r.Version }

// All returns the list.
func All() []Release {
	var all []Release
	for line := range strings.Lines(list) {
		if fields := strings.Fields(line); len(fields) > 0 && fields[0] != "#" {
			all = append(all, Release{fields[0], fields[1]})
		}
	}
	return all
}

// Text returns the list for a sentence, as in "Python 3.9, Go 1.2 and Rust 1.3".
func Text() string {
	var names []string
	for _, release := range All() {
		names = append(names, release.String())
	}
	return textfmt.JoinAnd(names)
}

// Listed returns the release of the list with the given name. It returns the zero value if there is none.
func Listed(name string) Release {
	for _, release := range All() {
		if release.Name == name {
			return release
		}
	}
	return Release{}
}

// Parse returns the release of the named tool, given the first line that it prints about its version. It reports false
// if the line has no version. For GCC it also does so for another compiler, since macOS installs Clang as gcc.
func Parse(name, line string) (Release, bool) {
	before := `(?:^v|[ "]|go)`
	if name == "GCC" {
		before = `\) ` // GCC prints its name, its packager in parentheses, and then its version.
	}
	match := regexp.MustCompile(before + `(\d+(?:\.\d+)*)`).FindStringSubmatch(line)
	if match == nil {
		return Release{}, false
	}
	return Release{name, match[1]}, true
}

// IsOlder reports whether r is older than the listed release of the same name.
func (r Release) IsOlder() bool { return Compare(r.Version, Listed(r.Name).Version) < 0 }

// IsDowngrade reports whether the version in a tool's line is lower now than it was before. It reports false if
// either line has no version.
func IsDowngrade(before, now string) bool {
	for _, name := range []string{"GCC", "any other tool"} {
		was, hadVersion := Parse(name, before)
		if is, hasVersion := Parse(name, now); hadVersion && hasVersion {
			return Compare(is.Version, was.Version) < 0
		}
	}
	return false
}

// Compare compares two versions number by number. The result is negative if a is older.
func Compare(a, b string) int { return slices.Compare(numbers(a), numbers(b)) }

func numbers(version string) []int {
	var all []int
	for part := range strings.SplitSeq(version, ".") {
		number, _ := strconv.Atoi(part) // Anything else counts as 0.
		all = append(all, number)
	}
	return all
}

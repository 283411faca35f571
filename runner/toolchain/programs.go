package toolchain

import (
	"path/filepath"
	"slices"

	"isrgrade/internal/lists"
	"isrgrade/runner/source/scan"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/programs"
)

// Program is one of the programs in a folder. Its field Name is the main file or the project's manifest, as a
// slash-separated path relative to the folder. The other fields show how likely it is to be the solution.
type Program = programs.Program

// Programs lists the programs in a folder, the likeliest first. For a file it returns that file, if
// it is a program. It runs nothing.
func Programs(folder string) []Program { return programs.Find(folder) }

// Fallbacks lists what else could be run in a folder, besides found, the result of [Programs]: backups such as
// leader.c.bak, other executable files, and variants of the programs that may use the output of an earlier build
// (Prebuilt). All are marked Minor, that is, unlikely to be the solution.
func Fallbacks(folder string, found []Program) []Program { return programs.Fallbacks(folder, found) }

// Sources lists a folder's source files, for reports that must point to a file. The names are
// slash-separated and relative to the folder. Files of the named language come first. Among those, the
// files listed in preferred come first, followed by the likeliest main file. Sources returns nil if
// folder is not a folder.
func Sources(folder, languageName string, preferred []string) []string {
	return programs.Sources(folder, languageName, preferred)
}

// LanguagesOf returns the languages of some files, and of the sources in some folders.
func LanguagesOf(paths ...string) (names []string) {
	for _, path := range paths {
		for _, file := range append(Sources(path, "", nil), path) {
			if l, known := lang.OfFile(file); known {
				names = lists.AppendNew(names, l.Name)
			}
		}
	}
	return names
}

// IsSource reports whether a file is named like a source of a known language, a header or a Makefile.
func IsSource(name string) bool {
	_, known := lang.OfFile(name)
	return known || lang.IsHeader(name) || filepath.Base(name) == "Makefile"
}

// IsRunnableJar reports whether a file is a .jar with a main class.
func IsRunnableJar(file string) bool { return fileinfo.IsRunnableJar(file) }

// IsTest reports whether a slash-separated path is named like a test, as tests/a.c and LeaderTest.java are.
func IsTest(name string) bool { return fileinfo.IsTest(name) }

// IsGrader reports whether a slash-separated path is named like the executable of isrgrade.
func IsGrader(name string) bool { return fileinfo.IsGrader(name) }

// CommentsOf returns the comment syntax of the sources or headers with an extension such as ".py". It
// reports false if no language has that extension.
func CommentsOf(extension string) (scan.Comments, bool) {
	l, known := lang.Find(func(l lang.Language) bool {
		return slices.Contains(l.Extensions, extension) || slices.Contains(l.Headers, extension)
	})
	return l.Comments, known
}

// CodeOf returns the text of the named source without its comments, and without strings that could be taken for code.
func CodeOf(name, text string) string {
	l, _ := lang.OfFile(name)
	return l.Code(text)
}

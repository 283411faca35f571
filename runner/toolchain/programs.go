package toolchain

import (
	"path/filepath"
	"slices"

	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/programs"
)

// Program is one of the programs in a folder. Its field Name is the main file or the project's manifest, as a
// slash-separated path relative to the folder. The other fields show how likely it is to be the solution:
//
//   - Default is set for the program that [Prepare] chooses by file names and manifests alone.
//   - Minor is set for a file that is probably a test, a module or a part of a project.
//   - Project is set for the only main file of a project, and is that project's Name.
//   - Own is set for what is probably the student's own solution: a project, or a source named main or leader, at the
//     top of the folder.
//   - TestOrBackup is set if the path says that it is a test, a copy or build output.
//   - Prebuilt is set for a binary, and for a program that may use the binaries and object files in its folder.
type Program programs.Program

// Programs lists the programs in a folder, the likeliest first. For a file it returns that file, if
// it is a program. It runs nothing.
func Programs(folder string) []Program { return convert[Program](programs.Find(folder)) }

// Fallbacks lists what else could be run in a folder, besides found, the result of [Programs]: backups such as
// leader.c.bak, other executable files, and variants of the programs that may use the output of an earlier build
// (Prebuilt). All are marked Minor, that is, unlikely to be the solution.
func Fallbacks(folder string, found []Program) []Program {
	return convert[Program](programs.Fallbacks(folder, convert[programs.Program](found)))
}

func convert[To, From Program | programs.Program](all []From) []To {
	var converted []To
	for _, p := range all {
		converted = append(converted, To(p))
	}
	return converted
}

// Compare orders programs by their names and contents, the likeliest solution first.
func (p Program) Compare(other Program) int {
	return programs.Program(p).Compare(programs.Program(other))
}

// HasMainName reports whether p is a project, or has a usual name for a main file, such as main.py.
func (p Program) HasMainName() bool { return programs.Program(p).HasMainName() }

// Paths returns the files and folders that make up a program that [Programs] has found in folder. For a project, that is
// the project's folder. Otherwise it is the main file and the files that it uses.
func (p Program) Paths(folder string) []string { return programs.Program(p).Paths(folder) }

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

// IsTest reports whether a slash-separated path is named like a test, as tests/a.c and LeaderTest.java are.
func IsTest(name string) bool { return fileinfo.IsTest(name) }

// IsGrader reports whether a slash-separated path is named like the executable of isrgrade.
func IsGrader(name string) bool { return fileinfo.IsGrader(name) }

// Comments is the comment syntax of a language. Each field is empty if the language has no such comment.
type Comments struct {
	Line                 []string // the markers that start a comment up to the end of the line
	BlockStart, BlockEnd string
}

// CommentsOf returns the comment syntax of the sources or headers with an extension such as ".py". It
// reports false if no language has that extension.
func CommentsOf(extension string) (Comments, bool) {
	l, known := lang.Find(func(l lang.Language) bool {
		return slices.Contains(l.Extensions, extension) || slices.Contains(l.Headers, extension)
	})
	return Comments(l.Comments), known
}

// CodeOf returns the text of the named source without its comments, and without strings that could be taken for code.
func CodeOf(name, text string) string {
	l, _ := lang.OfFile(name)
	return l.Code(text)
}

package program

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain"
)

// Sources lists the source files of a submission that is a folder, with the main file first. The result r says which program
// was chosen and in which language it is; if it does not, the likeliest program is taken.
func Sources(submission toolchain.Submission, r result.Result) []string {
	folder := Name(submission)
	if info, err := os.Stat(folder); err != nil || !info.IsDir() {
		return r.Sources
	}
	if len(r.Sources) > 0 {
		graded := r.Sources[0]
		sources := toolchain.Sources(folder, r.Language, []string{graded})
		file := filepath.Join(folder, graded)
		if !toolchain.IsSource(file) && osfile.IsFile(file) && toolchain.Programs(file) != nil { // an executable
			return slices.Insert(sources, 0, graded)
		}
		return sources
	}
	var likeliest []string
	if found := toolchain.Programs(folder); len(found) > 0 {
		likeliest = []string{found[0].Name}
	}
	return toolchain.Sources(folder, r.Language, likeliest)
}

// MainFile returns the submission with its main file (see [Sources]) in place of a folder.
func MainFile(submission toolchain.Submission, r result.Result) toolchain.Submission {
	if submission.Command != nil {
		return submission
	}
	if entryPoint := Name(submission); entryPoint != submission.Path {
		submission.Path = entryPoint
	} else if sources := Sources(submission, r); len(sources) > 0 {
		submission.Path = filepath.Join(submission.Path, sources[0])
	}
	return submission
}

// WithMainMethod returns the file to check in place of path. That is path itself, unless it is a Java file without a main
// method that a program beside it uses.
func WithMainMethod(path string) string {
	for _, main := range javaProgramsBeside(path) {
		isPath := func(used string) bool { return osfile.SameFile(used, path) }
		if slices.ContainsFunc(main.Paths(filepath.Dir(path)), isPath) {
			return filepath.Join(filepath.Dir(path), main.Name)
		}
	}
	return path
}

// javaProgramsBeside returns the Java programs in the folder of a Java file, the likeliest first. It returns none if the file
// is a program itself.
func javaProgramsBeside(path string) []toolchain.Program {
	if filepath.Ext(path) != ".java" {
		return nil
	}
	text, err := inputfile.Read(path, cases.MaxFileSize)
	if err != nil || regexp.MustCompile(`(?m)^[^/*\n]*\bvoid\s+main\s*\(`).Match(text) {
		return nil
	}
	found := toolchain.Programs(filepath.Dir(path))
	if slices.ContainsFunc(found, func(p toolchain.Program) bool { return p.Name == filepath.Base(path) && !p.Minor }) {
		return nil
	}
	return slices.DeleteFunc(found, func(p toolchain.Program) bool { return p.Minor || filepath.Ext(p.Name) != ".java" })
}

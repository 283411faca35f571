package intake

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/runner/source/portability"
	"isrgrade/runner/toolchain"
)

// This file warns the instructor (with a [result.Doubt]) of files that were not graded but may be programs. An
// attempt is the files handed in at one time, and its parts are its folders and unpacked archives.

// maxListed is how many files or attempts of one kind are listed for the instructor.
const maxListed = 3

// firstN returns the first n elements of s, or all if there are fewer.
func firstN[S ~[]E, E any](s S, n int) S { return s[:min(len(s), n)] }

// doubts returns a note for the instructor about each file that may hold a program but cannot be opened
// or run.
func (a attempt) doubts() []result.Doubt {
	var doubts []result.Doubt
	for _, file := range a.unopened {
		doubts = append(doubts, result.Doubt{Kind: result.DoubtUnused, Text: fmt.Sprintf("%s was not opened: %s", cmp.Or(file.name, "an upload"), file.err.What)})
	}
	for _, file := range a.leftOut {
		if toolchain.IsSource(file.name) && path.Base(file.name)[0] != '.' && len(doubts) < maxDoubts {
			doubts = append(doubts, result.Doubt{Kind: result.DoubtUnused, Text: "a source was left out: " + file.err.What})
		}
	}
	return slices.Concat(doubts,
		a.unusedFiles(isUnsupportedSource, "may be a program, but isrgrade cannot run that kind of file"),
		a.unusedFiles(isSourceWithoutExtension, "looks like source code, but its name has no language's extension"))
}

// sourcesWithoutProgram is called on the attempts that are newer than the graded one and contain no program. It returns a note
// for the instructor on each source file in them, such as a header, because the student may have meant to add that file to the
// graded attempt.
func (a attempt) sourcesWithoutProgram() []result.Doubt {
	isSource := func(file string) bool { return toolchain.IsSource(sourceName(file)) }
	return a.unusedFiles(isSource, "was not used: it is in a later attempt, which has no program")
}

// unusedFiles returns a note for the instructor on each file of the attempt for which match returns true, but at most
// maxListed for each folder or archive. The note is the file's name followed by reason.
func (a attempt) unusedFiles(match func(file string) bool, reason string) []result.Doubt {
	var doubts []result.Doubt
	for _, part := range a.parts {
		for _, name := range part.filesWhere(match) {
			doubts = append(doubts, result.Doubt{Kind: result.DoubtUnused, Text: name + " " + reason})
		}
	}
	return doubts
}

// filesWhere returns the names of up to maxListed files that match, outside the folders of dependencies.
func (p Part) filesWhere(match func(file string) bool) []string {
	var names []string
	_ = filepath.WalkDir(p.Path, func(file string, entry fs.DirEntry, err error) error {
		if err != nil || len(names) == maxListed {
			return fs.SkipAll
		}
		relative, _ := filepath.Rel(p.Path, file)
		base := entry.Name()
		isSkipped := osfile.IsOptionalFolder(base) || osfile.IsToolFolder(base) || base == "gradle"
		if entry.IsDir() && relative != "." && isSkipped {
			return fs.SkipDir
		}
		if relative == "." {
			relative = entry.Name()
		}
		if !entry.IsDir() && match(file) {
			names = append(names, path.Join(p.Label, filepath.ToSlash(relative)))
		}
		return nil
	})
	return names
}

// isUnsupportedSource reports whether a file is named like a program in a well-known language that is not
// in the table of languages.
func isUnsupportedSource(file string) bool {
	return portability.IsOtherLanguage(file) && !toolchain.IsSource(file) && !toolchain.IsRunnableJar(file)
}

// isSourceWithoutExtension reports whether a file without an extension, or with only .txt, looks like source code. It returns
// false for build files such as Makefile, which are never the program, and for scripts with a #! line, which can be run
// without an extension.
func isSourceWithoutExtension(file string) bool {
	name := strings.ToLower(filepath.Base(file))
	if filepath.Ext(strings.TrimSuffix(name, ".txt")) != "" || strings.HasSuffix(name, "file") || name == "cmakelists.txt" {
		return false
	}
	text, err := readFileStart(file)
	return err == nil && bytes.IndexByte(text, 0) < 0 && !bytes.HasPrefix(text, []byte("#!")) && looksLikeCode(text)
}

// looksLikeCode reports whether text has at least ten non-empty lines, and at least a third of them end in punctuation typical
// of code, such as ";" or "{". Few lines of prose end that way, and no line of a trace (a program's input).
func looksLikeCode(text []byte) bool {
	const minLines = 10
	all, code := 0, 0
	for line := range bytes.Lines(text) {
		if line = bytes.TrimSpace(line); len(line) == 0 {
			continue
		}
		all++
		if strings.IndexByte(";:{})]", line[len(line)-1]) >= 0 {
			code++
		}
	}
	return all >= minLines && 3*code >= all
}

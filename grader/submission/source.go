package submission

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/internal/osfile"
	"isrgrade/reference"
	"isrgrade/runner/source/sourceline"
	"isrgrade/runner/toolchain"
)

// sourceFile is the source text of a submission, which is searched for words to guess what the program was written for. The
// zero value means that there is no single source file to read.
type sourceFile struct {
	name         string
	text         []byte
	courseFolder string // the folder of the course "Build Kafka" that holds the file, or ""
}

// maxSourceBytes is how much of a source file is read, in bytes.
const maxSourceBytes = 1 << 20

// maxSourceFiles is how many source files of a program are read.
const maxSourceFiles = 20

// sourceOf reads a single file or the entry point of a course folder.
func sourceOf(path string) sourceFile {
	folder := filepath.Dir(path)
	if inner, found := toolchain.CourseFolder(path); found {
		course, _, _ := toolchain.ReadCourse(inner) // the build has already read this folder successfully
		folder, path = inner, filepath.Join(inner, course.Entrypoint)
	}
	if !isRegular(path) {
		return sourceFile{}
	}
	source := sourceFile{name: filepath.Base(path), text: readStart(path)}
	if _, found, _ := toolchain.ReadCourse(folder); found {
		source.courseFolder = folder
	}
	return source
}

// readStart returns the start of a file. It ignores errors, because the text is only searched for a cause of failure.
func readStart(path string) []byte {
	text, _ := osfile.ReadStart(os.Open, path, maxSourceBytes)
	return text
}

func (s sourceFile) mentions(word string) bool { return bytes.Contains(s.text, []byte(word)) }

// allSourcesOf returns the text of the source files in a program's folder, concatenated into one sourceFile without a
// name.
func allSourcesOf(program grader.Program) (all sourceFile) {
	if program.Folder == "" {
		return all
	}
	names := toolchain.Sources(program.Folder, program.Language, nil)
	for _, name := range names[:min(len(names), maxSourceFiles)] {
		all.text = append(all.text, strings.Join(sourceline.ReadLines(program.Folder, name), "\n")...)
	}
	return all
}

// hasCommandsOf reports whether the source mentions every command of the first model, and the first model
// has a command that the second lacks. Each model describes one track.
func (s sourceFile) hasCommandsOf(model, other *reference.Model) bool {
	isMissing := func(verb reference.Verb) bool { return !s.mentions(verb.Name) }
	return !slices.ContainsFunc(model.Grammar.Verbs, isMissing) && len(extraCommands(model, other)) > 0
}

// usesFieldNamesOf reports whether the source spells the output fields as the first model does and not as the
// second does. The two models use different dialects, so this identifies the
// dialect of a program that prints nothing.
func (s sourceFile) usesFieldNamesOf(model, other *reference.Model) bool {
	usesFirst, usesSecond := false, false
	for _, field := range model.Grammar.Replies[0].Fields {
		if word, otherWord := model.Word(field.Label), other.Word(field.Label); !strings.EqualFold(word, otherWord) {
			usesFirst, usesSecond = usesFirst || s.mentions(word+"="), usesSecond || s.mentions(otherWord+"=")
		}
	}
	return usesFirst && !usesSecond
}

// emptyFileHint returns a hint if the file has only blank lines and comments, and "" otherwise. It treats all
// lines that start with # or // as comments. That is safe for C, because a file with only preprocessor
// directives fails to build and never gets here.
func (s sourceFile) emptyFileHint() string {
	if s.name == "" || len(s.text) == maxSourceBytes {
		return ""
	}
	for line := range strings.Lines(string(s.text)) {
		line = strings.TrimSpace(line)
		if line != "" && !strings.HasPrefix(line, "#") && !strings.HasPrefix(line, "//") {
			return ""
		}
	}
	if len(bytes.TrimSpace(s.text)) == 0 {
		return "the file is empty"
	}
	return "the file is empty but for comments"
}

package toolchain

import (
	"bytes"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
)

// goFileName matches the file names that the go command accepts. Like other large patterns it is
// compiled on first use, because each sandbox supervisor is a new start of isrgrade.
var goFileName = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^[\p{L}\p{N}][\p{L}\p{N} ._-]*$`) })

func readyExecutable() language {
	return language{name: "executable", run: "{main}", handRun: "{./main}"}
}

// readyLanguage returns the row for a program that begins with head: that of its interpreter if it
// is known, and otherwise one that runs the file as it is.
func readyLanguage(head []byte) language {
	if kindOf(head) == scriptFile {
		if l, ok := interpretedBy(path.Base(shebang(head)[0])); ok {
			return l
		}
	}
	return readyExecutable()
}

// recognizeFile recognizes the only file of a build folder by its extension, its shebang or its
// first bytes.
func recognizeFile(w buildDir, subject, name string) (recipe, error) {
	file := filepath.Join(w.src, name)
	head, err := headOf(file)
	if err != nil {
		return recipe{}, fmt.Errorf("reading the copy: %w", err)
	}
	if isUTF16(head) { // compilers report each zero byte as an error
		return recipe{}, &UsageError{Subject: subject, What: "it is text in UTF-16", Remedy: "save it as UTF-8"}
	}
	if l, ok := languageOf(name); ok && !(l.secondary && isProgram(head)) {
		r := recipe{language: l, sources: []string{name}}
		if err := r.makeReadable(w); err != nil {
			return recipe{}, err
		}
		return properlyNamed(w, r)
	}
	r := recipe{language: readyLanguage(head), sources: []string{name}}
	switch kindOf(head) {
	case scriptFile:
		return r, nil
	case foreignFile:
		return recipe{}, &UsageError{Subject: subject, What: "it is a program for another kind of machine",
			Remedy: "hand in its source, or build it for this machine"}
	case nativeFile:
		return r, executableBit(file, subject)
	}
	return recipe{}, &UsageError{Subject: subject, What: "it is neither a program nor a source file of a known language",
		Remedy: "hand in a file with one of the extensions " + strings.Join(allExtensions(), " ") + ", an executable, or a script that begins with #!"}
}

// isUTF16 reports whether head begins with a UTF-16 byte order mark.
func isUTF16(head []byte) bool {
	return bytes.HasPrefix(head, []byte{0xff, 0xfe}) || bytes.HasPrefix(head, []byte{0xfe, 0xff})
}

func executableBit(file, subject string) error {
	info, err := os.Stat(file)
	if err != nil {
		return fmt.Errorf("reading the copy: %w", err)
	}
	if !isExecutable(info) && exeSuffix != "" {
		return &UsageError{Subject: subject, What: "it is a program without the extension " + exeSuffix, Remedy: "rename it"}
	}
	if !isExecutable(info) {
		return &UsageError{Subject: subject, What: "it is a program without the permission to be executed",
			Remedy: "give it that permission (chmod +x)"}
	}
	return nil
}

// makeReadable converts the copied sources to the encoding that the compiler expects. It does not
// follow links out of the copy.
func (r recipe) makeReadable(w buildDir) error {
	if r.language.readable == nil {
		return nil
	}
	copied, err := os.OpenRoot(w.src)
	if err != nil {
		return fmt.Errorf("reading the copy: %w", err)
	}
	defer copied.Close()
	for _, source := range r.sources {
		name := strings.TrimPrefix(filepath.Join(w.dir, source), w.src+string(filepath.Separator))
		text, err := copied.ReadFile(name)
		if err != nil {
			return fmt.Errorf("reading the copy: %w", err)
		}
		if readable := r.language.readable(text); !bytes.Equal(readable, text) {
			if err := copied.WriteFile(name, readable, 0o644); err != nil {
				return fmt.Errorf("changing the copy: %w", err)
			}
		}
	}
	return nil
}

// properlyNamed renames the copy of a source if its language requires another name.
func properlyNamed(w buildDir, r recipe) (recipe, error) {
	if r.language.fileName == nil {
		return r, nil
	}
	old := filepath.Join(w.src, r.sources[0])
	content, err := os.ReadFile(old)
	if err != nil {
		return recipe{}, fmt.Errorf("reading the copy: %w", err)
	}
	name := r.language.fileName(r.sources[0], content)
	if err := os.Rename(old, filepath.Join(w.src, name)); err != nil {
		return recipe{}, fmt.Errorf("renaming the copy: %w", err)
	}
	r.sources = []string{name}
	return r, nil
}

// goFile returns a name for the file that the go command accepts.
func goFile(name string, _ []byte) string {
	if goFileName().MatchString(name) && !strings.HasSuffix(name, "_test.go") {
		return name
	}
	return "main.go"
}

// shebang returns the interpreter and its arguments from the first line of a script, without env.
// The result has at least one element, which may be empty.
func shebang(head []byte) []string {
	line, _, _ := strings.Cut(strings.TrimPrefix(string(head), "#!"), "\n")
	words := strings.Fields(line)
	if len(words) > 1 && path.Base(words[0]) == "env" {
		words = words[1:]
		if len(words) > 1 && words[0] == "-S" {
			words = words[1:]
		}
	}
	if len(words) == 0 {
		return []string{""}
	}
	return words
}

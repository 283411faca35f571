package lang

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
)

// OfFile returns the language of a file by its extension.
func OfFile(name string) (Language, bool) {
	return Find(func(l Language) bool { return l.MatchesFile(name) })
}

// IsHeader reports whether a file is named like a header of any language.
func IsHeader(name string) bool {
	_, found := Find(func(l Language) bool { return slices.Contains(l.Headers, path.Ext(name)) })
	return found
}

// Named returns the language with that name, or the zero Language.
func Named(name string) Language {
	l, _ := Find(func(l Language) bool { return l.Name == name })
	return l
}

// Find returns the first language in the table for which matches returns true.
func Find(matches func(Language) bool) (Language, bool) {
	rows := table()
	if at := slices.IndexFunc(rows, matches); at >= 0 {
		return rows[at], true
	}
	return Language{}, false
}

// OfSource returns the language of a source, header or script, or the zero Language.
func OfSource(file string) Language {
	if l, ok := OfFile(file); ok {
		return l
	}
	if l, ok := Find(func(l Language) bool { return slices.Contains(l.References.Extensions, filepath.Ext(file)) }); ok {
		return l
	}
	if !fileinfo.IsFile(file) {
		return Language{}
	}
	head, _ := fileinfo.HeadOf(file)
	if fileinfo.KindOf(head) != fileinfo.ScriptFile {
		return Language{}
	}
	if l, ok := InterpretedBy(filepath.Base(fileinfo.Shebang(head)[0])); ok {
		return l
	}
	return Named("Bash")
}

// InterpretedBy returns the language whose interpreter has that name, ignoring a version as in
// "python3.11".
func InterpretedBy(interpreter string) (Language, bool) {
	for _, l := range interpretedLanguages() {
		if l.Needs[0].HasName(interpreter) { // the first tool is the interpreter
			return l, true
		}
	}
	return Language{}, false
}

// OfProgram returns the language of a program whose file begins with head. For a script with a known
// interpreter, that is the interpreter's language. Otherwise it is a Language that executes the file,
// {main}, directly.
func OfProgram(head []byte) Language {
	if fileinfo.KindOf(head) == fileinfo.ScriptFile {
		interpreter := path.Base(fileinfo.Shebang(head)[0])
		if l, ok := InterpretedBy(interpreter); ok {
			return l
		}
		if interpreter == "dotnet" { // It would compile the file in every run.
			return Named("C#")
		}
	}
	return Language{Name: "executable", Run: "{main}", ManualRun: "{./main}"}
}

// NeedNamed returns the description of the tool with that name, from the table of languages. It skips bundled tools: the
// description of esbuild lists the name tsx, but only because esbuild is found through tsx. For an unknown tool, the
// description has no Probe (the command that asks a tool where it is installed), so the tool is never run outside the
// sandbox.
func NeedNamed(name string) installed.Need {
	for _, l := range All() {
		for _, n := range l.Needs {
			if n.HasName(name) && !n.Bundled {
				return n
			}
		}
	}
	return installed.Need{Role: name}
}

// InterpretersIn returns the interpreters that a shell script mentions.
func InterpretersIn(script string) []string {
	words := WordPattern().FindAllString(script, -1)
	var names []string
	for _, l := range All() {
		names = append(names, l.InterpreterNames...)
	}
	return slices.DeleteFunc(names, func(name string) bool { return !slices.Contains(words, name) })
}

// AllExtensions returns the extensions of all languages.
func AllExtensions() []string {
	var all []string
	for _, l := range All() {
		all = append(all, l.Extensions...)
	}
	return all
}

// MatchesFile reports whether a file name has one of the language's extensions.
func (l Language) MatchesFile(name string) bool {
	lower := strings.ToLower(name)
	return slices.ContainsFunc(l.Extensions, func(extension string) bool { return strings.HasSuffix(lower, extension) && lower != extension })
}

// IsNative reports whether the language compiles to an executable.
func (l Language) IsNative() bool { return l.Run == "{program}" }

// CompilerRole returns the role (the placeholder name, such as "cc") of the tool that builds the language.
func (l Language) CompilerRole() string {
	first, _, _ := strings.Cut(l.Build, " ")
	return strings.Trim(first, "{}")
}

package lang

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/machine"
)

// References describes how a source refers to other files, so that they can be copied with it.
// Without any rule, the string literals of a source are tried as file names.
type References struct {
	Extensions []string // of files that are only included, such as headers
	Shell      bool     // a source is a shell script, whose words are tried as file names
	// Loaded returns the files that a string in a statement such as require may mean. If it is nil,
	// the string is taken for a module name with dots.
	Loaded func(name string) []string
	// Imports calls add with the files that a source may import, relative to dir.
	Imports func(file, text string, add func(dir string, names ...string))
	// Root returns a further folder in which the main file's imports are resolved, if there is one.
	Root        func(file, text string) (string, bool)
	NodeModules bool     // a name without a leading dot is a package in node_modules
	Settings    []string // files above the main file that are copied too
	FromWorkDir bool     // a program may load files by a path relative to the working directory
	IncludePath string   // the variable that lists the folders of headers

	// The rest applies to a file that does not compile alone.

	// Declaration is a regular expression for top-level declarations, whose groups together are the
	// name. It finds the other sources that a file uses, if Language.Together is set.
	Declaration string
	WholeFolder bool   // the sources of one folder are a unit, and subfolders are not part of it
	Project     string // the manifest of a project that is built instead, if the file is in its src
}

// Module describes a manifest that lets a file import other folders, as go.mod does.
type Module struct {
	Manifest string
	BuildEnv []string                   // replaces Language.BuildEnv
	Files    func(root string) []string // lists the files of the module in root
	// UsedBy reports whether a file, relative to root, imports from that module.
	UsedBy func(root, file string) bool
}

// ModuleAbove returns the root of the module that dir is in, if the language has modules.
func (l Language) ModuleAbove(dir string) (string, bool) {
	if l.Module.Manifest == "" {
		return "", false
	}
	return fileinfo.Above(dir, l.Module.Manifest)
}

// InModule returns the row for sources that are in a module.
func (l Language) InModule() Language {
	l.BuildEnv = l.Module.BuildEnv
	return l
}

func cReferences() References {
	return References{
		Extensions:  []string{".h", ".hpp", ".hh", ".hxx", ".inc"},
		Loaded:      func(name string) []string { return []string{"include/" + name, "../include/" + name} },
		IncludePath: "CPATH",
		Declaration: declarationOfC,
	}
}

func nodeReferences(loaded func(name string) []string) References {
	return References{Loaded: loaded, NodeModules: true, Settings: []string{"package.json", "tsconfig.json"}}
}

func javaScriptFiles(name string) []string {
	return []string{name + ".js", name + ".json", name + "/index.js", name + "/package.json"}
}

func typeScriptFiles(name string) []string {
	return append(javaScriptFiles(name), strings.TrimSuffix(name, ".js")+".ts", name+"/index.ts")
}

// moduleImports follows the mod, use and require statements of Rust and Perl.
func moduleImports(file, text string, add func(dir string, names ...string)) {
	for _, match := range regexp.MustCompile(`(?m)^\s*(?:pub\S*\s+)?(?:mod|use|require)\s+([\w:]+)`).FindAllStringSubmatch(text, -1) {
		name := strings.ReplaceAll(match[1], "::", "/")
		add(filepath.Dir(file), name+".pm", name+".rs", name+"/mod.rs", fileinfo.Stem(file)+"/"+name+".rs", fileinfo.Stem(file)+"/"+name+"/mod.rs")
	}
}

// WordPattern matches a word that may be a path, a module or a class.
var WordPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`[\p{L}\p{N}_./+-]+`) })

// Declarations at the top level of a source; the first group that matched is the name.
const (
	declarationOfC  = `(?m)^(?:[A-Za-z_][\w:<>,*& \t]*?[\s*&:])?(\w+)\s*(?:\([^;{}]*\)[^;{}]*\{|(?:\[[^\]\n]*\])*\s*=)`
	declarationOfGo = `(?m)^(?:func\s*(?:\([^)]*\)\s*)?|(?:type|var|const)\s+)(\w+)|^(?:var|const|type)\s*\(\s*(\w+)`
	declarationOfVM = `(?m)\b(?:class|interface|enum(?:\s+class)?|record|struct|object)\s+(\w+)|^(?:\w+ )*(?:fun|val|var|typealias)\s+(?:[\w<>]+\.)?(\w+)`
)

// WithIncludeFolders lets the compiler find headers in the usual folders and on the user's path.
func (l Language) WithIncludeFolders() Language {
	if name := l.References.IncludePath; name != "" {
		l.BuildEnv = append(slices.Clip(l.BuildEnv), machine.PathVariable(name, append([]string{".", "include", "../include"}, machine.AbsolutePaths(os.Getenv(name))...)))
	}
	return l
}

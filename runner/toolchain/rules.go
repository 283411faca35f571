package toolchain

import (
	"path/filepath"
	"regexp"
	"strings"
	"sync"
)

// referenceRules describes how a source refers to other files, so that they can be copied with it.
// Without any rule, the string literals of a source are tried as file names.
type referenceRules struct {
	extensions []string // of files that are only included, such as headers
	shell      bool     // a source is a shell script, whose words are tried as file names
	// loaded returns the files that a string in a statement such as require may mean. If it is nil,
	// the string is taken for a module name with dots.
	loaded func(name string) []string
	// imports calls add with the files that a source may import, relative to dir.
	imports func(file, text string, add func(dir string, names ...string))
	// root returns a further folder in which the main file's imports are resolved, if there is one.
	root        func(file, text string) (string, bool)
	nodeModules bool     // a name without a leading dot is a package in node_modules
	settings    []string // files above the main file that are copied too
	fromWorkDir bool     // a program may load files by a path relative to the working directory
	includePath string   // the variable that lists the folders of headers

	// The rest applies to a file that does not compile alone.

	// declaration is a regular expression for top-level declarations, whose groups together are the
	// name. It finds the other sources that a file uses, if Language.Together is set.
	declaration string
	wholeFolder bool   // the sources of one folder are a unit, and subfolders are not part of it
	project     string // the manifest of a project that is built instead, if the file is in its src
}

// goStyleModule describes a manifest that lets a file import other folders, as go.mod does.
type goStyleModule struct {
	manifest string
	buildEnv []string                   // replaces Language.BuildEnv
	files    func(root string) []string // lists the files of the module in root
	// usedBy reports whether a file, relative to root, imports from that module.
	usedBy func(root, file string) bool
}

// moduleAbove returns the root of the module that dir is in, if the language has modules.
func (l language) moduleAbove(dir string) (string, bool) {
	if l.module.manifest == "" {
		return "", false
	}
	return above(dir, l.module.manifest)
}

// inModule returns the row for sources that are in a module.
func (l language) inModule() language {
	l.buildEnv = l.module.buildEnv
	return l
}

func cReferences() referenceRules {
	return referenceRules{
		extensions:  []string{".h", ".hpp", ".hh", ".hxx", ".inc"},
		loaded:      func(name string) []string { return []string{"include/" + name, "../include/" + name} },
		includePath: "CPATH",
		declaration: declarationOfC,
	}
}

func nodeReferences(loaded func(name string) []string) referenceRules {
	return referenceRules{loaded: loaded, nodeModules: true, settings: []string{"package.json", "tsconfig.json"}}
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
		add(filepath.Dir(file), name+".pm", name+".rs", name+"/mod.rs", stem(file)+"/"+name+".rs", stem(file)+"/"+name+"/mod.rs")
	}
}

// wordPattern matches a word that may be a path, a module or a class.
var wordPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`[\p{L}\p{N}_./+-]+`) })

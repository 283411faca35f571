package lang

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
)

// References describes how a source file refers to other files, so that those files can be copied with
// it. If no field is set, the string literals of the source are tried as file names.
type References struct {
	Extensions    []string // extensions of files that are only included, such as headers
	IsShellScript bool     // a source is a shell script, whose words are tried as file names
	// LoadCandidates returns the files that name may refer to, where name is the string in a statement
	// such as require("name"). If it is nil, the string is treated as a dotted module name.
	LoadCandidates func(name string) []string
	// Imports calls add with the files that a source may import, relative to dir.
	Imports func(file, text string, add func(dir string, names ...string))
	// ImportRoot returns a further folder in which the main file's imports are resolved, if there is one.
	ImportRoot       func(file, text string) (string, bool)
	NeedsExactCase   bool     // the name of a module must have its file's letter case even on Windows and macOS
	UsesNodeModules  bool     // a name without a leading dot is a package in node_modules
	ConfigFiles      []string // configuration files, in the main file's folder or above, to copy too
	LoadsFromWorkDir bool     // a program may load files by a path relative to the working directory
	IncludeVariable  string   // the environment variable that lists the folders of headers, such as CPATH

	// The remaining fields are used when a single file does not compile on its own.

	// DeclarationPattern is a regular expression for top-level declarations. Its groups, concatenated, give
	// the declared name. If Language.CompileTogether is set, it is used to find the other sources that a
	// file depends on.
	DeclarationPattern string
	FolderIsPackage    bool   // the sources of one folder are a unit, and subfolders are not part of it
	ProjectManifest    string // a manifest such as Cargo.toml; a file in its src folder is built with the project
}

// Module describes a manifest that lets a file import other folders, as go.mod does.
type Module struct {
	Manifest string
	BuildEnv []string                   // replaces Language.BuildEnv for a program in a module
	Files    func(root string) []string // lists the files of the module in root
	// UsedBy reports whether a file, relative to root, imports from that module.
	UsedBy func(root, file string) bool
}

// ModuleAbove returns the root of the module that dir is in, if the language has modules.
func (l Language) ModuleAbove(dir string) (string, bool) {
	if l.Module.Manifest == "" {
		return "", false
	}
	return fileinfo.FindUpward(dir, l.Module.Manifest)
}

// InModule returns a copy of l that builds sources that are part of a module.
func (l Language) InModule() Language {
	l.BuildEnv = l.Module.BuildEnv
	return l
}

func cReferences() References {
	return References{
		Extensions:         append([]string{".h", ".hpp", ".hh", ".hxx", ".inc"}, moduleExtensions()...),
		Imports:            cxxImports,
		LoadCandidates:     func(name string) []string { return []string{"include/" + name, "../include/" + name} },
		IncludeVariable:    "CPATH",
		DeclarationPattern: declarationOfC,
	}
}

func nodeReferences(loadCandidates func(name string) []string) References {
	return References{LoadCandidates: loadCandidates, UsesNodeModules: true, ConfigFiles: []string{"package.json", "tsconfig.json"}}
}

func javaScriptFiles(name string) []string {
	return []string{name + ".js", name + ".json", name + "/index.js", name + "/package.json"}
}

func typeScriptFiles(name string) []string {
	return append(javaScriptFiles(name), name+".ts", TypeScriptName(name), name+"/index.ts")
}

// moduleImports calls add with the files that the mod, use and require statements of a Rust or Perl
// source may refer to.
func moduleImports(file, text string, add func(dir string, names ...string)) {
	const start = `(?m)(?:^|[\];{}]|\*/)\s*` // a statement may follow an attribute, a comment or another statement
	statement := regexp.MustCompile(start + `(?:pub\b\s*(?:\([^)]*\)\s*)?)?(?:mod|use|require)\s+(?:r#)?([\w:]+)(\s*\{)?`)
	for _, match := range statement.FindAllStringSubmatch(text, -1) {
		name := strings.ReplaceAll(match[1], "::", "/")
		// An inline Rust module, mod name { ... }, may declare submodules. Their files are in a folder with the module's
		// name.
		if isInline := match[2] != "" && !strings.Contains(name, "/"); isInline {
			addRustFolder(filepath.Join(filepath.Dir(file), name), add)
			addRustFolder(filepath.Join(filepath.Dir(file), fileinfo.Stem(file), name), add)
		}
		add(filepath.Dir(file), name+".pm", name+".rs", name+"/mod.rs", fileinfo.Stem(file)+"/"+name+".rs", fileinfo.Stem(file)+"/"+name+"/mod.rs")
	}
}

func addRustFolder(folder string, add func(dir string, names ...string)) {
	for _, file := range fileinfo.FilesBelow(folder, fileinfo.Recursive, func(name string) bool { return filepath.Ext(name) == ".rs" }) {
		add(folder, fileinfo.Relative(folder, file))
	}
}

// WordPattern matches a word that may be a path, a module or a class.
var WordPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`[\p{L}\p{N}_./+-]+`) })

// These patterns match declarations at the top level of a source. The group that matches is the declared
// name.
const (
	declarationOfC        = `(?m)^(?:extern "C" +)?(?:[A-Za-z_][\w:<>,*& \t]*?[\s*&:])?(\w+)\s*(?:\([^;{}]*\)[^;{}]*\{|(?:\[[^\]\n]*\])*\s*=)`
	declarationOfGo       = `(?m)^(?:func\s*(?:\([^)]*\)\s*)?|(?:type|var|const)\s+)(\w+)|^(?:var|const|type)\s*\(\s*(\w+)`
	declarationOfJavaLike = `(?m)\b(?:class|interface|enum(?:\s+class)?|record|struct|object)\s+(\w+)|^(?:\w+ )*(?:fun|val|var|typealias)\s+(?:[\w<>]+\.)?(\w+)`
)

// HasHeaders reports whether the language's compiler searches folders for headers, as in C and C++.
func (l Language) HasHeaders() bool { return l.References.IncludeVariable != "" }

// WithIncludeFolders returns a copy of l whose compiler also looks for headers in the folders that the user's
// environment lists, as in CPATH.
func (l Language) WithIncludeFolders() Language {
	if name := l.References.IncludeVariable; os.Getenv(name) != "" {
		l.BuildEnv = append(slices.Clip(l.BuildEnv), installed.PathVariable(name, installed.AbsolutePaths(os.Getenv(name))))
	}
	return l
}

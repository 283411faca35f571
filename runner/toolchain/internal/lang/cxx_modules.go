package lang

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/lists"
	"isrgrade/runner/source/scan"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// This file finds the C++20 modules of a program. A compiler needs each module before any source that imports it.

var (
	// moduleDeclaration captures the word export, the module and its partition.
	moduleDeclaration = regexp.MustCompile(`(?m)^\s*(export\s+)?module\s+([\w.]+)\s*(:\s*[\w.]+)?\s*;`)
	// importDeclaration captures a module, a partition or a header of the standard library.
	importDeclaration = regexp.MustCompile(`(?m)^\s*(?:export\s+)?import\b\s*(:?\s*[\w.]+|<\w+>)\s*;`)
)

// moduleExtensions returns the extensions of files that hold only the interface of a module.
func moduleExtensions() []string { return []string{".cppm", ".ixx", ".cxxm", ".ccm"} }

// A moduleUnit is a source, with what it says about modules.
type moduleUnit struct {
	file       string
	provides   string // the module or partition that other sources can import from it, as in "log" and "log:end"
	implements string // the module whose interface is in another file
	imports    []string
}

func parseModuleUnit(file, text string) moduleUnit {
	unit := moduleUnit{file: file}
	if !strings.Contains(text, "import") && !strings.Contains(text, "module") {
		return unit
	}
	code := Language{Comments: scan.CComments(), Literals: scan.C}.Code(strings.TrimPrefix(text, "\ufeff"))
	withoutSpace := func(name string) string { return strings.Join(strings.Fields(name), "") }
	module := ""
	if match := moduleDeclaration.FindStringSubmatch(code); match != nil {
		module = match[2]
		if match[1] == "" && match[3] == "" {
			unit.implements, unit.imports = module, []string{module}
		} else {
			unit.provides = module + withoutSpace(match[3])
		}
	}
	for _, match := range importDeclaration.FindAllStringSubmatch(code, -1) {
		name := withoutSpace(match[1])
		if strings.HasPrefix(name, ":") {
			name = module + name
		}
		unit.imports = append(unit.imports, name)
	}
	return unit
}

// CXXModules describes the modules that a program uses.
type CXXModules struct {
	Units      []string // the files of its own modules, each after those that it imports
	Headers    []string // the headers of the standard library that it imports, as in "vector"
	ImportsStd bool
}

// FindCXXModules returns the modules that the given sources need. It looks for them in and below folder.
func FindCXXModules(folder string, sources []string) CXXModules {
	search := moduleSearch{folder: folder, visited: map[string]bool{}}
	for _, file := range sources {
		search.visit(parseModuleUnit(file, fileinfo.TextOf(file)))
	}
	// Nothing imports an implementation, so these come last. They may add further modules.
	for i := 0; i < len(search.provided); i++ {
		for _, unit := range search.allUnits() {
			if unit.implements == search.provided[i] && !search.isSpare(unit.file) {
				search.visit(unit)
			}
		}
	}
	return search.CXXModules
}

type moduleSearch struct {
	CXXModules
	folder   string
	all      []moduleUnit // nil until it is needed, because most programs have no module
	visited  map[string]bool
	provided []string
}

func (s *moduleSearch) isSpare(file string) bool {
	return fileinfo.IsTestBackupOrOutput(fileinfo.Relative(s.folder, file))
}

// allUnits returns the sources in the folder, with tests and backups last.
func (s *moduleSearch) allUnits() []moduleUnit {
	if s.all != nil {
		return s.all
	}
	const maxFiles = 300
	extensions := append(moduleExtensions(), ".cpp", ".cc", ".cxx")
	isSource := func(name string) bool { return slices.Contains(extensions, filepath.Ext(name)) }
	files := fileinfo.FilesBelow(s.folder, fileinfo.Recursive, isSource)
	spare := lists.Filter(files, s.isSpare)
	files = append(slices.DeleteFunc(files, s.isSpare), spare...)
	s.all = []moduleUnit{}
	for _, file := range files[:min(len(files), maxFiles)] {
		s.all = append(s.all, parseModuleUnit(file, fileinfo.TextOf(file)))
	}
	return s.all
}

// visit adds what a unit imports, and then the unit itself.
func (s *moduleSearch) visit(unit moduleUnit) {
	if s.visited[unit.file] {
		return
	}
	s.visited[unit.file] = true
	for _, name := range unit.imports {
		s.addImport(name)
	}
	// A second file of the same module is a copy, which the compiler must not get first.
	if unit.provides != "" && !slices.Contains(s.provided, unit.provides) {
		s.provided, s.Units = append(s.provided, unit.provides), append(s.Units, unit.file)
	} else if unit.implements != "" {
		s.Units = append(s.Units, unit.file)
	}
}

func (s *moduleSearch) addImport(name string) {
	switch {
	case name == "std" || name == "std.compat":
		s.ImportsStd = true
	case strings.HasPrefix(name, "<"):
		s.Headers = lists.AppendNew(s.Headers, strings.Trim(name, "<>"))
	case !slices.Contains(s.provided, name):
		all := s.allUnits()
		if at := slices.IndexFunc(all, func(unit moduleUnit) bool { return unit.provides == name }); at >= 0 {
			s.visit(all[at])
		}
	}
}

// cxxImports calls add with the files of the modules that a source needs, from its own folder and below.
func cxxImports(file, _ string, add func(dir string, names ...string)) {
	dir := filepath.Dir(file)
	for _, unit := range FindCXXModules(dir, []string{file}).Units {
		add(dir, fileinfo.Relative(dir, unit))
	}
}

package toolchain

import (
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/runner/source/portability"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/refs"
)

// libraryNote returns notes that name the libraries that the given files load, or nil. An interpreter finds the libraries
// that a student has installed, so the program works at home but not where it is graded. The argument boundary is as for
// [refs.Referenced], and folder is the user's folder that the files were copied from, or "".
func libraryNote(boundary, folder string, files ...string) []string {
	var names []string
	for _, file := range files {
		if main, err := filepath.Abs(file); err == nil {
			names = lists.AppendNew(names, librariesOf(main, boundary)...)
		}
	}
	if len(names) > 0 && folder != "" {
		own := modulesBelow(folder, lang.OfSource(files[0]))
		names = slices.DeleteFunc(names, func(name string) bool { return own[strings.ToLower(name)] })
	}
	var notes, libraries []string
	for _, name := range names {
		if reason := portability.PythonModule(name); reason != "" {
			notes = append(notes, "Remove the import of "+name+", or the program may get no points where it is graded: "+reason+".")
		} else {
			libraries = append(libraries, name)
		}
	}
	if len(libraries) == 0 {
		return notes
	}
	return append(notes, "The program loads "+failure.QuoteList(libraries)+", which the grader may lack; the program may then get no points. "+
		"Use only the standard library and your own files, unless your instructor allows more.")
}

// librariesOf returns the modules that a script and the files that it uses load, without the standard ones and its own.
func librariesOf(main, boundary string) []string {
	var loaded, own []string
	for _, file := range refs.Referenced(main, boundary).Paths {
		name, err := filepath.Rel(filepath.Dir(main), file)
		parts := strings.Split(filepath.ToSlash(strings.TrimSuffix(name, filepath.Ext(name))), "/")
		if err != nil || slices.Contains(parts, "node_modules") || slices.Contains(parts, "site-packages") {
			continue
		}
		l := lang.OfSource(file)
		if l.CourseID == "python" { // a module can be imported by the name of a package that the main file is in
			own = append(own, parts...)
			own = append(own, filepath.Base(filepath.Dir(file)))
		}
		if l.CourseID == "python" || l.References.UsesNodeModules {
			loaded = append(loaded, l.Libraries(l.WithoutComments(fileinfo.TextOf(file)))...)
		}
	}
	return slices.DeleteFunc(loaded, func(name string) bool { return slices.Contains(own, name) })
}

// modulesBelow returns the names, in lower case, of the user's own modules and packages below a folder. A Python
// program may put any subfolder on its path.
func modulesBelow(folder string, l lang.Language) map[string]bool {
	names := map[string]bool{}
	for _, file := range fileinfo.FilesBelow(osfile.AbsPath(folder), fileinfo.Recursive, l.MatchesFile) {
		file = strings.ToLower(file)
		if !strings.Contains(file, "site-packages") && !strings.Contains(file, "node_modules") {
			names[fileinfo.Stem(filepath.Base(file))] = true
			names[filepath.Base(filepath.Dir(file))] = true
		}
	}
	return names
}

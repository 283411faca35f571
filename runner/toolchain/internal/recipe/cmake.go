package recipe

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// This file reads from a plain CMakeLists.txt which sources make up an executable. It is plain if its only commands are
// cmake_minimum_required, project, set and add_executable. Only CMake can tell what any other means; see cmake_build.go.

const cmakeFile = "CMakeLists.txt"

// RecognizeCMake recognizes a folder whose plain CMakeLists.txt names the sources of an executable. Of several, it takes the one
// with a usual name for a main file, or else the first that is no test.
func RecognizeCMake(folder string) (Recipe, bool, error) {
	all := cmakeExecutables(folder)
	var mains []string
	for _, sources := range all {
		if !fileinfo.IsAside(sources[0]) {
			mains = append(mains, sources[0])
		}
	}
	if len(mains) == 0 {
		return Recipe{}, false, nil
	}
	lang.MoveMainFirst(mains, fileinfo.Stem)
	sources := all[slices.IndexFunc(all, func(sources []string) bool { return sources[0] == mains[0] })]
	return Recipe{Language: lang.OfCSources(sources), Sources: sources, IsDeclared: true}, true, nil
}

// DeclaredSources returns the sources with which a plain CMakeLists.txt in or above the folder of a main file builds it, the main
// file first. It looks no higher than root, and returns nil if no such file says.
func DeclaredSources(main, root string) []string {
	for folder := filepath.Dir(main); osfile.Within(folder, root); folder = filepath.Dir(folder) {
		for _, sources := range cmakeExecutables(folder) {
			if filepath.Join(folder, sources[0]) != main {
				continue
			}
			for i, source := range sources {
				sources[i] = filepath.Join(folder, source)
			}
			return sources
		}
		if folder == filepath.Dir(folder) {
			break
		}
	}
	return nil
}

// cmakeExecutables returns the sources of each executable that can be read, relative to folder and with the main file first.
// It leaves out those that build one main file from different sources, because the project does not say which counts.
func cmakeExecutables(folder string) [][]string {
	if !fileinfo.IsFile(filepath.Join(folder, cmakeFile)) {
		return nil
	}
	var all [][]string
	for _, files := range readPlainCMake(fileinfo.TextOf(filepath.Join(folder, cmakeFile))) {
		if sources := existingSources(folder, files); sources != nil {
			all = append(all, sources)
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(sources []string) bool {
		return slices.ContainsFunc(all, func(other []string) bool { return other[0] == sources[0] && !slices.Equal(other, sources) })
	})
}

// existingSources returns the sources among a target's files, with the main file first. It returns nil if one is unknown,
// missing or outside the folder, or if none has a main function.
func existingSources(folder string, files []string) []string {
	root, err := os.OpenRoot(folder) // it follows no link out of the folder
	if err != nil {
		return nil
	}
	defer root.Close()
	var sources []string
	for _, file := range files {
		l, _ := lang.OfFile(file)
		if strings.Contains(file, unknownValue) {
			return nil
		}
		if !l.HasHeaders() || slices.Contains(sources, path.Clean(file)) { // a header, a flag or a document
			continue
		}
		if info, err := root.Stat(file); err != nil || !info.Mode().IsRegular() {
			return nil
		}
		sources = append(sources, path.Clean(file))
	}
	at := slices.IndexFunc(sources, func(name string) bool {
		l, _ := lang.OfFile(name)
		return l.HasMain(lang.WithIncludedFiles(filepath.Join(folder, name), fileinfo.TextOf(filepath.Join(folder, name))))
	})
	if at < 0 {
		return nil
	}
	return slices.Concat(sources[at:at+1], sources[:at], sources[at+1:])
}

// unknownValue stands for whatever cannot be read as text. No file name has it.
const unknownValue = "\x00"

var (
	cmakeComment  = regexp.MustCompile(`(?s)("(?:[^"\\]|\\.)*")|#\[=*\[.*?\]=*\]|#[^\n]*`)
	cmakeCommand  = regexp.MustCompile(`(?m)^\W*?(\w+)[ \t]*\(((?:"(?:[^"\\]|\\.)*"|[^")])*)\)`)
	cmakeArgument = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|[^\s"]+`)
	cmakeVariable = regexp.MustCompile(`\$\{\w+\}`)
)

// readPlainCMake returns the arguments of each add_executable after the name, or nil if the text is not plain.
func readPlainCMake(text string) (executables [][]string) {
	variables := cmakeVariables{}
	for _, name := range []string{"CMAKE_SOURCE_DIR", "CMAKE_CURRENT_SOURCE_DIR", "CMAKE_CURRENT_LIST_DIR", "PROJECT_SOURCE_DIR"} {
		variables[name] = []string{"."}
	}
	for _, command := range cmakeCommand.FindAllStringSubmatch(withoutCMakeComments(text), -1) {
		arguments := variables.expand(command[2])
		if len(arguments) == 0 || slices.Contains(arguments, "CACHE") || slices.Contains(arguments, "PARENT_SCOPE") {
			return nil
		}
		switch strings.ToLower(command[1]) {
		case "cmake_minimum_required":
		case "project":
			variables["PROJECT_NAME"], variables["CMAKE_PROJECT_NAME"] = arguments[:1], arguments[:1]
		case "set":
			variables[arguments[0]] = arguments[1:]
		case "add_executable":
			executables = append(executables, arguments[1:])
		default:
			return nil
		}
	}
	return executables
}

func withoutCMakeComments(text string) string { return cmakeComment.ReplaceAllString(text, "$1") }

// cmakeVariables holds the list that each variable was set to.
type cmakeVariables map[string][]string

// expand splits the arguments of a command, and replaces the variables in them.
func (v cmakeVariables) expand(text string) []string {
	const maxLength = 1 << 16 // a variable may double with each command
	var all []string
	length := 0
	for _, argument := range cmakeArgument.FindAllString(text, -1) {
		argument = cmakeVariable.ReplaceAllStringFunc(strings.Trim(argument, `"`), func(reference string) string {
			values, found := v[reference[len("${"):len(reference)-len("}")]]
			if !found || length > maxLength {
				return unknownValue
			}
			value := strings.Join(values, ";")
			length += len(value)
			return value
		})
		all = append(all, strings.Split(strings.ReplaceAll(argument, "$", unknownValue), ";")...)
	}
	return all
}

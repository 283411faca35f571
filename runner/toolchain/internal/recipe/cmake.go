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

// This file parses simple CMakeLists.txt files, to learn without running CMake which sources make up an executable. Such a
// file is called plain: its only commands are cmake_minimum_required, project, set and add_executable. A project with any
// other command can be understood only by CMake itself; see cmake_build.go.

const cmakeFile = "CMakeLists.txt"

// RecognizeCMake recognizes a folder whose CMakeLists.txt is simple enough for [readPlainCMake], and names the sources of
// an executable. If there are several executables, it ignores tests and backups, and takes the executable whose main file
// has a usual name, such as main.c, or else the first.
func RecognizeCMake(folder string) (Recipe, bool, error) {
	all := cmakeExecutables(folder)
	var mains []string
	for _, sources := range all {
		if !fileinfo.IsTestBackupOrOutput(sources[0]) {
			mains = append(mains, sources[0])
		}
	}
	if len(mains) == 0 {
		return Recipe{}, false, nil
	}
	lang.MoveMainFirst(mains, fileinfo.Stem)
	sources := all[slices.IndexFunc(all, func(sources []string) bool { return sources[0] == mains[0] })]
	return Recipe{Language: lang.OfCSources(sources), Sources: sources, IsListedByCMake: true}, true, nil
}

// SourcesListedByCMake returns the sources that a CMakeLists.txt lists for the executable of the file main, with main first. It
// looks in main's folder and above, but no higher than root. It returns nil if no CMakeLists.txt there lists main and is
// simple enough for [readPlainCMake].
func SourcesListedByCMake(main, root string) []string {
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

// cmakeExecutables returns the sources of each executable in the folder's CMakeLists.txt, relative to folder and with the
// main file first. It leaves out an executable whose sources cannot be determined. It also leaves out executables that
// have the same main file but different sources, because the project does not say which of them is the solution.
func cmakeExecutables(folder string) [][]string {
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

// existingSources returns the C and C++ sources among files, the arguments of an add_executable command, with the main
// file first. It returns nil if an argument has an unknown variable, if a source is missing or outside the folder, or if
// no source has a main function.
func existingSources(folder string, files []string) []string {
	root, err := os.OpenRoot(folder) // an os.Root follows no link out of the folder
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
		// Skip duplicates, and arguments that are not C or C++ sources, such as headers, flags and documents.
		if !l.HasHeaders() || slices.Contains(sources, path.Clean(file)) {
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

// unknownValue replaces a CMake variable or expression whose value cannot be determined without running CMake. It is a NUL
// byte, which no file name can contain.
const unknownValue = "\x00"

var (
	cmakeComment  = regexp.MustCompile(`(?s)("(?:[^"\\]|\\.)*")|#\[=*\[.*?\]=*\]|#[^\n]*`)
	cmakeCommand  = regexp.MustCompile(`(?m)^\W*?(\w+)[ \t]*\(((?:"(?:[^"\\]|\\.)*"|[^")])*)\)`)
	cmakeArgument = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|[^\s"]+`)
	cmakeVariable = regexp.MustCompile(`\$\{\w+\}`)
)

// readPlainCMake parses the text of a CMakeLists.txt, and returns the arguments of each add_executable command, without
// the executable's name. It returns nil unless the file is plain, that is, has no commands other than
// cmake_minimum_required, project, set and add_executable.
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

// cmakeVariables maps the name of each CMake variable to its value, which in CMake is a list of strings.
type cmakeVariables map[string][]string

// expand splits the arguments of a command, and replaces the variables in them.
func (v cmakeVariables) expand(text string) []string {
	// Limit the expanded text, because a hostile file could double the length of a variable with each set command.
	const maxLength = 1 << 16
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

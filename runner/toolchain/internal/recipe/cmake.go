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

// This file reads from a CMakeLists.txt which sources make up an executable. It reads the file as text, and gives up on a
// target whose sources depend on anything but plain lists.

const cmakeFile = "CMakeLists.txt"

// RecognizeCMake recognizes a folder whose CMakeLists.txt names the sources of an executable. Of several, it takes the one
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

// DeclaredSources returns the sources with which a CMakeLists.txt in or above the folder of a main file builds it, the main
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
	project := readCMake(fileinfo.TextOf(filepath.Join(folder, cmakeFile)))
	var all [][]string
	for _, name := range project.executables {
		if sources := existingSources(folder, project.sourcesOf(name)); sources != nil {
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

// A cmakeProject is what the commands of a CMakeLists.txt have defined.
type cmakeProject struct {
	variables, sources, links map[string][]string // the last two are by target
	executables               []string
	hasOtherFiles             bool // other files of CMake may define libraries
}

var (
	cmakeComment  = regexp.MustCompile(`(?s)("(?:[^"\\]|\\.)*")|#\[=*\[.*?\]=*\]|#[^\n]*`)
	cmakeCommand  = regexp.MustCompile(`(?m)^\W*?(\w+)[ \t]*\(((?:"(?:[^"\\]|\\.)*"|[^")])*)\)`)
	cmakeArgument = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|[^\s"]+`)
	cmakeVariable = regexp.MustCompile(`\$\{\w+\}`)
)

func readCMake(text string) cmakeProject {
	p := cmakeProject{variables: map[string][]string{}, sources: map[string][]string{}, links: map[string][]string{}}
	for _, name := range []string{"CMAKE_SOURCE_DIR", "CMAKE_CURRENT_SOURCE_DIR", "CMAKE_CURRENT_LIST_DIR", "PROJECT_SOURCE_DIR"} {
		p.variables[name] = []string{"."}
	}
	depth := 0 // of the blocks whose commands may not run, or may run repeatedly
	for _, command := range cmakeCommand.FindAllStringSubmatch(cmakeComment.ReplaceAllString(text, "$1"), -1) {
		switch name := strings.ToLower(command[1]); name {
		case "if", "foreach", "while", "function", "macro":
			depth++
		case "endif", "endforeach", "endwhile", "endfunction", "endmacro":
			depth--
		default:
			p.run(name, p.arguments(command[2]), depth > 0)
		}
	}
	return p
}

// arguments splits the arguments of a command, and replaces the variables in them.
func (p *cmakeProject) arguments(text string) []string {
	const maxLength = 1 << 16 // a variable may double with each command
	var all []string
	length := 0
	for _, argument := range cmakeArgument.FindAllString(text, -1) {
		argument = cmakeVariable.ReplaceAllStringFunc(strings.Trim(argument, `"`), func(reference string) string {
			values, found := p.variables[reference[len("${"):len(reference)-len("}")]]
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

// run applies one command. If it is conditional, all that it sets becomes unknown.
func (p *cmakeProject) run(command string, arguments []string, isConditional bool) {
	if len(arguments) == 0 {
		return
	}
	name, values := arguments[0], arguments[1:]
	if isConditional && command != "target_link_libraries" {
		values = append(slices.Clip(values), unknownValue)
	}
	switch command {
	case "project":
		p.variables["PROJECT_NAME"], p.variables["CMAKE_PROJECT_NAME"] = arguments[:1], arguments[:1]
	case "set":
		p.variables[name] = values
	case "add_executable":
		p.executables = append(p.executables, name)
		fallthrough
	case "add_library", "target_sources":
		p.sources[name] = append(p.sources[name], values...)
	case "target_link_libraries":
		p.links[name] = append(p.links[name], values...)
	case "add_subdirectory", "include":
		p.hasOtherFiles = true
	default: // a command such as list or file may change any variable that it names
		if command == "list" && strings.EqualFold(name, "append") && len(values) > 0 {
			p.variables[values[0]] = slices.Concat(p.variables[values[0]], values[1:])
			return
		}
		for _, argument := range arguments {
			delete(p.variables, argument)
		}
	}
}

// sourcesOf returns the files of a target, and of the project's libraries that it links.
func (p cmakeProject) sourcesOf(target string) []string {
	var files []string
	targets := []string{target}
	for i := 0; i < len(targets); i++ {
		files = append(files, p.sources[targets[i]]...)
		for _, library := range p.links[targets[i]] {
			_, isOwn := p.sources[library]
			isSystems := slices.Contains([]string{"PRIVATE", "PUBLIC", "INTERFACE", "m", "pthread", "Threads::Threads"}, library)
			if isOwn && !slices.Contains(targets, library) {
				targets = append(targets, library)
			} else if !isOwn && !isSystems && p.hasOtherFiles {
				files = append(files, unknownValue)
			}
		}
	}
	return files
}

// Package refs finds the files that a program needs: those that it refers to, and those that declare
// the names it uses. The rules for each language are in [lang.References].
package refs

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// These constants limit the search for the files that a program refers to.
const (
	maxReferenced = 1000   // files found
	maxLookups    = 50_000 // paths tried
)

type referencePatterns struct {
	literal            *regexp.Regexp // a string literal, whose content is group 1
	loading            *regexp.Regexp // a line that loads code
	loadingFromWorkDir *regexp.Regexp // a statement that loads code by a path relative to the working directory
}

var patterns = sync.OnceValue(func() referencePatterns {
	return referencePatterns{
		literal:            regexp.MustCompile(`["'` + "`" + `]([^"'` + "`" + `\n]{0,200})["'` + "`" + `]`),
		loading:            regexp.MustCompile(`\b(?:import|from|require|include|load|dofile|lib\b|sys\.path|LOAD_PATH)|__import__`),
		loadingFromWorkDir: regexp.MustCompile(`\b(?:require(?:_once)?|include(?:_once)?|load)[ (]*["']\./|\b(?:dofile|use lib|sys\.path\.\w+)[ (0-9,]*["']`),
	}
})

// Search finds the files that a program refers to, directly or indirectly. It only tries paths
// that the sources name, so the size of the folder does not matter.
type Search struct {
	boundary    string   // if set, the folder that the search stays in
	folders     []string // folders to resolve names in, besides the folder of the referring file
	Paths       []string // absolute: the main file, then the files and folders found
	NodeModules string   // the node_modules folder from which a package is loaded
	lookups     int      // the number of paths tried

	Miscased []Miscased
	listings map[string]map[string][]string // see [Search.listing]
}

// Anywhere can be passed as the argument boundary of [Referenced] or [LoadedBy], so that the search is not restricted to
// one folder.
const Anywhere = ""

// WithoutMain returns the files and folders that were found, without the main file.
func (s *Search) WithoutMain() []string { return s.Paths[1:] }

// Referenced finds the files that the file main, an absolute path, refers to directly or indirectly. It ignores files
// outside the folder boundary, unless that is [Anywhere]. A name is looked up beside the file that mentions it, beside
// main, and in the given folders.
func Referenced(main, boundary string, folders ...string) *Search {
	s := newSearch(main, boundary, folders)
	s.scanAll()
	return s
}

// Extend adds files, and those that they refer to.
func (s *Search) Extend(files []string) {
	for _, file := range files {
		s.AddUnlessHidden(filepath.Base(file), file)
	}
	if len(files) > 0 {
		s.scanAll()
	}
}

// LoadedBy returns the sources that the file main loads directly, according to code, which is its text
// without comments. Data files are left out, unless they are loaded as modules.
func LoadedBy(main, code, boundary string) []string {
	s := newSearch(main, boundary, nil)
	s.scan(main, code)
	return slices.DeleteFunc(s.WithoutMain(), func(file string) bool {
		isModule := filepath.Ext(file) == ".json" && lang.OfSource(main).References.UsesNodeModules
		return lang.OfSource(file).Name == "" && !isModule
	})
}

func newSearch(main, boundary string, folders []string) *Search {
	s := &Search{boundary: boundary, folders: append([]string{filepath.Dir(main)}, folders...), Paths: []string{main}}
	if rootOf := lang.OfSource(main).References.ImportRoot; rootOf != nil {
		if root, ok := rootOf(main, lang.CodeOf(main)); ok {
			s.folders = append(s.folders, root)
		}
	}
	return s
}

// NamedInArguments returns the files and folders below dir that the arguments of a command name, and the
// files that those refer to in turn. The paths in known are treated as if the command had named them.
func NamedInArguments(dir string, known, arguments []string) []string {
	s := &Search{boundary: dir, Paths: known}
	for _, argument := range arguments {
		// An argument may hold several paths or a module name, as in -cp a:b, -m leader and --config=x.
		for _, part := range lang.WordPattern().FindAllString(argument, -1) {
			if filepath.IsLocal(part) {
				s.add(dir, part)
				s.addOperand(dir, part)
			}
		}
	}
	s.scanAll()
	return s.Paths
}

// LoadedFromWorkDir returns the files that a script starts or loads by a path relative to the working
// directory. The argument boundary is the folder to which the search is restricted.
func LoadedFromWorkDir(script, boundary string) []string {
	switch rules := lang.OfSource(script).References; {
	case rules.IsShellScript:
		return Referenced(script, boundary).WithoutMain()
	case rules.LoadsFromWorkDir && patterns().loadingFromWorkDir.MatchString(fileinfo.TextOf(script)):
		isData := func(file string) bool { return lang.OfSource(file).Name == "" }
		return slices.DeleteFunc(Referenced(script, boundary).WithoutMain(), isData)
	}
	return nil
}

// scanAll scans every file in s.Paths for references, including the files that the scan itself adds.
func (s *Search) scanAll() {
	for i := 0; i < len(s.Paths); i++ {
		if file := s.Paths[i]; lang.OfSource(file).Name != "" {
			s.scan(file, fileinfo.TextOf(file))
		}
	}
}

func (s *Search) scan(file, text string) {
	l := lang.OfSource(file)
	if l.Name == "" {
		return
	}
	dir := filepath.Dir(file)
	if l.References.IsShellScript {
		s.scanCommands(dir, text)
		return
	}
	for line := range strings.Lines(l.CodeWithStrings(text)) {
		loads := patterns().loading.MatchString(line) && patterns().loading.MatchString(l.Code(line))
		for _, literal := range patterns().literal.FindAllStringSubmatch(line, -1) {
			if name := literal[1]; name != "" && loads {
				s.addLoaded(dir, name, l)
			} else if filepath.Ext(name) != "" {
				s.add(dir, name)
			}
		}
	}
	if l.References.Imports != nil {
		l.References.Imports(file, l.Code(text), func(dir string, names ...string) { s.addModule(l, dir, names...) })
	}
}

// addLoaded adds the files that name may refer to, where name is a string literal on a line that loads
// code. The string may name a file, a module or a folder of modules.
func (s *Search) addLoaded(dir, name string, l lang.Language) {
	if _, rest, ok := strings.Cut(name, "/"); ok && name[0] == '$' { // a variable holds the folder, as in "$Bin/rules.pl"
		name = rest
	}
	if folder := filepath.Join(dir, name); fileinfo.IsFolder(folder) && !slices.Contains(s.folders, folder) {
		s.folders = append(s.folders, folder)
	}
	s.addModule(l, dir, name)
	switch {
	case l.References.UsesNodeModules && strings.HasPrefix(name, "#"):
		folder, targets := packageImports(dir, name)
		for _, target := range targets {
			s.addModule(l, folder, append(l.References.LoadCandidates(target), target)...)
		}
	case l.References.UsesNodeModules && !strings.HasPrefix(name, "."):
		if folder, ok := fileinfo.FindUpward(dir, filepath.Join("node_modules", strings.Split(name, "/")[0])); ok && s.boundary == Anywhere {
			s.NodeModules = filepath.Join(folder, "node_modules")
		}
	case l.References.LoadCandidates != nil:
		s.addModule(l, dir, l.References.LoadCandidates(name)...)
	default:
		module := strings.ReplaceAll(name, ".", "/")
		s.addModule(l, dir, name+l.Extensions[0], module+l.Extensions[0], module+"/init.lua")
	}
}

// scanCommands adds the files that the words of a shell script name. On a line that starts an
// interpreter, a word may also name a folder, a module or a class.
func (s *Search) scanCommands(dir, text string) {
	interpreters := lang.InterpretersIn(text)
	for line := range strings.Lines(text) {
		if strings.HasPrefix(strings.TrimSpace(line), "#") {
			continue
		}
		words := lang.WordPattern().FindAllString(line, -1)
		startsInterpreter := slices.ContainsFunc(words, func(word string) bool { return slices.Contains(interpreters, word) })
		for _, word := range words {
			_, rest, _ := strings.Cut(word, "/") // also try the word without its first element, as for $dir/leader.py
			if s.add(dir, word, rest); startsInterpreter {
				s.addOperand(dir, word)
				s.addOperand(dir, rest)
			}
		}
	}
}

// addOperand adds the folder, module or class that an interpreter's argument may name.
func (s *Search) addOperand(dir, word string) {
	if strings.Trim(word, "./") == "" {
		return
	}
	module := strings.ReplaceAll(word, ".", "/")
	s.add(dir, module+".py", word+".js")
	for _, name := range []string{word, strings.Split(module, "/")[0]} {
		if folder := filepath.Join(dir, name); fileinfo.IsFolder(folder) && !osfile.Within(dir, folder) && !fileinfo.IsTooBroadToExpose(folder) {
			s.AddUnlessHidden(name, folder)
		}
	}
	if fileinfo.IsFile(filepath.Join(dir, word+".class")) {
		s.add(dir, slices.DeleteFunc(fileinfo.NamesIn(dir), func(name string) bool { return filepath.Ext(name) != ".class" })...)
	}
}

// add looks up each name in dir and in s.folders, and adds the files that exist to s.Paths.
func (s *Search) add(dir string, names ...string) {
	for _, folder := range append([]string{dir}, s.folders...) {
		for _, name := range names {
			if s.lookups++; s.lookups > maxLookups {
				return
			}
			if file := filepath.Join(folder, name); fileinfo.IsFile(file) {
				s.AddUnlessHidden(name, file)
			}
		}
	}
}

// AddUnlessHidden adds path to s.Paths, unless an element of name begins with a dot. Such hidden files are
// skipped because users keep credentials in them.
func (s *Search) AddUnlessHidden(name, path string) {
	hidden := slices.ContainsFunc(strings.Split(filepath.ToSlash(name), "/"), func(part string) bool {
		return strings.HasPrefix(part, ".") && part != "." && part != ".."
	})
	if !hidden && (s.boundary == Anywhere || osfile.Within(path, s.boundary)) && len(s.Paths) < maxReferenced && !slices.Contains(s.Paths, path) {
		s.Paths = append(s.Paths, path)
	}
}

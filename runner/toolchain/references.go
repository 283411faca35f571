package toolchain

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"isrgrade/internal/osfile"
)

// maxSourceText is the number of bytes that are read of one source.
const maxSourceText = 1 << 20

// Limits of a search.
const (
	maxReferenced = 1000   // files found
	maxLookups    = 50_000 // paths tried
)

type referencePatterns struct{ literal, loading, loadingHere *regexp.Regexp }

var patterns = sync.OnceValue(func() referencePatterns {
	return referencePatterns{
		literal:     regexp.MustCompile(`["'` + "`" + `]([^"'` + "`" + `\n]{1,200})["'` + "`" + `]`),
		loading:     regexp.MustCompile(`\b(?:import|from|require|include|load|dofile|lib\b|sys\.path|LOAD_PATH)|__import__`),
		loadingHere: regexp.MustCompile(`\b(?:require(?:_once)?|include(?:_once)?|load)[ (]*["']\./|\b(?:dofile|use lib|sys\.path\.\w+)[ (0-9,]*["']`),
	}
})

// references finds the files that a program refers to, directly or indirectly. It only tries paths
// that the sources name, so the size of the folder does not matter.
type references struct {
	limit       string   // if set, the folder that the search stays in
	search      []string // folders to resolve names in, besides the folder of the referring file
	paths       []string // absolute: the main file, then the files and folders found
	nodeModules string   // the node_modules folder from which a package is loaded
	lookups     int
}

// referencesOf searches from the file main, an absolute path. It stays in limit, if that is
// not empty. Names are also resolved in the folders in search.
func referencesOf(main, limit string, search ...string) *references {
	s := &references{limit: limit, search: append([]string{filepath.Dir(main)}, search...), paths: []string{main}}
	if rootOf := sourceLanguage(main).references.root; rootOf != nil {
		if root, ok := rootOf(main, textOf(main)); ok {
			s.search = append(s.search, root)
		}
	}
	s.scanAll()
	return s
}

// namedBy returns the files and folders below dir that the arguments of a command name, and those
// that they refer to. The paths in known are taken as named.
func namedBy(dir string, known, arguments []string) []string {
	s := &references{limit: dir, paths: known}
	for _, argument := range arguments {
		for _, part := range wordPattern().FindAllString(argument, -1) { // as in -cp a:b, -m leader and --config=x
			if filepath.IsLocal(part) {
				s.add(dir, part)
				s.addOperand(dir, part)
			}
		}
	}
	s.scanAll()
	return s.paths
}

// fromWorkDir returns the files below limit that a script starts or loads by a path relative to
// the working directory.
func fromWorkDir(script, limit string) []string {
	switch rules := sourceLanguage(script).references; {
	case rules.shell:
		return referencesOf(script, limit).paths[1:]
	case rules.fromWorkDir && patterns().loadingHere.MatchString(textOf(script)):
		isData := func(file string) bool { return sourceLanguage(file).name == "" }
		return slices.DeleteFunc(referencesOf(script, limit).paths[1:], isData)
	}
	return nil
}

// scanAll scans every path, including those that it adds.
func (s *references) scanAll() {
	for i := 0; i < len(s.paths); i++ {
		s.scan(s.paths[i])
	}
}

// textOf returns up to MaxSourceText bytes of a regular file, or "".
func textOf(file string) string {
	if !isFile(file) {
		return ""
	}
	f, err := os.Open(file)
	if err != nil {
		return ""
	}
	defer f.Close()
	text, _ := io.ReadAll(io.LimitReader(f, maxSourceText)) // the build reports a file that cannot be read
	return string(text)
}

// sourceLanguage returns the language of a source, header or script, or the zero row.
func sourceLanguage(file string) language {
	if l, ok := languageOf(file); ok {
		return l
	}
	if l, ok := findLanguage(func(l language) bool { return slices.Contains(l.references.extensions, filepath.Ext(file)) }); ok {
		return l
	}
	if !isFile(file) {
		return language{}
	}
	head, _ := headOf(file)
	if kindOf(head) != scriptFile {
		return language{}
	}
	if l, ok := interpretedBy(filepath.Base(shebang(head)[0])); ok {
		return l
	}
	shell, _ := languageOf("main.sh")
	return shell
}

func (s *references) scan(file string) {
	l := sourceLanguage(file)
	if l.name == "" {
		return
	}
	dir, text := filepath.Dir(file), textOf(file)
	if l.references.shell {
		s.scanCommands(dir, text)
		return
	}
	for line := range strings.Lines(text) {
		for _, literal := range patterns().literal.FindAllStringSubmatch(line, -1) {
			if name := literal[1]; patterns().loading.MatchString(line) {
				s.load(dir, name, l)
			} else if filepath.Ext(name) != "" {
				s.add(dir, name)
			}
		}
	}
	if l.references.imports != nil {
		l.references.imports(file, text, s.add)
	}
}

// load follows a string on a line that loads code. It may name a file, a module or a folder of
// modules.
func (s *references) load(dir, name string, l language) {
	if folder := filepath.Join(dir, name); isFolder(folder) && !slices.Contains(s.search, folder) {
		s.search = append(s.search, folder)
	}
	s.add(dir, name)
	switch {
	case l.references.nodeModules && !strings.HasPrefix(name, "."):
		if folder, ok := above(dir, filepath.Join("node_modules", strings.Split(name, "/")[0])); ok && s.limit == "" {
			s.nodeModules = filepath.Join(folder, "node_modules")
		}
	case l.references.loaded != nil:
		s.add(dir, l.references.loaded(name)...)
	default:
		module := strings.ReplaceAll(name, ".", "/")
		s.add(dir, name+l.extensions[0], module+l.extensions[0], module+"/init.lua")
	}
}

// scanCommands follows the words of a shell script. Only on a line that starts an interpreter may
// they also name folders, modules or classes.
func (s *references) scanCommands(dir, text string) {
	interpreters := toolsNamed(text)
	for line := range strings.Lines(text) {
		if strings.HasPrefix(strings.TrimSpace(line), "#") {
			continue
		}
		words := wordPattern().FindAllString(line, -1)
		starts := slices.ContainsFunc(words, func(word string) bool { return slices.Contains(interpreters, word) })
		for _, word := range words {
			_, rest, _ := strings.Cut(word, "/") // as in $dir/leader.py
			if s.add(dir, word, rest); starts {
				s.addOperand(dir, word)
				s.addOperand(dir, rest)
			}
		}
	}
}

// addOperand adds the folder, module or class that an interpreter's argument may name.
func (s *references) addOperand(dir, word string) {
	if strings.Trim(word, "./") == "" {
		return
	}
	module := strings.ReplaceAll(word, ".", "/")
	s.add(dir, module+".py", word+".js")
	for _, name := range []string{word, strings.Split(module, "/")[0]} {
		if folder := filepath.Join(dir, name); isFolder(folder) && !osfile.Within(dir, folder) && !tooWide(folder) {
			s.keep(name, folder)
		}
	}
	if isFile(filepath.Join(dir, word+".class")) {
		s.add(dir, slices.DeleteFunc(namesIn(dir), func(name string) bool { return filepath.Ext(name) != ".class" })...)
	}
}

// add keeps the names that are files in dir or in a folder of the search.
func (s *references) add(dir string, names ...string) {
	for _, folder := range append([]string{dir}, s.search...) {
		for _, name := range names {
			if s.lookups++; s.lookups > maxLookups {
				return
			}
			if file := filepath.Join(folder, name); isFile(file) {
				s.keep(name, file)
			}
		}
	}
}

// keep adds a path, unless its name is hidden: users keep credentials in such files.
func (s *references) keep(name, path string) {
	hidden := slices.ContainsFunc(strings.Split(filepath.ToSlash(name), "/"), func(part string) bool {
		return strings.HasPrefix(part, ".") && part != "." && part != ".."
	})
	if !hidden && (s.limit == "" || osfile.Within(path, s.limit)) && len(s.paths) < maxReferenced && !slices.Contains(s.paths, path) {
		s.paths = append(s.paths, path)
	}
}

// above returns the nearest folder, from dir upwards, that contains name.
func above(dir, name string) (string, bool) {
	for {
		if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
			return dir, true
		}
		if filepath.Dir(dir) == dir {
			return "", false
		}
		dir = filepath.Dir(dir)
	}
}

// isFolder reports whether a path is a folder, following links.
func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

package starter

import (
	"embed"
	"io/fs"
	"path"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/reference"
)

// Source locates the starter (the skeleton program for students) of one language in a track's folder.
type Source struct {
	Names []string // names of the language; the first is shown in lists
	file  string   // glob pattern that matches the starter's file
}

// Sources returns the starters of all languages.
func Sources() []Source {
	return []Source{
		{[]string{"python", "py", "python3"}, "*.py"},
		{[]string{"go", "golang"}, "go/*.go"},
		{[]string{"java"}, "*.java"},
		{[]string{"javascript", "js", "node"}, "*.js"},
		{[]string{"c"}, "*.c"},
		{[]string{"c++", "cpp", "cxx"}, "*.cpp"},
		{[]string{"rust", "rs"}, "*.rs"},
	}
}

// Languages returns the name of each language that has a starter.
func Languages() []string {
	var names []string
	for _, source := range Sources() {
		names = append(names, source.Names[0])
	}
	return names
}

// Find returns the starter for a language, which may be given by any of its names.
func Find(language string) (Source, bool) {
	for _, source := range Sources() {
		if slices.Contains(source.Names, language) {
			return source, true
		}
	}
	return Source{}, false
}

// Read returns the file name and the text of a track's starter.
func (s Source) Read(track string) (name string, text []byte, err error) {
	files, err := fs.Glob(starters, path.Join("starters", track, s.file))
	if err != nil || len(files) == 0 {
		return "", nil, usage.Errorf("there is no starter in %s for the track %s yet; choose another language", s.Names[0], track)
	}
	text, err = starters.ReadFile(files[0])
	return path.Base(files[0]), text, err
}

// InDialect is like Read, but adapts the starter to the track's dialect.
func (s Source) InDialect(track cases.Track) (name string, text []byte, err error) {
	name, text, err = s.Read(track.ID)
	d := dialect.Of(track.Model)
	if err != nil || d == nil {
		return name, text, err
	}
	name, adapted, err := adapt(name, string(text), d)
	return name, []byte(adapted), err
}

// similarLanguages maps a language without a starter to the most similar one with a starter.
var similarLanguages = map[string]string{
	"typescript": "javascript", "ts": "javascript", "php": "javascript", "dart": "javascript", "coffeescript": "javascript",
	"kotlin": "java", "kt": "java", "scala": "java", "groovy": "java", "c#": "java", "csharp": "java", "cs": "java",
	"ruby": "python", "rb": "python", "lua": "python", "perl": "python", "julia": "python", "r": "python", "nim": "python",
	"swift": "rust", "zig": "rust", "haskell": "rust", "ocaml": "rust",
	"objective-c": "c", "pascal": "c", "fortran": "c", "d": "c++",
}

// Nearest suggests another language for one that has no starter. It prefers a similar language, then a
// language whose name is spelled similarly, and otherwise suggests Python.
func Nearest(language string) string {
	if near, known := similarLanguages[language]; known {
		return near
	}
	var names []string
	for _, source := range Sources() {
		names = append(names, source.Names...)
	}
	if source, found := Find(reference.Nearest(language, names)); found {
		return source.Names[0]
	}
	return "python"
}

//go:embed starters
var starters embed.FS

// Names lists the languages for a message.
func Names() string { return strings.Join(Languages(), ", ") }

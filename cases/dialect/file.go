package dialect

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/internal/yamlfile"
	"isrgrade/reference"
)

// file holds the decoded contents of a dialect file, which describes a format of traces and replies other
// than that of the exercise's handout. docs/students/course.md explains the keys.
type file struct {
	Track          string            `yaml:"track"`
	Name           string            `yaml:"name"`
	Header         map[string]string `yaml:"header"`
	Defaults       map[string]int64  `yaml:"defaults"`
	Commands       map[string]string `yaml:"commands"`
	Replies        map[string]string `yaml:"replies"`
	Words          map[string]string `yaml:"words"`
	Separators     map[string]string `yaml:"separators"`
	Omit           []string          `yaml:"omit"`
	IgnoreLineEnds bool              `yaml:"ignore_line_ends"`
	Open           struct {          // the "open points": what the dialect leaves unspecified
		MinDefaults map[string]int64 `yaml:"min_defaults"`
		Ascending   bool             `yaml:"ascending"`
		MaxNumber   int64            `yaml:"max_number"`
		StartAtZero bool             `yaml:"start_at_zero"`
		Allow       []string         `yaml:"allow"`
		Skip        []string         `yaml:"skip"`
	} `yaml:"open"`

	source yamlfile.File
}

// Parse parses a dialect file and returns the track in that dialect. Errors name the file and the
// line.
func Parse(track cases.Track, name string, text []byte) (cases.Track, error) {
	source, err := yamlfile.New(name, text, "docs/students/course.md lists the keys of a dialect file")
	if err != nil {
		return track, err
	}
	f := &file{source: source}
	if err := source.Decode(f); err != nil {
		return track, err
	}
	if err := source.CheckNumbers(nil, nil); err != nil { // all numbers must be plain integers
		return track, err
	}
	if f.Track != track.ID {
		return track, f.errorAt("track", "write track: "+track.ID, "the dialect is for the track %q", f.Track)
	}
	d := &Dialect{file: string(text), Defaults: f.Defaults, ignoreLineEnds: f.IgnoreLineEnds}
	d.name = cmp.Or(f.Name, strings.TrimSuffix(filepath.Base(name), filepath.Ext(name)))
	// Other packages recognize the built-in dialects by name, so a user's dialect must not have such a name.
	if IsName(d.name) {
		d.name = "custom-" + d.name
	}
	if err := f.readTemplates(d, &track.Grammar); err != nil {
		return track, err
	}
	if err := f.readDefaults(d, &track); err != nil {
		return track, err
	}
	open, err := f.openPoints(d, &track)
	if err != nil {
		return track, err
	}
	d.collectWords()
	d.compileQuotePattern()
	return d.apply(track, open, f.Open.Allow), nil
}

// errorAt returns an error about the key at path. The message gives the line number of the key or,
// if the key is missing, that of its section. The format and args say what is wrong, and advice says how
// to correct it.
func (f *file) errorAt(path, advice, format string, args ...any) error {
	line := f.source.Line(path)
	if section, _, _ := strings.Cut(path, "."); line == 0 {
		line = max(1, f.source.Line(section))
	}
	return fmt.Errorf("%s:%d: %s: %s; %s", f.source.Name, line, path, fmt.Sprintf(format, args...), advice)
}

// checkKeys rejects unknown keys in a section.
func (f *file) checkKeys[T any](section string, given map[string]T, known []string) error {
	for _, key := range slices.Sorted(maps.Keys(given)) {
		if !slices.Contains(known, key) {
			return f.errorAt(section+"."+key, "the keys are "+strings.Join(known, ", "), "there is no such key")
		}
	}
	return nil
}

// readTemplates parses the file's templates into d. The header lines keep the order that they have in
// the file.
func (f *file) readTemplates(d *Dialect, grammar *reference.Grammar) (err error) {
	header, commands, replies := handoutTemplates(grammar)
	if err := f.checkValues(slices.Concat(header, commands, replies)); err != nil {
		return err
	}
	if d.Header, err = f.parseSection("header", f.Header, header); err != nil {
		return err
	}
	slices.SortStableFunc(d.Header, func(a, b Line) int {
		return f.source.Offset("header."+a.Name) - f.source.Offset("header."+b.Name)
	})
	if d.Commands, err = f.parseSection("commands", f.Commands, commands); err != nil {
		return err
	}
	if d.Replies, err = f.parseSection("replies", f.Replies, replies); err != nil {
		return err
	}
	return f.checkDistinct(d, grammar)
}

// A list separator is one or two punctuation characters. A word in a reply, such as OK, is printable ASCII
// without spaces at its ends.
var (
	separatorPattern = regexp.MustCompile(`^[ ,;:|/]{1,2}$`)
	replyWordPattern = regexp.MustCompile(`^[!-~]([ -~]*[!-~])?$`)
)

// checkValues validates the "words" and "separators" sections of the file.
func (f *file) checkValues(handout []Template) error {
	var lists, words []string
	for _, template := range handout {
		for _, value := range template.Values {
			words = append(words, slices.Sorted(maps.Keys(value.Words))...)
			if value.Separator != "" {
				lists = append(lists, value.Name)
			}
		}
	}
	if err := cmp.Or(f.checkKeys("words", f.Words, words), f.checkKeys("separators", f.Separators, lists)); err != nil {
		return err
	}
	for _, list := range lists {
		if separator, given := f.Separators[list]; given && !separatorPattern.MatchString(separator) {
			return f.errorAt("separators."+list, `give one or two of the characters " ,;:|/"`, "the separator is %q", separator)
		}
	}
	var taken []string
	for _, handout := range words {
		word, given := f.Words[handout]
		if !given {
			word = handout
		}
		if !replyWordPattern.MatchString(word) || slices.Contains(taken, word) {
			return f.errorAt("words."+handout, "give each a word of its own, in printable ASCII", "the word is %q", word)
		}
		taken = append(taken, word)
	}
	return nil
}

// parseSection parses the templates in one section of the file: "header", "commands" or "replies". The
// section must have a template for each of the handout's templates.
func (f *file) parseSection(section string, texts map[string]string, handout []Template) ([]Line, error) {
	var names []string
	for _, template := range handout {
		names = append(names, template.Name)
	}
	if err := f.checkKeys(section, texts, names); err != nil {
		return nil, err
	}
	var lines []Line
	for _, template := range handout {
		path := section + "." + template.Name
		text, given := texts[template.Name]
		if !given {
			return nil, f.errorAt(path, "give a template with "+placeholderList(template.Values), "it is missing")
		}
		parsed, problem := newTemplate(template.Name, text, f.dialectValues(template.Values))
		if problem != nil {
			return nil, f.errorAt(path, problem.advice, "%s", problem.message)
		}
		lines = append(lines, Line{Template: parsed, handout: template})
	}
	return lines, nil
}

// dialectValues returns a copy of the placeholders of a handout template, in which the words and list
// separators are replaced by those that the dialect file gives.
func (f *file) dialectValues(handout []Value) []Value {
	values := slices.Clone(handout)
	for i := range values {
		value := &values[i]
		value.Separator = cmp.Or(f.Separators[value.Name], value.Separator)
		value.Words = maps.Clone(value.Words)
		for word := range value.Words {
			value.Words[word] = cmp.Or(f.Words[word], word)
		}
	}
	return values
}

// checkDistinct rejects templates with which a line of input could be read in two ways: as either of two commands, or
// as an optional header line and as a line that may follow it.
func (f *file) checkDistinct(d *Dialect, grammar *reference.Grammar) error {
	for _, verb := range grammar.Verbs {
		written := d.WriteLine(verb.Example)
		if read, _ := d.ReadCommand(written); read != verb.Example {
			return f.errorAt("commands."+verb.Name, "give each command a word of its own", "%q can also be read as another command", written)
		}
	}
	for i, kind := range d.Header {
		if _, optional := f.Defaults[kind.Values[0].Name]; !optional {
			continue
		}
		for _, later := range slices.Concat(d.Header[i+1:], d.Commands) {
			if slices.Equal(kind.Literals, later.Literals) {
				return f.errorAt("header."+kind.Name, "give it a word of its own, or no default", "the line may be absent and looks like %s", later.Name)
			}
		}
	}
	return nil
}

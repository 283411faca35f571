// Package dialect translates traces and replies between the handout's format and another
// one, which a YAML file describes with a template for each kind of line.
//
// Translation works on text. Package cases applies it where a trace is read or written,
// and package grader where output is read. The rules, the generator and the diagnosis
// see the handout's form only.
package dialect

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// Dialect implements reference.Dialect.
type Dialect struct {
	Header   []Line // in the order in which they are written
	Commands []Line
	Replies  []Line
	// Defaults holds the values of the optional header lines, by placeholder.
	Defaults map[string]int64

	name           string
	file           string
	ignoreLineEnds bool
	defaultLines   map[string]string // in the handout's form, by name
	words          map[string]string // see Word
	quotes         *regexp.Regexp    // see Prose
}

// Line is one kind of line in the dialect.
type Line struct {
	Template
	handout Template
}

// Name returns the dialect's name. A dialect file never has the name of a built-in dialect.
func (d *Dialect) Name() string { return d.name }

// File returns the text of the dialect's file, or "" for a built-in dialect.
func (d *Dialect) File() string { return d.file }

// WriteHeader translates a header and orders its lines.
func (d *Dialect) WriteHeader(lines, absent []string) []string {
	var written []string
	for i := range d.Header {
		kind := &d.Header[i]
		for _, line := range lines {
			text, ok := kind.handout.translate(line, &kind.Template)
			if omitted := slices.Contains(absent, kind.Name) && line == d.defaultLines[kind.Name]; ok && !omitted {
				written = append(written, text)
			}
		}
	}
	return written
}

// WriteLine translates a command or a reply; any other line stays as it is.
func (d *Dialect) WriteLine(line string) string {
	for _, kinds := range [][]Line{d.Commands, d.Replies} {
		if text, ok := write(kinds, line); ok {
			return text
		}
	}
	return line
}

func write(kinds []Line, line string) (string, bool) {
	for i := range kinds {
		if text, ok := kinds[i].handout.translate(line, &kinds[i].Template); ok {
			return text, true
		}
	}
	return "", false
}

func read(kinds []Line, line string, except []string) (string, bool) {
	for i := range kinds {
		if text, ok := kinds[i].translate(line, &kinds[i].handout); ok && !slices.Contains(except, kinds[i].Name) {
			return text, true
		}
	}
	return "", false
}

// ReadHeader translates a header line whose name is not among seen.
func (d *Dialect) ReadHeader(line string, seen []string) (string, bool) {
	return read(d.Header, line, seen)
}

// DefaultHeader returns the line that is assumed when the named header line is absent.
func (d *Dialect) DefaultHeader(name string) (string, bool) {
	line, ok := d.defaultLines[name]
	return line, ok
}

// ReadCommand translates a command.
func (d *Dialect) ReadCommand(line string) (string, bool) { return read(d.Commands, line, nil) }

// ReadReply translates a line of output.
func (d *Dialect) ReadReply(line string) (string, bool) { return read(d.Replies, line, nil) }

// TrimOutput converts line ends to \n and drops trailing empty lines, if the dialect ignores line
// ends.
func (d *Dialect) TrimOutput(output []byte) []byte {
	if !d.ignoreLineEnds {
		return output
	}
	trimmed := bytes.TrimRight(bytes.ReplaceAll(output, []byte("\r\n"), []byte("\n")), "\n")
	if len(trimmed) == 0 {
		return nil
	}
	return append(trimmed, '\n')
}

// Word returns the dialect's name of a command, a header line or a field.
func (d *Dialect) Word(handout string) string {
	if word, known := d.words[handout]; known {
		return word
	}
	return handout
}

var wordPattern = regexp.MustCompile(`[A-Za-z][A-Za-z0-9_.-]*`)

// keyword returns the first word of a template other than the time's label, or "".
func (t *Template) keyword() string {
	for _, word := range wordPattern.FindAllString(strings.Join(t.Literals, " "), -1) {
		if word != timeValue {
			return word
		}
	}
	return ""
}

// label returns the word before value i, or else its placeholder.
func (t *Template) label(i int) string {
	if words := wordPattern.FindAllString(t.Literals[i], -1); len(words) > 0 {
		return words[len(words)-1]
	}
	return t.Values[i].Name
}

func (d *Dialect) collectWords() {
	d.words = map[string]string{}
	for _, kind := range slices.Concat(d.Header, d.Commands) {
		if word := kind.keyword(); word != "" {
			d.words[kind.Name] = word
		}
	}
	for _, reply := range d.Replies {
		for i, value := range reply.handout.Values {
			d.words[reply.handout.label(i)] = reply.label(reply.index(value.Name))
		}
	}
}

// Package dialect translates traces and replies between two formats. One is the format of the handout,
// the document in docs/ that specifies an exercise. The other, called a dialect, is described by a YAML
// file that has a template for each kind of line.
//
// Translation works on text. Package cases translates when it reads or writes a trace, and package
// grader translates when it reads a program's output. The rules, the case generator and the diagnosis
// see only the handout's format.
package dialect

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// A Dialect is an alternative format for traces and replies. It implements [reference.Dialect].
type Dialect struct {
	Header   []Line // the header lines, in the order in which a trace has them
	Commands []Line
	Replies  []Line
	// Defaults holds the default value of each optional header line, keyed by the name of the value's
	// placeholder in the template.
	Defaults map[string]int64

	name           string
	file           string // the text of the dialect's file; "" if it is built in
	ignoreLineEnds bool
	// defaultLines maps the name of each optional header line to the line that is assumed if a trace omits it. The
	// lines are in the handout's format.
	defaultLines map[string]string
	words        map[string]string // maps the handout's keywords to those of the dialect
	quotePattern *regexp.Regexp    // matches the parts of a sentence that [Dialect.Prose] translates
}

// A Line describes one kind of line. It pairs the dialect's template with the handout's template.
type Line struct {
	Template
	handout Template
}

// Name returns the dialect's name. A dialect loaded from a user's file never has the same name as a
// built-in one.
func (d *Dialect) Name() string { return d.name }

// File returns the text of the dialect's file, or "" for a built-in dialect.
func (d *Dialect) File() string { return d.file }

// WriteHeader translates header lines into the dialect and puts them in the dialect's order. The argument
// absent names the lines that the trace left out; they are omitted if they have their default value.
func (d *Dialect) WriteHeader(lines, absent []string) []string {
	var written []string
	for i := range d.Header {
		kind := &d.Header[i]
		for _, line := range lines {
			text, ok := kind.handout.translate(line, &kind.Template)
			omitted := slices.Contains(absent, kind.Name) && line == d.defaultLines[kind.Name]
			if ok && !omitted {
				written = append(written, text)
			}
		}
	}
	return written
}

// WriteLine translates a command or a reply into the dialect. It returns any other line unchanged.
func (d *Dialect) WriteLine(line string) string {
	for _, kinds := range [][]Line{d.Commands, d.Replies} {
		if text, ok := toDialect(kinds, line); ok {
			return text
		}
	}
	return line
}

// toDialect translates a line from the handout's format into the dialect. It uses the first element of kinds whose
// handout template matches the line, and reports false if there is none.
func toDialect(kinds []Line, line string) (string, bool) {
	for i := range kinds {
		if text, ok := kinds[i].handout.translate(line, &kinds[i].Template); ok {
			return text, true
		}
	}
	return "", false
}

// toHandout translates a line from the dialect into the handout's format. It uses the first element of kinds that matches
// the line and is not named in except, and reports false if there is none.
func toHandout(kinds []Line, line string, except []string) (string, bool) {
	for i := range kinds {
		if text, ok := kinds[i].translate(line, &kinds[i].handout); ok && !slices.Contains(except, kinds[i].Name) {
			return text, true
		}
	}
	return "", false
}

// inputToHandout is like toHandout, but a line that matches no template exactly may differ from one in
// letter case and spacing.
func inputToHandout(kinds []Line, line string, except []string) (string, bool) {
	if text, ok := toHandout(kinds, line, except); ok {
		return text, true
	}
	for i := range kinds {
		if text, ok := kinds[i].translateLenient(line, &kinds[i].handout); ok && !slices.Contains(except, kinds[i].Name) {
			return text, true
		}
	}
	return "", false
}

// ReadHeader translates a header line into the handout's format, and reports whether it recognized the
// line. It does not consider the kinds of header line that are named in seen.
func (d *Dialect) ReadHeader(line string, seen []string) (string, bool) {
	return inputToHandout(d.Header, line, seen)
}

// DefaultHeader returns the line that is assumed when the named header line is absent.
func (d *Dialect) DefaultHeader(name string) (string, bool) {
	line, ok := d.defaultLines[name]
	return line, ok
}

// ReadCommand translates a command into the handout's format, and reports whether it recognized the
// line.
func (d *Dialect) ReadCommand(line string) (string, bool) {
	return inputToHandout(d.Commands, line, nil)
}

// ReadReply translates a line of output into the handout's format, and reports whether it recognized
// the line.
func (d *Dialect) ReadReply(line string) (string, bool) { return toHandout(d.Replies, line, nil) }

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

// Word translates the handout's word for a command, a header line or a field into the dialect.
func (d *Dialect) Word(handout string) string {
	if word, known := d.words[handout]; known {
		return word
	}
	return handout
}

var wordPattern = regexp.MustCompile(`[A-Za-z][A-Za-z0-9_.-]*`)

// keyword returns the first word of a template, skipping the "t" that labels the time. It returns "" if
// there is no such word.
func (t *Template) keyword() string {
	for _, word := range wordPattern.FindAllString(strings.Join(t.Literals, " "), -1) {
		if word != timePlaceholder {
			return word
		}
	}
	return ""
}

// label returns the word that precedes value i in the template. If there is none, it returns the name
// of the value.
func (t *Template) label(i int) string {
	if words := wordPattern.FindAllString(t.Literals[i], -1); len(words) > 0 {
		return words[len(words)-1]
	}
	return t.Values[i].Name
}

// collectWords fills d.words from the templates.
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

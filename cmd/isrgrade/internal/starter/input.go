package starter

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"isrgrade/internal/dialect"
)

// UnsupportedError explains why no starter can be generated for a dialect (a format of input and
// output), although the dialect itself is valid.
type UnsupportedError struct{ reason string }

func (e *UnsupportedError) Error() string { return e.reason }

func unsupported(format string, args ...any) error {
	return &UnsupportedError{fmt.Sprintf(format, args...)}
}

// input describes how a starter (the skeleton program that a student begins with) parses a dialect: the
// starter splits each line into words, identifies the kind of line by keywords, and takes the values from
// fixed positions.
type input struct {
	Delimiters            []string // characters that separate words as a space does
	Header                []*line
	Append, Fetch, Status *line
}

// line describes one kind of input line, such as a header line or a command, as a sequence of words. The
// exported fields are used by the code templates.
type line struct {
	At       map[string]int // position of each value among the words
	Start    int            // position of the first value
	List     bool           // whether the value is a list, whose length varies
	Tail     int            // number of words after the list
	Optional bool
	Default  int64

	name        string
	words       []string // the line's words, with a marker (defined below) in place of each value
	keywords    []int    // positions of the words that identify this kind of line
	checkLength bool     // whether the generated code first tests the number of words
}

// number is a marker that stands for a value in line.words. It cannot occur in the text of a dialect.
const number = "\x00"

func newInput(d *dialect.Dialect) (input, error) {
	var in input
	var err error
	if in.Delimiters, err = delimiters(slices.Concat(d.Header, d.Commands)); err != nil {
		return in, err
	}
	for _, kind := range d.Header {
		l := newLine(&kind.Template, in.Delimiters)
		l.Default, l.Optional = d.Defaults[kind.Values[0].Name]
		if l.name == "MIN_ISR" {
			l.Default = min(l.Default, math.MaxInt32) // the Java starter stores it in an int; no ISR is that large
		}
		in.Header = append(in.Header, l)
	}
	byName := map[string]*line{}
	for _, kind := range d.Commands {
		byName[kind.Name] = newLine(&kind.Template, in.Delimiters)
	}
	in.Append, in.Fetch, in.Status = byName["APPEND"], byName["FETCH"], byName["STATUS"]
	return in, in.chooseTests()
}

// delimiters returns the characters, other than the space, that are adjacent to a value.
func delimiters(kinds []dialect.Line) ([]string, error) {
	var all string
	for _, kind := range kinds {
		for i, value := range kind.Values {
			before, after := kind.Literals[i], kind.Literals[i+1]
			touching := before[max(0, len(before)-1):] + after[:min(1, len(after))]
			if strings.ContainsFunc(touching, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) {
				return nil, unsupported("a letter or digit touches {%s} in %s; put a space or punctuation between them", value.Name, kind.Name)
			}
			all += touching + value.Separator
		}
	}
	chars := strings.Split(strings.ReplaceAll(all, " ", ""), "")
	slices.Sort(chars)
	return slices.Compact(chars), nil
}

func newLine(t *dialect.Template, delimiters []string) *line {
	text := strings.Join(t.Literals, number)
	for _, delimiter := range delimiters {
		text = strings.ReplaceAll(text, delimiter, " ")
	}
	l := &line{name: t.Name, words: strings.Fields(text), At: map[string]int{}}
	for i, word := range l.words {
		if word == number {
			l.At[t.Values[len(l.At)].Name] = i
		}
	}
	l.Start, l.List = l.At[t.Values[0].Name], t.Values[0].Separator != ""
	l.Tail = len(l.words) - l.Start - 1
	return l
}

// chooseTests chooses how to distinguish each command and optional header line from the other lines
// that can appear at its position. A required header line needs no test.
func (in *input) chooseTests() error {
	commands := []*line{in.Append, in.Fetch, in.Status}
	for _, command := range commands {
		if err := command.distinguish(commands); err != nil {
			return err
		}
	}
	next := append(commands, &line{name: "the end of the input"})
	for _, l := range slices.Backward(in.Header) {
		if !l.Optional {
			next = []*line{l}
			continue
		}
		if err := l.distinguish(next); err != nil {
			return err
		}
		next = append(next, l)
	}
	return nil
}

func (l *line) distinguish(others []*line) error {
	for _, other := range others {
		if other == l || slices.ContainsFunc(l.keywords, func(i int) bool { return l.differsAt(i, other) }) {
			continue
		}
		switch i := l.firstDifference(other); {
		case i >= 0:
			l.keywords = append(l.keywords, i)
		case len(other.words) > len(l.words), len(other.words) < len(l.words) && !other.List:
			l.checkLength = true
		default:
			return unsupported("no keyword distinguishes %s from %s; begin each with a word of its own", l.name, other.name)
		}
	}
	// The generated code must not index past the end of a line. If another kind of line is too short to
	// have a word at a keyword's position, the code tests the number of words first.
	for _, i := range l.keywords {
		if slices.ContainsFunc(others, func(other *line) bool { return len(other.words) <= i }) {
			l.checkLength = true
		}
	}
	return nil
}

func (l *line) firstDifference(other *line) int {
	for i := range l.words {
		if l.differsAt(i, other) {
			return i
		}
	}
	return -1
}

// differsAt reports whether word i of l is a keyword that the other kind of line never has at position i.
func (l *line) differsAt(i int, other *line) bool {
	word := l.words[i]
	if word == number {
		return false
	}
	possible := other.words[min(i, len(other.words)):min(i+1, len(other.words))]
	if other.List && i >= other.Start {
		possible = other.words[other.Start:]
	}
	if strings.Trim(word, "0123456789") == "" && slices.Contains(possible, number) {
		return false
	}
	return !slices.Contains(possible, word)
}

var plainWord = regexp.MustCompile(`^[A-Za-z][\w-]*$`)

// title returns the name of a command for a comment in the generated code. It uses the command's keyword
// only if that is a plain word, since other text might need escaping.
func (l *line) title() string {
	if len(l.keywords) == 1 && plainWord.MatchString(l.words[l.keywords[0]]) {
		return l.words[l.keywords[0]]
	}
	return strings.ToLower(l.name) + " command"
}

// Pick returns its first argument if l is the header line LAG_MAX, and its second argument otherwise. The
// code templates call it.
func (l *line) Pick(lagMax, minISR string) string {
	if l.name == "LAG_MAX" {
		return lagMax
	}
	return minISR
}

package starter

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"isrgrade/cases/dialect"
)

// inputSyntax describes how a starter (a skeleton program for students) parses a dialect. It splits each
// line into words, identifies the kind of line by keywords, and takes the values from fixed positions.
type inputSyntax struct {
	Delimiters            []string // characters that separate words as a space does
	Header                []*lineKind
	Append, Fetch, Status *lineKind
}

// lineKind describes one kind of input line, such as a header line or a command, as a sequence of words.
// The exported fields are used by the code templates.
type lineKind struct {
	At       map[string]int // position of each value among the words
	Start    int            // position of the first value
	List     bool           // whether the value is a list, whose length varies
	Tail     int            // number of words after the list
	Optional bool           // whether a trace may omit this header line
	Default  int64          // the value to assume if a trace omits this header line

	name        string
	words       []string // the line's words, with valueMarker in place of each value
	keywords    []int    // positions of the words that identify this kind of line
	checkLength bool     // whether the generated code first tests the number of words
}

// valueMarker stands for a value in lineKind.words. It cannot occur in the text of a dialect.
const valueMarker = "\x00"

// newInputSyntax returns an error if no simple parser can read the dialect, although the dialect itself is valid.
func newInputSyntax(d *dialect.Dialect) (inputSyntax, error) {
	var in inputSyntax
	var err error
	if in.Delimiters, err = delimiters(slices.Concat(d.Header, d.Commands)); err != nil {
		return in, err
	}
	for _, kind := range d.Header {
		l := newLineKind(&kind.Template, in.Delimiters)
		l.Default, l.Optional = d.Defaults[kind.Values[0].Name]
		if l.name == "MIN_ISR" {
			// The Java starter stores this value in an int. Capping it changes no reply, because no ISR has that many
			// members.
			l.Default = min(l.Default, math.MaxInt32)
		}
		in.Header = append(in.Header, l)
	}
	byName := map[string]*lineKind{}
	for _, kind := range d.Commands {
		byName[kind.Name] = newLineKind(&kind.Template, in.Delimiters)
	}
	in.Append, in.Fetch, in.Status = byName["APPEND"], byName["FETCH"], byName["STATUS"]
	return in, in.chooseTests()
}

// delimiters returns the characters, other than the space, that are adjacent to a value.
func delimiters(kinds []dialect.Line) ([]string, error) {
	var all strings.Builder
	for _, kind := range kinds {
		for i, value := range kind.Values {
			before, after := kind.Literals[i], kind.Literals[i+1] // the fixed text around the value
			adjacent := before[max(0, len(before)-1):] + after[:min(1, len(after))]
			if strings.ContainsFunc(adjacent, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) {
				return nil, fmt.Errorf("a letter or digit touches {%s} in %s; put a space or punctuation between them",
					value.Name, kind.Name)
			}
			all.WriteString(adjacent + value.Separator)
		}
	}
	chars := strings.Split(strings.ReplaceAll(all.String(), " ", ""), "")
	slices.Sort(chars)
	return slices.Compact(chars), nil
}

// newLineKind splits a dialect's template into words, as the starter will split its input.
func newLineKind(t *dialect.Template, delimiters []string) *lineKind {
	text := strings.Join(t.Literals, valueMarker)
	for _, delimiter := range delimiters {
		text = strings.ReplaceAll(text, delimiter, " ")
	}
	l := &lineKind{name: t.Name, words: strings.Fields(text), At: map[string]int{}}
	for i, word := range l.words {
		if word == valueMarker {
			l.At[t.Values[len(l.At)].Name] = i // len(l.At) counts the values so far
		}
	}
	l.Start, l.List = l.At[t.Values[0].Name], t.Values[0].Separator != ""
	l.Tail = len(l.words) - l.Start - 1
	return l
}

// chooseTests chooses how to distinguish each command and optional header line from the other lines
// that can appear at its position. A required header line needs no test.
func (in *inputSyntax) chooseTests() error {
	commands := []*lineKind{in.Append, in.Fetch, in.Status}
	for _, command := range commands {
		if err := command.distinguish(commands); err != nil {
			return err
		}
	}
	// Go through the header lines from last to first. For each line l, next holds the kinds of line that the starter could
	// read instead of l if a trace omits l.
	next := append(commands, &lineKind{name: "the end of the input"})
	for _, l := range slices.Backward(in.Header) {
		if !l.Optional {
			next = []*lineKind{l}
			continue
		}
		if err := l.distinguish(next); err != nil {
			return err
		}
		next = append(next, l)
	}
	return nil
}

// distinguish sets l.keywords and l.checkLength, so that the generated condition for l is false for all the
// others. It prefers a keyword to the number of words.
func (l *lineKind) distinguish(others []*lineKind) error {
	for _, other := range others {
		if other == l || slices.ContainsFunc(l.keywords, func(i int) bool { return l.differsAt(i, other) }) {
			continue
		}
		switch i := l.firstDifference(other); {
		case i >= 0:
			l.keywords = append(l.keywords, i)
		case len(other.words) > len(l.words), len(other.words) < len(l.words) && !other.List: // the number of words tells other from l
			l.checkLength = true
		default:
			return fmt.Errorf("no keyword distinguishes %s from %s; begin each with a word of its own",
				l.name, other.name)
		}
	}
	// The generated code must not index past the end of a line. If another kind of line is too short to
	// have a word at a keyword's position, the code tests the number of words first.
	for _, i := range l.keywords {
		if slices.ContainsFunc(others, func(other *lineKind) bool { return len(other.words) <= i }) {
			l.checkLength = true
		}
	}
	return nil
}

// firstDifference returns the first position at which l has a keyword that other lacks, or -1.
func (l *lineKind) firstDifference(other *lineKind) int {
	for i := range l.words {
		if l.differsAt(i, other) {
			return i
		}
	}
	return -1
}

// differsAt reports whether word i of l is a keyword that the other kind of line never has at position i.
func (l *lineKind) differsAt(i int, other *lineKind) bool {
	word := l.words[i]
	if word == valueMarker {
		return false
	}
	var possible []string // the words that other can have at position i
	switch {
	case other.List && i >= other.Start: // the list's length varies, and shifts the words after it
		possible = other.words[other.Start:]
	case i < len(other.words):
		possible = other.words[i : i+1]
	}
	// The keyword is a number, and other can have a value at position i. That value might be the same number.
	if strings.Trim(word, "0123456789") == "" && slices.Contains(possible, valueMarker) {
		return false
	}
	return !slices.Contains(possible, word)
}

var plainWord = regexp.MustCompile(`^[A-Za-z][\w-]*$`)

// title returns the name of a command for a comment in the generated code. It uses the command's keyword
// only if that is a plain word, since other text might need escaping.
func (l *lineKind) title() string {
	if len(l.keywords) == 1 && plainWord.MatchString(l.words[l.keywords[0]]) {
		return l.words[l.keywords[0]]
	}
	return strings.ToLower(l.name) + " command"
}

// Pick returns its first argument if l is the header line LAG_MAX, and its second argument otherwise. The
// code templates call it.
func (l *lineKind) Pick(lagMax, minISR string) string {
	if l.name == "LAG_MAX" {
		return lagMax
	}
	return minISR
}

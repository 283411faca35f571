package dialect

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"isrgrade/reference"
)

// Template is the form of one kind of line, such as "READ {t} {offset}".
type Template struct {
	// Name is the name of the header line, command or reply in the exercise's handout.
	Name string
	// Literals holds the fixed text before, between and after the values. It has one more element than
	// Values.
	Literals []string
	Values   []Value

	pattern        *regexp.Regexp
	lenientPattern *regexp.Regexp // matches the same lines as pattern, but in any letter case and with any number of spaces
}

// A Value is a placeholder in a template. It stands for a number, a list of numbers, or one word from a
// fixed set.
type Value struct {
	Name      string
	Separator string            // separates the numbers of a list; "" if the value is not a list
	Words     map[string]string // maps each word of the handout to this template's word; nil for numbers
}

var placeholder = regexp.MustCompile(`\{([^{}]*)\}`)

// templateError describes what is wrong with a template and how to correct it.
type templateError struct{ message, advice string }

// newTemplate parses the text of a template. The text must mention each of the values exactly once.
func newTemplate(name, text string, values []Value) (Template, *templateError) {
	t := Template{Name: name, Literals: placeholder.Split(text, -1)}
	if strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' }) || text != strings.TrimSpace(text) {
		return t, &templateError{fmt.Sprintf("the template is %q", text), "write one line of printable ASCII, without blanks at its ends"}
	}
	if strings.HasPrefix(text, "#") || strings.HasPrefix(text, ">") {
		return t, &templateError{"the template begins with " + text[:1] + ", which has a meaning in trace files", "begin it with a word or a value"}
	}
	for i, match := range placeholder.FindAllStringSubmatch(text, -1) {
		index := slices.IndexFunc(values, func(v Value) bool { return v.Name == match[1] })
		switch {
		case index < 0:
			return t, &templateError{"there is no value " + match[0] + " in this line", "it has " + placeholderList(values)}
		case t.index(match[1]) >= 0:
			return t, &templateError{match[0] + " is there twice", "write each of " + placeholderList(values) + " once"}
		case i > 0 && strings.Trim(t.Literals[i], "0123456789") == "":
			return t, &templateError{"nothing separates " + match[0] + " from the value before it", "put a space between them"}
		}
		t.Values = append(t.Values, values[index])
	}
	for _, value := range values {
		if t.index(value.Name) < 0 {
			return t, &templateError{"{" + value.Name + "} is missing", "write each of " + placeholderList(values) + " once"}
		}
	}
	t.pattern = regexp.MustCompile("^" + t.regexpSource() + "$")
	t.lenientPattern = regexp.MustCompile("(?i)^" + regexp.MustCompile(" +").ReplaceAllString(t.regexpSource(), " +") + "$")
	return t, nil
}

func placeholderList(values []Value) string {
	var names []string
	for _, value := range values {
		names = append(names, "{"+value.Name+"}")
	}
	return strings.Join(names, " ")
}

// index returns the position of the named value in t.Values, or -1.
func (t *Template) index(name string) int {
	return slices.IndexFunc(t.Values, func(v Value) bool { return v.Name == name })
}

// regexpSource returns a regular expression for the line, with a group for each value.
func (t *Template) regexpSource() string {
	var text strings.Builder
	text.WriteString(regexp.QuoteMeta(t.Literals[0]))
	for i, value := range t.Values {
		text.WriteString("(" + value.regexpSource() + ")" + regexp.QuoteMeta(t.Literals[i+1]))
	}
	return text.String()
}

func (v Value) regexpSource() string {
	const number = `-?\d+`
	if v.Separator != "" {
		return `(?:` + number + `(?:` + regexp.QuoteMeta(v.Separator) + number + `)*)?`
	}
	if v.Words == nil {
		return number
	}
	var words []string
	for _, word := range slices.Sorted(maps.Values(v.Words)) {
		words = append(words, regexp.QuoteMeta(word))
	}
	return strings.Join(words, "|")
}

// translate rewrites a line from the form of template t into the form of the target template. It
// reports false if the line does not match t.
func (t *Template) translate(line string, to *Template) (string, bool) {
	return t.translateMatch(t.pattern.FindStringSubmatch(line), to)
}

// translateLenient is like translate, but ignores letter case and repeated spaces, because a person may have typed the
// line.
func (t *Template) translateLenient(line string, to *Template) (string, bool) {
	return t.translateMatch(t.lenientPattern.FindStringSubmatch(line), to)
}

func (t *Template) translateMatch(match []string, to *Template) (string, bool) {
	if match == nil {
		return "", false
	}
	var out strings.Builder
	for i, value := range to.Values {
		from := t.index(value.Name)
		out.WriteString(to.Literals[i] + t.Values[from].translate(match[1+from], value))
	}
	return out.String() + to.Literals[len(to.Values)], true
}

// translate converts text, the content of placeholder v in some line, to the form of the corresponding placeholder in
// another template, which is the argument to. It replaces the separator of a list, or a word from a fixed set. A single
// number stays unchanged.
func (v Value) translate(text string, to Value) string {
	if v.Separator != "" {
		return strings.ReplaceAll(singleSpaced(text), singleSpaced(v.Separator), to.Separator)
	}
	for handout, word := range v.Words {
		if word == text {
			return to.Words[handout]
		}
	}
	return text
}

func singleSpaced(text string) string {
	for strings.Contains(text, "  ") {
		text = strings.ReplaceAll(text, "  ", " ")
	}
	return text
}

// timePlaceholder is the name of the placeholder for the time, which every command and reply has.
const timePlaceholder = "t"

// handoutTemplate returns the template for one kind of line in the handout's format. The line
// consists of the text in start, followed by the arguments. The string labelSuffix goes between a
// label and its value, and the string separator goes between the items of a list.
func handoutTemplate(name, start string, args []reference.Arg, labelSuffix, separator string) Template {
	var text strings.Builder
	text.WriteString(start)
	var values []Value
	if strings.Contains(start, "{"+timePlaceholder+"}") {
		values = append(values, Value{Name: timePlaceholder})
	}
	for _, arg := range args {
		text.WriteString(" ")
		if arg.Label != "" {
			text.WriteString(arg.Label + labelSuffix)
		}
		text.WriteString("{" + arg.Placeholder + "}")
		value := Value{Name: arg.Placeholder}
		if arg.Kind == reference.Brokers { // a list of broker ids
			value.Separator = separator
		}
		if arg.Kind == reference.Choice { // one of a fixed set of words
			value.Words = map[string]string{}
			for _, word := range arg.Words {
				value.Words[word] = word
			}
		}
		values = append(values, value)
	}
	t, _ := newTemplate(name, text.String(), values) // cannot fail: text mentions each value exactly once
	return t
}

// handoutTemplates returns the templates for all lines of a track's grammar, in the handout's format.
func handoutTemplates(grammar *reference.Grammar) (header, commands, replies []Template) {
	for _, line := range grammar.Header {
		header = append(header, handoutTemplate(line.Name, line.Name, line.Args, " ", " "))
	}
	for _, verb := range grammar.Verbs {
		commands = append(commands, handoutTemplate(verb.Name, "t={t} "+verb.Name, verb.Args, " ", ","))
	}
	for _, shape := range grammar.Replies {
		replies = append(replies, handoutTemplate(shape.Name, "t={t}", shape.Fields, "=", ","))
	}
	return header, commands, replies
}

package reference

import (
	"slices"
	"strings"
)

// Fitted is a line of output, parsed according to the [Shape] (kind of reply line) that it matches.
type Fitted struct {
	Shape  int // index in Grammar.Replies
	Values []FittedValue
}

// FittedValue is one value of a [Fitted] line, as it was printed. The first value of a line is
// always the time.
type FittedValue struct {
	Name string // the field's label, such as "HW", or the name of its Kind if it has no label
	Text string
	Arg  *Arg // the description of the field in the grammar; nil for the time
}

// Fit finds the Shape that line matches, regardless of its values. ok is false if there
// is none, for example because of different wording, stray spaces or a malformed value.
func (g *Grammar) Fit(line string) (fitted Fitted, ok bool) {
	words := strings.Split(line, " ")
	time, found := strings.CutPrefix(words[0], "t=")
	if !found || !isNumber(time) {
		return Fitted{}, false
	}
	timeOnly := append(make([]FittedValue, 0, len(words)), FittedValue{Name: "t", Text: time})
	for shape := range g.Replies {
		if values, ok := fitWords(timeOnly, g.Replies[shape].Fields, words[1:]); ok {
			return Fitted{shape, values}, true
		}
	}
	return Fitted{}, false
}

// fitWords parses words according to fields and appends the results to values. A field whose Joint
// is set is attached by that separator, in the same word, to the field before it, as in 6@60.
func fitWords(values []FittedValue, fields []Arg, words []string) ([]FittedValue, bool) {
	for len(fields) > 0 {
		joined := 1
		for joined < len(fields) && fields[joined].Joint != "" {
			joined++
		}
		if len(words) == 0 {
			return nil, false
		}
		var ok bool
		if values, ok = fitWord(values, fields[:joined], words[0]); !ok {
			return nil, false
		}
		fields, words = fields[joined:], words[1:]
	}
	return values, len(words) == 0
}

// fitWord parses one word of a reply line, which holds one field or several fields joined by separators, and appends
// the results to values. It returns false if the word does not match the fields.
func fitWord(values []FittedValue, fields []Arg, word string) ([]FittedValue, bool) {
	for i := range fields {
		field, text := &fields[i], word
		if i+1 < len(fields) {
			// Search for the separator from the second byte on, because a leading minus sign could
			// be mistaken for the separator "-".
			at := strings.Index(word[min(1, len(word)):], fields[i+1].Joint)
			if at < 0 {
				return nil, false
			}
			text, word = word[:at+1], word[at+1+len(fields[i+1].Joint):]
		}
		if field.Kind == Keyword {
			if text != field.Label {
				return nil, false
			}
			continue
		}
		if field.Label != "" {
			var named bool
			if text, named = strings.CutPrefix(text, field.Label+"="); !named {
				return nil, false
			}
		}
		if !field.fits(text) {
			return nil, false
		}
		values = append(values, FittedValue{field.name(), text, field})
	}
	return values, true
}

// name returns what messages call this value: its label, or the name of its Kind if it has no label.
func (a *Arg) name() string {
	if a.Label != "" {
		return a.Label
	}
	return kindNames[a.Kind]
}

var kindNames = map[Kind]string{
	Millis: "time", Count: "count", Offset: "offset", Epoch: "epoch", ID: "id", Choice: "word",
	Broker: "broker", Name: "name", Brokers: "brokers", Names: "names", Custom: "value",
}

// fits reports whether text is a well-formed value of the field.
func (a *Arg) fits(text string) bool {
	if a.Empty != "" && text == a.Empty { // a.Empty is how a reply prints an empty list or a missing value
		return true
	}
	switch a.Kind {
	case Custom:
		return a.Form.Fits(text)
	case Choice:
		return slices.Contains(a.Words, text)
	case Name:
		return IsName(text)
	case Names, Brokers:
		return a.fitsList(text)
	default:
		return isNumber(text)
	}
}

func (a *Arg) fitsList(text string) bool {
	if text == "" {
		return a.Empty == ""
	}
	for element := range strings.SplitSeq(text, ",") {
		if a.Kind == Brokers && !isNumber(element) || a.Kind == Names && !IsName(element) {
			return false
		}
	}
	return true
}

// isNumber reports whether text is a whole number, with an optional sign. It accepts a number that does not fit in 64
// bits, so that printing such a number counts as a wrong value and not as a malformed line.
func isNumber(text string) bool {
	if text != "" && (text[0] == '-' || text[0] == '+') {
		text = text[1:]
	}
	return text != "" && !strings.ContainsFunc(text, func(c rune) bool { return c < '0' || c > '9' })
}

// IsName reports whether text is a word of letters and digits.
func IsName(text string) bool {
	for _, c := range text {
		if (c < '0' || c > '9') && (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') {
			return false
		}
	}
	return text != ""
}

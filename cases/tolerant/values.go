package tolerant

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/xrash/smetrics"

	"isrgrade/reference"
)

const (
	// brackets are what languages print around a list or a string.
	brackets = `[](){}<>'"`
	// separators may stand between fields, and between the elements of a list.
	separators = " \t\r\n,;|"
)

var (
	// number matches an integer with a unit or a language's suffix. One with a decimal point must be short, because a
	// longer one may have been rounded.
	number = regexp.MustCompile(`^(?:(-?)0*(\d+)(?:n|L| ?ms)?|(-?)(\d{1,15})\.0+)$`)
	// leadingNumber matches a number among the values that have no label.
	leadingNumber = regexp.MustCompile(`^[^\pL\d]*(\d+)`)
	// insertedNumber matches a number in brackets that touches an element of a list, as a debug print does in 5[1],6.
	// It does not match a first element that a whole list follows, as in 5[6, 7].
	insertedNumber = regexp.MustCompile(`[\])}>]\d|\d[\[({<].*[\])}>][ ,]+\d|,.*\d[\[({<]`)
)

// read returns the values of a group in the handout's format, given the text that follows its label.
func (g group) read(text string, word func(string) string) (values string, ok bool) {
	text = trim(text)
	if len(g) == 1 && g[0].Kind != reference.Keyword {
		return readValue(&g[0], text, word)
	}
	for _, field := range g {
		value := ""
		switch match := leadingNumber.FindStringSubmatch(text); {
		case field.Kind == reference.Keyword:
			continue
		case field.Kind == reference.Choice:
			value, _ = readChoice(&field, text, word)
			text = ""
		case match != nil:
			value = match[1]
			text = text[len(match[0]):]
		}
		if value == "" || strings.HasPrefix(text, "--") {
			return "", false
		}
		values += cmp.Or(field.Joint, " ") + value
	}
	return values, trim(text) == ""
}

// trim removes the punctuation around a value, and a newline that was printed as text.
func trim(text string) string {
	text = strings.TrimSpace(text)
	for _, newline := range []string{`\n`, "/n", "%n"} {
		text = strings.TrimSuffix(text, newline)
	}
	return strings.Trim(text, separators+brackets+"=:.")
}

// meansNothing reports whether a value is one of the ways to print an empty or absent one.
func meansNothing(text string) bool {
	return slices.Contains([]string{"", "-", "none", "null", "nil", "set"}, strings.ToLower(text))
}

func readValue(field *reference.Arg, text string, word func(string) string) (string, bool) {
	isEmpty := meansNothing(text)
	switch {
	case isEmpty && field.Empty != "":
		return field.Empty, true
	case field.Kind == reference.Choice:
		return readChoice(field, text, word)
	case field.Kind == reference.Custom:
		return readCustom(field, text, isEmpty)
	case field.Kind == reference.Name:
		return text, true
	case field.Kind == reference.Brokers || field.Kind == reference.Names:
		return readList(field, text)
	}
	return readNumber(text)
}

func readNumber(text string) (string, bool) {
	match := number.FindStringSubmatch(text)
	if match == nil {
		return "", false
	}
	return strings.Join(match[1:], ""), true
}

func readList(field *reference.Arg, text string) (string, bool) {
	elements := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(separators+brackets, r) })
	if field.Kind == reference.Names {
		// Any word could be a name, so words that only spaces separate may as well be debug text.
		return strings.Join(elements, ","), strings.Count(text, ",") == len(elements)-1
	}
	if insertedNumber.MatchString(text) {
		return "", false
	}
	elements = slices.DeleteFunc(elements, func(element string) bool { return element == "set" })
	for i := range elements {
		var ok bool
		if elements[i], ok = readNumber(elements[i]); !ok {
			return "", false
		}
	}
	return strings.Join(elements, ","), true
}

func readCustom(field *reference.Arg, text string, isEmpty bool) (string, bool) {
	bare := strings.Map(func(r rune) rune {
		if strings.ContainsRune(brackets, r) {
			return -1
		}
		return r
	}, text)
	candidates := []string{strings.NewReplacer(", ", ",", "; ", ";", ": ", ":", "+ ", "+", "- ", "-").Replace(bare)}
	if isEmpty {
		candidates = []string{"-", "none"}
	}
	at := slices.IndexFunc(candidates, field.Form.Fits)
	return candidates[max(at, 0)], at >= 0
}

// readChoice returns the one word of a field that a text stands for.
func readChoice(field *reference.Arg, text string, word func(string) string) (string, bool) {
	var near []string
	for _, choice := range field.Words {
		if folded(text) == folded(choice) || folded(text) == folded(word(choice)) {
			return choice, true
		}
		if isMisspelling(text, word(choice)) || len(field.Words) == 2 && isSynonym(folded(text), choice) {
			near = append(near, choice)
		}
	}
	return strings.Join(near, ""), len(near) == 1
}

// isSynonym reports whether a text is a truth value that stands for one of the two words of a field.
func isSynonym(text, choice string) bool {
	switch choice {
	case "OK", "UP":
		return text == "yes" || text == "true" || text == "1"
	case "NOT_ENOUGH_REPLICAS", "DOWN":
		return text == "no" || text == "false" || text == "0"
	}
	return false
}

// folded returns a word in lower case, without what may separate its parts.
func folded(text string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune("_- :", r) {
			return -1
		}
		return unicode.ToLower(r)
	}, text)
}

// isMisspelling reports whether a text differs from a word in at most one letter out of six, and at most in two.
func isMisspelling(text, word string) bool {
	text, word = folded(text), folded(word)
	allowed := min(len(word)/6, 2)
	if allowed == 0 || len(text) > len(word)+allowed || len(text) < len(word)-allowed {
		return false
	}
	// Added letters may be a second candidate, as in NOT_ENOUGH_REPLICAS OK.
	return len(text) < len(word)+2 && smetrics.WagnerFischer(text, word, 1, 1, 1) <= allowed
}

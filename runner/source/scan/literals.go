package scan

import (
	"regexp"
	"slices"
	"strings"
)

// A quoting says how a string goes on after its opening quote.
type quoting struct {
	end         string
	isRaw       bool   // a backslash escapes nothing
	isMultiline bool   // a line break does not end it
	isDoubled   bool   // two quotes stand for one
	code        string // what begins a piece of code in it, up to a closing brace; "" if there can be none
}

// maxOpening limits how far the patterns look ahead, so that no text takes quadratic time.
const maxOpening = 300

var (
	cxxRawOpening  = regexp.MustCompile(`^"([^\s()\\]{0,16})\(`)
	rustRawOpening = regexp.MustCompile(`^(#*)"`)
	rustCharacter  = regexp.MustCompile(`^'(?:\\|[^'\n]')`) // and not a lifetime
	cSharpOpening  = regexp.MustCompile(`^([$@]*)("{3,}|")`)
	// A slash inside a character class does not end a regular expression, as in /a[/]b/.
	regexpLiteral = regexp.MustCompile(`^/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n\[])+/`)
)

// opening reports how a string is quoted if text, after a prefix that may be empty, begins with one. It also returns the
// length of its opening in text, which is 0 if there is no string.
func (l Literals) opening(prefix, text string) (quoting, int) {
	if text == "" || !strings.Contains("\"'`#$@", text[:1]) {
		return quoting{}, 0
	}
	text = text[:min(len(text), maxOpening)]
	if prefix != "" {
		return l.rawOpening(prefix, text)
	}
	if l == CSharp && cSharpOpening.MatchString(text) {
		return cSharpQuoting(cSharpOpening.FindStringSubmatch(text))
	}
	q := quoting{end: text[:1]}
	switch triple := strings.Repeat(q.end, 3); {
	case q.end == "`" && l == Go:
		q.isRaw, q.isMultiline = true, true
	case q.end == "`" && l == JavaScript:
		q.isMultiline, q.code = true, "${"
	case q.end != `"` && q.end != "'", l == Rust && q.end == "'" && !rustCharacter.MatchString(text):
		return quoting{}, 0
	case strings.HasPrefix(text, triple) && (l == Java || l == Kotlin || l == Python):
		q = quoting{end: triple, isMultiline: true, isRaw: l == Kotlin}
	case l == Rust:
		q.isMultiline = true
	}
	if l == Kotlin {
		q.code = "${"
	}
	return q, len(q.end)
}

// rawOpening is like opening for the prefixes that change how a string ends. Any other prefix counts as code.
func (l Literals) rawOpening(prefix, text string) (quoting, int) {
	if l == C && slices.Contains([]string{"R", "LR", "uR", "UR", "u8R"}, prefix) {
		if match := cxxRawOpening.FindStringSubmatch(text); match != nil {
			return quoting{end: ")" + match[1] + `"`, isRaw: true, isMultiline: true}, len(match[0])
		}
	}
	if l == Rust && slices.Contains([]string{"r", "br", "cr"}, prefix) {
		if match := rustRawOpening.FindStringSubmatch(text); match != nil {
			return quoting{end: `"` + match[1], isRaw: true, isMultiline: true}, len(match[0])
		}
	}
	return quoting{}, 0
}

func cSharpQuoting(match []string) (quoting, int) {
	prefix, q := match[1], quoting{end: match[2]}
	if strings.Contains(prefix, "@") {
		q.end, q.isDoubled = `"`, true
	}
	q.isRaw = q.isDoubled || len(q.end) > 1
	q.isMultiline = q.isRaw
	if strings.Count(prefix, "$") == 1 {
		q.code = "{"
	}
	return q, len(prefix) + len(q.end)
}

// scanString consumes a string up to its end, or up to code in it. Its first bytes, up to the given index, are its opening.
func (s *scanner) scanString(q quoting, i int) {
	text := s.source[s.at:]
	for ; i < len(text) && (text[i] != '\n' || q.isMultiline); i++ {
		rest := text[i:]
		switch {
		case !q.isRaw && s.Literals != Plain && strings.HasPrefix(rest, "\\\r\n"):
			i += 2
		case !q.isRaw && rest[0] == '\\', q.isDoubled && strings.HasPrefix(rest, `""`), q.code == "{" && strings.HasPrefix(rest, "{{"):
			i++
		case s.Literals == Kotlin && q.isRaw && strings.HasPrefix(rest, `""""`): // the last three quotes end it
		case strings.HasPrefix(rest, q.end):
			s.emit(String, i+len(q.end))
			return
		case q.code != "" && strings.HasPrefix(rest, q.code):
			s.emit(String, i+len(q.code))
			s.braces, s.last = append(s.braces, &q), "{"
			return
		case s.Literals == Kotlin && rest[0] == '$' && s.wordLength(rest[1:]) > 0: // as in "at most $LIMIT"
			s.emit(String, i+1)
			s.at += s.wordLength(rest[1:])
			text, i = s.source[s.at:], -1
		}
	}
	s.emit(String, min(i, len(text)))
}

// regexpLength returns the length of the regular expression of JavaScript that text begins with, or 0. After an operand, a
// slash divides. Where that is unclear, it is taken for a division, so that no code is hidden.
func (s *scanner) regexpLength(text string) int {
	if s.Literals != JavaScript || text[0] != '/' {
		return 0
	}
	followsOperand := s.last != "" && (isWordByte(s.last[0]) || strings.Contains(`)]}"$.`, s.last))
	if followsOperand && !slices.Contains([]string{"return", "case", "typeof", "else", "do", "void", "throw"}, s.last) {
		return 0
	}
	return len(regexpLiteral.FindString(text[:min(len(text), maxOpening)]))
}

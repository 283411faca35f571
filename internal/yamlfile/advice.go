package yamlfile

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/token"
)

// repeatedKey matches the YAML library's message for a repeated key, which has no error type.
var repeatedKey = regexp.MustCompile(`^mapping key (".*") already defined at \[(\d+):`)

// quotedTab matches a tab character inside double quotes. The YAML library misreads the text after such a tab, so
// syntaxAdvice names the tab instead of passing on the library's message.
var quotedTab = regexp.MustCompile(`"[^"]*\t[^"]*"`)

// syntaxAdvice returns what is wrong with a line and how to correct it, given the YAML library's
// message.
func (f File) syntaxAdvice(line int, message string) string {
	if match := repeatedKey.FindStringSubmatch(message); match != nil {
		return fmt.Sprintf("the key %s is repeated, first on line %s; keep one, and move into it what you need of the other", match[1], match[2])
	}
	switch {
	case strings.Contains(message, "\t") || strings.HasPrefix(message, "tab character"):
		return "the line is indented with a tab; YAML needs spaces, so replace each tab with two"
	case quotedTab.MatchString(f.textOfLine(line)):
		return "there is a tab between the double quotes; replace it with a space, or write \\t"
	case strings.HasPrefix(f.textOfLine(line), "```"):
		return "``` is Markdown, not YAML; remove the lines that begin with it"
	default:
		return printable(message) + "; in YAML, indent the keys of a table alike, put a space after each key's colon, and put double quotes around text that has a brace or a colon"
	}
}

// Text that was copied from a web page often has no-break spaces. They look like spaces, but YAML reads
// them as letters. layoutSpace matches one where it is meant as indentation or as a separator.
var layoutSpace = regexp.MustCompile(`(?:^|[:,{\[]) *-?` + noBreakSpace + `|` + noBreakSpace + ` *(?:$|[#}\]])`)

const noBreakSpace = `[\x{A0}\x{2007}\x{202F}]`

// checkNoBreakSpace returns an error if text, which is from the given line, has a no-break space in
// place of a space that YAML needs.
func (f File) checkNoBreakSpace(line int, text string) error {
	if !layoutSpace.MatchString(text) {
		return nil
	}
	return fmt.Errorf("%s:%d: the line has a no-break space, which YAML does not read as a space; type its spaces again", f.Name, line)
}

// checkKeys returns an error if a no-break space has become part of an unquoted key. Decoding would not notice this in
// a table that accepts arbitrary keys.
func (f File) checkKeys() error {
	for _, tok := range lexer.Tokenize(string(f.Text)) {
		if isDecimalComma(tok) {
			const text = "%s:%d: a comma separates keys here; write the number with a point, as %s.%s"
			return fmt.Errorf(text, f.Name, tok.Position.Line, tok.Prev.Value, tok.Next.Value)
		}
		if tok.Type != token.StringType || tok.NextType() != token.MappingValueType {
			continue
		}
		if err := f.checkNoBreakSpace(tok.Position.Line, tok.Value); err != nil {
			return err
		}
	}
	return nil
}

// isDecimalComma reports whether tok is the comma in {key: 12,5}, where YAML would take 5 for a key without a value.
func isDecimalComma(tok *token.Token) bool {
	return tok.Type == token.CollectEntryType &&
		tok.PreviousType() == token.IntegerType && tok.Prev.PreviousType() == token.MappingValueType &&
		tok.NextType() == token.IntegerType && tok.Next.NextType() != token.MappingValueType
}

// textOfLine returns the line with the given number, counted from 1, or "" if there is none.
func (f File) textOfLine(number int) string {
	if lines := strings.Split(string(f.Text), "\n"); number >= 1 && number <= len(lines) {
		return lines[number-1]
	}
	return ""
}

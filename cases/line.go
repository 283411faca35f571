package cases

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"isrgrade/internal/textfmt"
)

// readLine reads a line. Blank lines are ignored, and any run of blanks counts as one space.
func (r *Reader) readLine(line []byte) {
	line, comment := r.cutComment(line)
	r.keepComment(line, comment)
	switch {
	case len(line) == 0 || !r.checkCharacters(line):
	case line[0] == '>':
		r.readReply(line)
	case r.headersRead < len(r.model.Grammar.Header):
		r.readHeader(line)
	default:
		problems := len(r.problems)
		if r.readCommand(r.inHandoutForm(line)); len(r.problems) > problems {
			r.explainUnmarkedReply(string(line))
		}
	}
}

// cutComment splits a line into its text, whose blanks become spaces, and the comment after "#". The
// comment is nil if there is none.
func (r *Reader) cutComment(line []byte) (text, comment []byte) {
	start := bytes.IndexByte(line, '#')
	if start >= 0 && r.model.Dialect != nil {
		start = r.commentInDialect(line)
	}
	if start < 0 {
		return withSpaces(line), nil
	}
	return withSpaces(line[:start]), line[start+1:]
}

// withSpaces trims the blanks around text, and replaces tabs and no-break spaces within it by ordinary spaces.
func withSpaces(text []byte) []byte {
	text = bytes.Trim(text, blanks)
	if !bytes.ContainsAny(text, "\t\u00a0") { // the usual case needs no copy
		return text
	}
	return bytes.Map(normalizeSpace, text)
}

// trimAroundSeparators removes the spaces before and after each "=" and ",", so that "t = 5" and "5, 6" are each read as one word.
func trimAroundSeparators(text []byte) []byte {
	for _, loose := range [...]string{" =", "= ", " ,", ", "} {
		if bytes.Contains(text, []byte(loose)) { // the usual case needs no copy
			text = bytes.Join(bytes.Fields(text), []byte(" "))
			text = bytes.ReplaceAll(text, []byte(loose), []byte(strings.TrimSpace(loose)))
		}
	}
	return text
}

// keepComment saves a line's comment, if there is one. text is the part of the line before the comment. The comment is
// attached to the next command that is read, unless the line is a reply: then it is attached to the command that prints the
// reply.
func (r *Reader) keepComment(text, comment []byte) {
	if comment == nil || !r.checkComment(comment) {
		return
	}
	comments := &r.comments
	if r.pending && bytes.HasPrefix(text, []byte(">")) {
		comments = &r.next.Comments
	}
	*comments = append(*comments, strings.Map(normalizeSpace, string(comment)))
}

// blanks holds the white space characters that editors and web pages leave around a line.
const blanks = " \t\u00a0"

func normalizeSpace(c rune) rune {
	if c == '\t' || unicode.Is(unicode.Zs, c) {
		return ' '
	}
	return c
}

// checkCharacters reports whether the line is printable ASCII, and records a problem if not.
func (r *Reader) checkCharacters(line []byte) bool {
	for i, c := range line {
		if c < ' ' || c > '~' {
			character, _ := utf8.DecodeRune(line[i:])
			r.failUnparsed("use printable ASCII; "+noteAdvice, "the line contains %q", character)
			// If the header is not complete, count the rejected line as a header line, so that the next line is not reported
			// as out of place.
			r.headersRead = min(r.headersRead+1, len(r.model.Grammar.Header))
			return false
		}
	}
	return true
}

// checkComment reports whether a comment is acceptable, and records a problem if not. Any Unicode text is allowed.
// Control characters are not, because comments are printed on terminals.
func (r *Reader) checkComment(comment []byte) bool {
	if !utf8.Valid(comment) {
		r.fail("save the file as UTF-8", "the comment is not valid UTF-8")
		return false
	}
	for _, c := range string(comment) {
		if c == '\r' {
			r.fail("save the file with the line ends of Unix or Windows", "a line ends with a carriage return alone")
			return false
		}
		if unicode.IsControl(normalizeSpace(c)) {
			r.fail("remove that control character", "the comment contains %q", c)
			return false
		}
	}
	return true
}

func (r *Reader) takeComments() []string {
	comments := r.comments
	r.comments = nil
	return comments
}

// excerpt returns the beginning of a line, for an error to quote. A file that is no trace can have very long lines.
func excerpt(line []byte) string {
	const maxQuoted = 120
	return textfmt.Cut(string(line), maxQuoted, "...")
}

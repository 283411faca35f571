// Package scan tells the code of a student's source from its comments and literals. It accepts any text: a comment or
// literal that does not end stops at the end of its line or of the source.
package scan

import (
	"slices"
	"strings"
)

// Comments is the comment syntax of a language. Each field is empty if the language has no such comment.
type Comments struct {
	Line                 []string // the markers that start a comment up to the end of the line
	BlockStart, BlockEnd string
}

// CComments returns the comment syntax of C and its kin.
func CComments() Comments { return Comments{Line: []string{"//"}, BlockStart: "/*", BlockEnd: "*/"} }

// Literals selects the literals of a language.
type Literals int

// Plain, the zero value, has only strings in single or double quotes on one line. Stored digests depend on its behavior.
const (
	Plain Literals = iota
	C              // also C++
	CSharp
	Go
	Java
	JavaScript // also TypeScript
	Kotlin
	Python
	Rust
)

// A Syntax describes the comments and literals of a language.
type Syntax struct {
	Comments
	Literals Literals
}

// A Kind says what a piece of a source is.
type Kind int

// A literal with code inside, as in `a ${b} c`, is split into several pieces.
const (
	Code Kind = iota
	Comment
	String // also a character, with its prefix and its quotes
	Regexp
)

// Map returns the source with each piece replaced by what the function returns for it.
func (s Syntax) Map(source string, replace func(kind Kind, text string) string) string {
	sc := scanner{Syntax: s, source: source, replace: replace}
	for sc.at < len(source) {
		sc.next()
	}
	sc.flushCode()
	return sc.out.String()
}

// Mask returns the source with "#" for each byte of a string, and a space for each byte of a comment or a regular
// expression. Line breaks stay, so a position in the result is the same position in the source.
func (s Syntax) Mask(source string) string {
	return s.Map(source, func(kind Kind, text string) string {
		if kind == Code {
			return text
		}
		masked, fill := []byte(text), byte(' ')
		if kind == String {
			fill = '#'
		}
		for i, c := range masked {
			if c != '\n' && c != '\r' {
				masked[i] = fill
			}
		}
		return string(masked)
	})
}

type scanner struct {
	Syntax
	source  string
	replace func(Kind, string) string
	out     strings.Builder

	at, done int    // the position, and how much of the source is already in out
	last     string // the last word or sign, or the last piece of a literal
	parens   []bool // for each open parenthesis, whether it follows if, for or while
	// braces has an element for each open brace: the string that it interrupts, or nil.
	braces []*quoting
}

func (s *scanner) flushCode() {
	if s.done < s.at {
		s.out.WriteString(s.replace(Code, s.source[s.done:s.at]))
	}
}

// emit consumes a piece of the given length that is not code.
func (s *scanner) emit(kind Kind, length int) {
	s.flushCode()
	text := s.source[s.at : s.at+length]
	s.out.WriteString(s.replace(kind, text))
	s.at += length
	s.done = s.at
	if kind != Comment {
		s.last = `"`
	}
}

// next consumes a comment, a literal, a word or one other byte.
func (s *scanner) next() {
	rest := s.source[s.at:]
	if length := s.commentLength(rest); length > 0 {
		s.emit(Comment, length)
		return
	}
	word := rest[:s.wordLength(rest)]
	if q, opening := s.Literals.opening(word, rest[len(word):]); opening > 0 {
		s.scanString(q, len(word)+opening)
		return
	}
	if length := s.regexpLength(rest); length > 0 {
		s.emit(Regexp, length)
		return
	}
	s.scanToken(rest[:max(1, len(word))])
}

func (s *scanner) scanToken(token string) {
	length := len(token)
	switch token {
	case " ", "\t", "\r", "\n":
		token = s.last
	case "+", "-":
		if s.last == token {
			token = ")" // like a parenthesis, an increment ends an operand
		}
	case "(":
		s.parens = append(s.parens, s.last == "if" || s.last == "for" || s.last == "while")
	case ")":
		if pop(&s.parens) {
			token = ";" // a statement follows
		}
	case "{":
		s.braces = append(s.braces, nil)
	case "}":
		if q := pop(&s.braces); q != nil {
			s.scanString(*q, 1)
			return
		}
	}
	s.at, s.last = s.at+length, token
}

// pop removes the last element of a stack and returns it, or returns the zero value.
func pop[T any](stack *[]T) (top T) {
	if n := len(*stack); n > 0 {
		top, *stack = (*stack)[n-1], (*stack)[:n-1]
	}
	return top
}

func isWordByte(c byte) bool {
	return c == '_' || c >= 0x80 || isDigit(c) || 'a' <= c|0x20 && c|0x20 <= 'z'
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// wordLength returns the length of the name or number that text begins with. C may separate digits by apostrophes.
func (s Syntax) wordLength(text string) (n int) {
	for n < len(text) && (isWordByte(text[n]) || s.Literals == C && text[n] == '\'' && isDigit(text[0])) {
		n++
	}
	return n
}

func (s Syntax) commentLength(text string) int {
	starts := func(marker string) bool { return marker != "" && strings.HasPrefix(text, marker) }
	if starts(s.BlockStart) {
		return s.blockCommentLength(text)
	}
	if !slices.ContainsFunc(s.Line, starts) && !(s.Literals == JavaScript && starts("#!")) {
		return 0
	}
	length := 0
	for line := range strings.Lines(text) {
		if s.Literals != C || !strings.HasSuffix(strings.TrimRight(line, "\r\n"), `\`) {
			return length + len(strings.TrimSuffix(line, "\n"))
		}
		length += len(line)
	}
	return length
}

func (s Syntax) blockCommentLength(text string) int {
	at, nests := len(s.BlockStart), s.Literals == Rust || s.Literals == Kotlin
	for depth := 1; depth > 0 && at < len(text); {
		switch {
		case strings.HasPrefix(text[at:], s.BlockEnd):
			at, depth = at+len(s.BlockEnd), depth-1
		case nests && strings.HasPrefix(text[at:], s.BlockStart):
			at, depth = at+len(s.BlockStart), depth+1
		default:
			at++
		}
	}
	return at
}

package sourceedit

import (
	"regexp"
	"strconv"
	"strings"
)

var (
	loopHead = regexp.MustCompile(expand(`[^\w.$](?:do\s*\{|(?:for|while)\s*\(BALANCED\))`))
	// loopBody matches the start of a loop's body. The condition that ends a do statement has none.
	loopBody = regexp.MustCompile(`^(?:\s*\{| *\w)`)
)

// WithLoopLimit returns a source in which the loops call s.LoopCheck, on the same lines. In a schema, first is the number
// that [File.Schema] was given. A loop is left alone if its body has no braces and begins on another line.
func (s Syntax) WithLoopLimit(source string, first int) string {
	if s.LoopCheck == "" {
		return source
	}
	check := " if (" + strings.ReplaceAll(s.LoopCheck, "FILE", strconv.Itoa(first)) + ") {} "
	code, copied := s.mask(source), 0
	var limited strings.Builder
	for _, head := range loopHead.FindAllStringIndex(code, -1) {
		end := head[1]
		limited.WriteString(source[copied:end])
		copied = end
		if code[end-1] == '{' {
			limited.WriteString(check)
		} else if loopBody.MatchString(code[end:]) {
			limited.WriteString(check + "else ")
		}
	}
	return limited.String() + source[copied:]
}

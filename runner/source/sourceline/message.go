package sourceline

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

var (
	// exceptionLine matches the line with which a language names an exception.
	exceptionLine = regexp.MustCompile(`^(Exception in thread |Uncaught |panic: |fatal error: |` +
		`thread '.*'.* panicked|terminate called|([\w.]*\.)?\w*(Error|Exception)\b|` +
		`Unhandled exception\. |Stack overflow\.|(PHP )?Fatal error: |\S*\blua[\d.]*(\.exe)?: |` +
		`\S.*:\d+:in .*\([A-Z][\w:]*\)$|\S.* at .+ line \d+\.$)`)
	// afterMessage matches a stack frame, and the other lines that a runtime prints after the message of an error.
	afterMessage = regexp.MustCompile(`^\s*$|^\s+(at|from) |^\t.* called at .* line \d+$|^Node\.js v\d|^\(Use .node `)
	// stubMessage matches the errors with which people mark code that they have yet to write.
	stubMessage = regexp.MustCompile(`(?i)not ?(yet )?(implemented|written)|not done yet|unimplemented|\bto-?do\b`)
	// ownUnsupported matches Java's error for a stub, unless the JDK has thrown it, as for a list that cannot be changed.
	ownUnsupported = regexp.MustCompile(`UnsupportedOperationException.*\n\W+at [A-Z]`)
)

// MessageLine returns the index of the line of standard error that says why a program has ended. That is the last line
// that names an exception or, if there is none, the last one before the stack trace. It is -1 if there is neither.
func MessageLine(lines []string) int {
	for _, isMessage := range []func(string) bool{exceptionLine.MatchString, isBeforeStack} {
		for i, line := range slices.Backward(lines) {
			if isMessage(line) {
				return i
			}
		}
	}
	return -1
}

func isBeforeStack(line string) bool { return !afterMessage.MatchString(line) }

// messageIn returns the [MessageLine] of standard error, and whether it names an exception. It appends the message if
// that is on the next line, as in Rust and C++.
func messageIn(stderr string) (message string, isException bool) {
	lines := strings.Split(strings.ReplaceAll(stderr, "\r\n", "\n")+"\n", "\n")
	at := MessageLine(lines)
	if at < 0 {
		return "", false
	}
	line, next := lines[at], strings.Join(strings.Fields(lines[at+1]), " ")
	switch {
	case !exceptionLine.MatchString(line):
		return strings.TrimRight(line, " \t\r"), false
	case strings.HasPrefix(line, "thread '") && strings.HasSuffix(line, ":") && next != "":
		return "panic: " + next, true
	case strings.HasPrefix(next, "what():"):
		return line + ", " + next, true
	}
	return line, true
}

// ExceptionIn returns the last line of standard error that names an exception, or "".
func ExceptionIn(stderr string) string {
	if message, isException := messageIn(stderr); isException {
		return message
	}
	return ""
}

// ErrorIn returns the most informative line of standard error; see [MessageLine]. For a Java exception it appends the
// position of the innermost stack frame outside the JDK.
func ErrorIn(stderr string) string {
	message, isException := messageIn(stderr)
	if frames := JavaStack(stderr); isException && len(frames) > 0 {
		return fmt.Sprintf("%s (at %s:%d)", message, path.Base(frames[0].File), frames[0].Line)
	}
	return message
}

// IsStub reports whether a program ended in a placeholder for unwritten code, such as Python's NotImplementedError.
func IsStub(stderr string) bool {
	return stubMessage.MatchString(ErrorIn(stderr)) || ownUnsupported.MatchString(stderr)
}

package hints

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases/tolerant"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// This file recognizes output that has all the right text, but reaches standard output in another order.

var (
	unsynced  = regexp.MustCompile(`(?m)^[^/\n]*\bsync_with_stdio\s*\(\s*(?:false|0)\s*\)`)
	printsAsC = regexp.MustCompile(`(?m)^[^/\n]*\b(?:printf|puts|putchar|stdout)\b`)
)

// mixesStreams reports whether a C++ program prints with C's functions, although cout has a buffer of its own.
func (s source) mixesStreams() bool {
	extensions := []string{".cpp", ".cc", ".cxx", ".h", ".hpp"}
	return s.contains(unsynced, extensions...) && s.contains(printsAsC, extensions...)
}

// printsOutOfOrder detects a run with exactly the right characters, in which replies are torn apart. Whole replies in
// another order may be due to a wrong rule, so they count only if the program mixes streams and its times fall.
func (s source) printsOutOfOrder(r *trial.Run) (string, bool) {
	const problem = "the program prints the right text, but its parts come in another order"
	if r.Verdict != result.WrongAnswer || !hasRightCharacters(r) {
		return "", false
	}
	if r.Output.Has(tolerant.Prompt, tolerant.ExtraLine) {
		_, isNested := replyInsideReply(r)
		return problem, !isNested || s.mixesStreams()
	}
	byTime := func(a, b string) int { return cmp.Compare(millisecondsOf(a), millisecondsOf(b)) }
	return problem, !slices.IsSortedFunc(r.Lines, byTime) && s.mixesStreams()
}

// millisecondsOf returns the time of a reply, or 0 if it cannot be read.
func millisecondsOf(reply string) int64 {
	_, digits, _ := strings.Cut(timeOf(reply), "=")
	time, _ := strconv.ParseInt(digits, 10, 64)
	return time
}

// hasRightCharacters reports whether a run has printed the expected characters in some order, and no further blank or
// line end.
func hasRightCharacters(r *trial.Run) bool {
	lineEnd := "\n"
	if r.CRLF {
		lineEnd = "\r\n"
	}
	size := len(strings.Join(r.Expected, lineEnd) + lineEnd)
	return r.Outcome.StdoutBytes == int64(size) && slices.Equal(sortedText(r.Lines), sortedText(r.Expected))
}

// sortedText returns the characters of some lines in ascending order, without white space.
func sortedText(lines []string) []byte {
	text := []byte(strings.Join(strings.Fields(strings.Join(lines, " ")), ""))
	slices.Sort(text)
	return text
}

func (s source) orderAdvice(*trial.Run) string {
	if s.mixesStreams() {
		return "After sync_with_stdio(false), cout and printf have separate buffers. " +
			"Print with only one of them, or remove that call"
	}
	return "If it prints in two ways, each may have a buffer of its own. Print every reply in the same way"
}

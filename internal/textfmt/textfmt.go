// Package textfmt formats the text of messages and reports: plurals, lists, sizes, quoting, wrapping and escaping.
package textfmt

import (
	"fmt"
	"strconv"
	"strings"
)

// Plural returns a count with its noun: "1 case", "2 cases".
func Plural[N int | int64](n N, singular, plural string) string {
	if n == 1 {
		return "1 " + singular
	}
	return fmt.Sprintf("%d %s", n, plural)
}

// JoinAnd joins items as a sentence does: "a, b and c".
func JoinAnd(items []string) string { return join(items, " and ") }

// JoinOr is like [JoinAnd], but returns "a, b or c".
func JoinOr(items []string) string { return join(items, " or ") }

func join(items []string, conjunction string) string {
	last := len(items) - 1
	if last < 1 {
		return strings.Join(items, "")
	}
	return strings.Join(items[:last], ", ") + conjunction + items[last]
}

// FirstFew joins at most limit items with commas, and counts the others: "a, b and 3 more".
func FirstFew(items []string, limit int) string {
	if len(items) <= limit {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:limit], ", "), len(items)-limit)
}

// QuoteFirstFew is like [FirstFew], but quotes untrusted names.
func QuoteFirstFew(names []string, limit int) string {
	var quoted []string
	for _, name := range names {
		quoted = append(quoted, strconv.Quote(name))
	}
	return FirstFew(quoted, limit)
}

// QuoteAll quotes untrusted names, and joins them with commas.
func QuoteAll(names []string) string { return QuoteFirstFew(names, len(names)) }

// Cut returns a text that is longer than maxBytes as its start, followed by mark. The start is valid UTF-8.
func Cut(text string, maxBytes int, mark string) string {
	if len(text) <= maxBytes {
		return text
	}
	return strings.ToValidUTF8(text[:maxBytes], "") + mark
}

// POSIXWord quotes word, if necessary, so that a POSIX shell reads it as one literal argument.
func POSIXWord(word string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./=:,+@%"
	if word != "" && strings.Trim(word, plain) == "" {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

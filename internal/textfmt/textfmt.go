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

// QuoteAll quotes untrusted names, and joins them with commas.
func QuoteAll(names []string) string {
	var quoted []string
	for _, name := range names {
		quoted = append(quoted, strconv.Quote(name))
	}
	return strings.Join(quoted, ", ")
}

// POSIXWord quotes word, if necessary, so that a POSIX shell reads it as one literal argument.
func POSIXWord(word string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./=:,+@%"
	if word != "" && strings.Trim(word, plain) == "" {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

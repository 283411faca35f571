package wording

import (
	"fmt"
	"strings"
)

// JoinNonEmpty joins the non-empty texts with semicolons.
func JoinNonEmpty(texts ...string) string { return JoinWith("; ", texts...) }

// JoinWith joins the non-empty texts with a separator.
func JoinWith(separator string, texts ...string) string {
	return strings.Join(NonEmpty(texts...), separator)
}

// Lines splits text into lines without their ends.
func Lines(text string) []string {
	if text = strings.TrimRight(text, "\n"); text == "" {
		return nil
	}
	return strings.Split(text, "\n")
}

// NonEmpty returns the texts that are not "".
func NonEmpty(texts ...string) []string {
	var kept []string
	for _, text := range texts {
		if text != "" {
			kept = append(kept, text)
		}
	}
	return kept
}

// maxLineRunes is the length at which [ClipLine] cuts a line of a program's output. It is far longer than any correct line.
const maxLineRunes = 300

// ClipLine truncates an output line that would fill the terminal.
func ClipLine(line string) string {
	runes := []rune(line)
	if len(runes) <= maxLineRunes {
		return line
	}
	return string(runes[:maxLineRunes]) + "… (cut here)"
}

// LineAt returns the 1-based line of an output, or "" if there is none.
func LineAt(lines []string, line int) string {
	if line < 1 || line > len(lines) {
		return ""
	}
	return lines[line-1]
}

// Clip truncates text that is longer than maxBytes bytes, and then appends a remark on how many bytes were dropped.
func Clip(text string, maxBytes int) string {
	if len(text) <= maxBytes {
		return text
	}
	kept := strings.ToValidUTF8(text[:maxBytes], "")
	return fmt.Sprintf("%s … (%d more bytes)", kept, len(text)-len(kept))
}

// Shortened cuts a sentence that is longer than maxBytes bytes after a word, and marks the cut.
func Shortened(text string, maxBytes int) string {
	if len(text) <= maxBytes {
		return text
	}
	kept := strings.ToValidUTF8(text[:maxBytes], "")
	if blank := strings.LastIndexByte(kept, ' '); blank > maxBytes/2 {
		kept = kept[:blank]
	}
	return kept + " …"
}

// Capitalized returns a sentence with a capital letter, unless it begins with a label such as t= or with a file's name.
func Capitalized(text string) string {
	first, _, _ := strings.Cut(text, " ")
	if first == "" || strings.Trim(first, "abcdefghijklmnopqrstuvwxyz,:") != "" {
		return text
	}
	return strings.ToUpper(text[:1]) + text[1:]
}

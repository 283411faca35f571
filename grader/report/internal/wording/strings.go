package wording

import (
	"fmt"
	"strconv"
	"strings"
)

// Plural counts things: "1 case", "2 cases".
func Plural(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return strconv.Itoa(n) + " " + many
}

func JoinNonEmpty(texts ...string) string { return strings.Join(NonEmpty(texts...), "; ") }

func NonEmpty(texts ...string) []string {
	var kept []string
	for _, text := range texts {
		if text != "" {
			kept = append(kept, text)
		}
	}
	return kept
}

// maxLineRunes is far more than any right line has; what is cut off is no reply.
const maxLineRunes = 300

// ClipLine cuts a line that would fill the terminal.
func ClipLine(line string) string {
	runes := []rune(line)
	if len(runes) <= maxLineRunes {
		return line
	}
	return string(runes[:maxLineRunes]) + "… (cut here)"
}

// LineAt gives a line of an output, from 1; "" where there is none.
func LineAt(lines []string, line int) string {
	if line < 1 || line > len(lines) {
		return ""
	}
	return lines[line-1]
}

// Clip cuts a text that is absurdly long and says how much is missing.
func Clip(text string, most int) string {
	if len(text) <= most {
		return text
	}
	kept := strings.ToValidUTF8(text[:most], "")
	return fmt.Sprintf("%s … (%d more bytes)", kept, len(text)-len(kept))
}

func JoinLines(texts ...string) string { return strings.Join(NonEmpty(texts...), "\n") }

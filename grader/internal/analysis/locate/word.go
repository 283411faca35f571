package locate

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/xrash/smetrics"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/runner/toolchain"
)

// This file finds the line of a word that the program misspells in its output. It runs nothing, so it works in every
// language, and beside other faults.

// maxTypos is the most letters that a misspelling adds, omits or changes. Two exchanged letters count as two.
const maxTypos = 2

// maxShortWord is the length up to which a word resembles many others by chance, as "of" resembles "OK".
const maxShortWord = 3

var outputWord = regexp.MustCompile(`[A-Za-z_]+`)

// MisspelledWords returns the words of a wrong line that resemble a word that the line lacks. A short word must also
// stand between the same words as that one. It leaves out the words of the text known.
func MisspelledWords(d result.Difference, known string) (misspelled []string) {
	wordsOf := func(lines ...string) []string { return outputWord.FindAllString(strings.Join(lines, "\n"), -1) }
	printed, expected, knownWords := wordsOf(d.Actual...), wordsOf(d.Expected...), wordsOf(known)
	for i, word := range printed {
		if len(word) == 1 || slices.Contains(knownWords, word) {
			continue
		}
		for j, right := range expected {
			neighborResembles := func(step int) bool {
				return resembles(wordAt(printed, i+step), wordAt(expected, j+step))
			}
			isInPlace := len(word) > maxShortWord || neighborResembles(-1) && neighborResembles(+1)
			if isInPlace && len(right) > 1 && !slices.Contains(printed, right) && resembles(word, right) {
				misspelled = lists.AppendNew(misspelled, word)
			}
		}
	}
	return misspelled
}

func resembles(a, b string) bool {
	return smetrics.WagnerFischer(strings.ToLower(a), strings.ToLower(b), 1, 1, 1) <= maxTypos
}

// wordAt returns "" for a position beyond either end.
func wordAt(words []string, at int) string {
	if at < 0 || at >= len(words) {
		return ""
	}
	return words[at]
}

// docstring matches the masked text of a string that is a whole statement of Python, if no bracket is open before it.
// A later line of a string that is assigned looks the same, so the pattern includes the end of the code before it.
var docstring = regexp.MustCompile(`(?:\A|[^#\s\\])\s*?(?m:^)[ \t]*([rRuU]?#[#\s]*(?m:$))`)

// withoutDocstrings blanks the docstrings in a masked source, since a program cannot print them any more than comments.
func withoutDocstrings(file, masked string) string {
	if path.Ext(file) != ".py" {
		return masked
	}
	blanked := []byte(masked)
	depth, counted := 0, 0
	for _, match := range docstring.FindAllStringSubmatchIndex(masked, -1) {
		start, end := match[2], match[3]
		before := masked[counted:start]
		for _, pair := range []string{"()", "[]", "{}"} {
			depth += strings.Count(before, pair[:1]) - strings.Count(before, pair[1:])
		}
		counted = start
		if depth == 0 {
			copy(blanked[start:], strings.Repeat(" ", end-start))
		}
	}
	return string(blanked)
}

// Word returns the line of a word that occurs once in the program's strings, or else once in its code. Strings come
// first, because a label such as leo is often the name of a variable too.
func Word(program toolchain.Prepared, word string) (result.Location, bool) {
	// A word may follow an escape or a verb of printf, as in "\nLEO". In {leo}, $leo or self.leo, it is a variable.
	pattern := regexp.MustCompile(`(?:^|[^\w{$.]|\\[nt]|%l*[dsu])(` + regexp.QuoteMeta(word) + `)\b`)
	var inStrings, inCode []result.Location
	texts, _ := program.UsedSources()
	for file, text := range texts {
		masked := withoutDocstrings(file, toolchain.Masked(file, text))
		for _, match := range pattern.FindAllStringSubmatchIndex(text, -1) {
			at := match[2]
			switch masked[at] {
			case '#':
				inStrings = append(inStrings, wordLocation(file, text, at, word))
			case word[0]:
				inCode = append(inCode, wordLocation(file, text, at, word))
			}
		}
	}
	found := inStrings
	if found == nil {
		found = inCode
	}
	if len(found) != 1 {
		return result.Location{}, false
	}
	return found[0], true
}

func wordLocation(file, text string, at int, word string) result.Location {
	start := strings.LastIndexByte(text[:at], '\n') + 1
	line, _, _ := strings.Cut(text[start:], "\n")
	return result.Location{
		File: file, Line: 1 + strings.Count(text[:at], "\n"), Evidence: result.EvidenceWord, Message: word,
		Source: trial.Shortened(strings.TrimSuffix(line, "\r")),
	}
}

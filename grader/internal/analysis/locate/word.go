package locate

import (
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

var outputWord = regexp.MustCompile(`[A-Za-z_]{2,}`)

// MisspelledWords returns the words of a wrong line that resemble a word that the line lacks. It leaves out the words
// of the text known.
func MisspelledWords(d result.Difference, known string) []string {
	wordsOf := func(lines ...string) []string { return outputWord.FindAllString(strings.Join(lines, "\n"), -1) }
	printed := wordsOf(d.Actual...)
	lacking := lists.Filter(wordsOf(d.Expected...), func(word string) bool { return !slices.Contains(printed, word) })
	knownWords := wordsOf(known)
	return lists.Filter(printed, func(word string) bool {
		resembles := func(right string) bool {
			return smetrics.WagnerFischer(strings.ToLower(word), strings.ToLower(right), 1, 1, 1) <= maxTypos
		}
		return !slices.Contains(knownWords, word) && slices.ContainsFunc(lacking, resembles)
	})
}

// Word returns the line of a word that occurs once in the program's strings, or else once in its code. Strings come
// first, because a label such as leo is often the name of a variable too.
func Word(program toolchain.Prepared, word string) (result.Location, bool) {
	// A word may follow an escape or a verb of printf, as in "\nLEO". In {leo}, $leo or self.leo, it is a variable.
	pattern := regexp.MustCompile(`(?:^|[^\w{$.]|\\[nt]|%l*[dsu])(` + regexp.QuoteMeta(word) + `)\b`)
	var inStrings, inCode []result.Location
	texts, _ := program.UsedSources()
	for file, text := range texts {
		masked := toolchain.Masked(file, text)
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

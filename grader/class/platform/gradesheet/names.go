package gradesheet

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// words splits a name into lower-case words without accents. Apostrophes and slashes
// are dropped, as Moodle drops them from file names.
func words(name string) []string {
	plain := strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) || strings.ContainsRune("'’`\"/", r) {
			return -1
		}
		return unicode.ToLower(r)
	}, norm.NFKD.String(name))
	return strings.FieldsFunc(plain, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// A personName holds the variants of a person's name, each as a list of words: without accents; transliterated;
// and with all non-ASCII letters removed, because Canvas drops those letters and unpacking an archive can
// garble them. A name without words is empty.
type personName [][]string

func parseName(text string) personName {
	var n personName
	add := func(variant []string, minWords int) {
		if len(variant) >= minWords && !slices.ContainsFunc(n, func(known []string) bool { return slices.Equal(known, variant) }) {
			n = append(n, variant)
		}
	}
	add(words(text), 1)
	if strings.IndexFunc(text, isNotASCII) < 0 {
		return n
	}
	text = norm.NFC.String(text)
	lower := strings.ToLower(text)
	add(words(strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ß", "ss", "å", "aa", "æ", "ae", "ø", "oe").Replace(lower)), 1)
	add(words(strings.NewReplacer("ß", "ss", "ø", "o", "ł", "l", "đ", "d", "ı", "i").Replace(lower)), 1)
	// The last variant drops all non-ASCII characters, and is kept only if two words remain. Otherwise "Anna Иванова" and
	// "Anna Петрова" would both become "anna".
	add(words(strings.Join(strings.FieldsFunc(text, isNotASCII), "")), 2)
	return n
}

func isNotASCII(r rune) bool { return r > unicode.MaxASCII }

// similarity is how well two names agree.
type similarity int

const (
	nameDiffers   similarity = iota
	nameUndecided            // too little is known, as when the list has only a first name
	nameExtends              // one name is the other (of two or more words) plus, say, a middle name
	nameEqual
)

// compare compares n, the name on a submission, with a name in a list. Sharing a single word does not
// make two names the same.
func (n personName) compare(listed personName) similarity {
	if len(n) == 0 || len(listed) == 0 {
		return nameUndecided
	}
	best := nameDiffers
	for _, a := range n {
		for _, b := range listed {
			best = max(best, compareWords(a, b))
		}
	}
	return best
}

// compareWords compares one variant of each name. The words may be in any order, and may run together as
// in Canvas's "lovelaceada".
func compareWords(given, listed []string) similarity {
	givenText, listedText := strings.Join(given, ""), strings.Join(listed, "")
	// listedUsed is how many listed words, joined in some order, spell the given name; givenUsed is the reverse.
	listedUsed, givenUsed := countConcatenated(givenText, listed), countConcatenated(listedText, given)
	oneWord := len(given) == 1
	switch {
	case containsAll(given, listed) && containsAll(listed, given), givenText == listedText,
		listedUsed == len(listed), givenUsed == len(given):
		return nameEqual
	case oneWord && listedUsed >= 2,
		len(given) >= 2 && containsAll(listed, given),
		len(listed) >= 2 && containsAll(given, listed):
		// For example, "lovelaceada" or "Ada Lovelace" is given, and the list has "Ada King Lovelace".
		return nameExtends
	case oneWord && len(listed) == 2 && strings.Contains(givenText, listed[0]) &&
		strings.Contains(strings.Replace(givenText, listed[0], " ", 1), listed[1]):
		return nameUndecided // the extra letters may be a middle name, or belong to another person's name
	case len(listed) == 1 && slices.Contains(given, listedText),
		len(listed) == 1 && oneWord && (strings.HasPrefix(givenText, listedText) || strings.HasSuffix(givenText, listedText)):
		return nameUndecided // the list has only "Ada", and the given name is "Ada Lovelace" or "lovelaceada"
	}
	return nameDiffers
}

// countConcatenated returns how many of the words must be concatenated, each at most once, to make up text
// exactly. It returns 0 if it finds no such sequence. It always takes the longest word that fits and never
// backtracks, so that a crafted name cannot make it slow.
func countConcatenated(text string, words []string) int {
	left := slices.Clone(words)
	for text != "" {
		at := -1
		for i, word := range left {
			if strings.HasPrefix(text, word) && (at < 0 || len(word) > len(left[at])) {
				at = i
			}
		}
		if at < 0 {
			return 0
		}
		text, left = text[len(left[at]):], slices.Delete(left, at, at+1)
	}
	return len(words) - len(left)
}

func containsAll(whole, part []string) bool {
	return !slices.ContainsFunc(part, func(word string) bool { return !slices.Contains(whole, word) })
}

// mayBe reports whether n could be a short or informal form of a name in a list. It is more lenient than compare: it is enough
// that the two names, written without accents, share one word.
func (n personName) mayBe(listed personName) bool {
	return len(n) > 0 && len(listed) > 0 && (n.compare(listed) != nameDiffers || slices.ContainsFunc(n[0], func(word string) bool {
		return len(word) >= minSharedWord && slices.Contains(listed[0], word)
	}))
}

// minSharedWord is the minimum length in bytes of a shared word. Two names may share a shorter word by
// coincidence.
const minSharedWord = 3

// sameName reports whether two names have the same words, in any order.
func sameName(a, b string) bool { return parseName(a).compare(parseName(b)) == nameEqual }

// sameGroup compares the name of a group in a file name with one in a list. Moodle
// replaces underscores and removes characters that file systems reject; other
// punctuation counts, since "Team 1.1" is not "Team 11".
func sameGroup(a, b string) bool {
	clean := func(name string) string {
		name = strings.NewReplacer("&amp;", "", "_", " ").Replace(strings.ToLower(norm.NFC.String(name)))
		name = strings.Map(func(r rune) rune {
			if strings.ContainsRune("&<>\"`|':\\/", r) {
				return -1
			}
			return r
		}, name)
		return strings.Join(strings.Fields(name), " ")
	}
	return clean(a) != "" && (clean(a) == clean(b) || clean(strings.ReplaceAll(a, "amp;", "")) == clean(b))
}

package classlist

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

// A name holds the possible spellings of a person's name, each as a list of words. The spellings are:
// without accents; transliterated; and with all non-ASCII letters removed, because Canvas drops those
// letters and unpacking an archive can garble them. A name without words is empty.
type name [][]string

func parseName(text string) name {
	var n name
	add := func(spelling []string, minWords int) {
		if len(spelling) >= minWords && !slices.ContainsFunc(n, func(known []string) bool { return slices.Equal(known, spelling) }) {
			n = append(n, spelling)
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
	// Require two words here. Otherwise "Anna Иванова" and "Anna Петрова" would both become "anna".
	add(words(strings.Join(strings.FieldsFunc(text, isNotASCII), "")), 2)
	return n
}

func isNotASCII(r rune) bool { return r > unicode.MaxASCII }

// likeness is how well two names agree.
type likeness int

const (
	differs   likeness = iota
	undecided          // too little is known, as when the list has only a first name
	extends            // one name is the other (of two or more words) plus, say, a middle name
	same
)

// compare compares n, the name on a submission, with a name in a list. Sharing a single word does not
// make two names the same.
func (n name) compare(listed name) likeness {
	if len(n) == 0 || len(listed) == 0 {
		return undecided
	}
	best := differs
	for _, a := range n {
		for _, b := range listed {
			best = max(best, compareWords(a, b))
		}
	}
	return best
}

func compareWords(a, listed []string) likeness {
	// The words may be in any order, and run together as in Canvas's "lovelaceada".
	fromListed, fromA := spells(strings.Join(a, ""), listed), spells(strings.Join(listed, ""), a)
	switch {
	case containsAll(a, listed) && containsAll(listed, a), strings.Join(a, "") == strings.Join(listed, ""), fromListed == len(listed), fromA == len(a):
		return same
	case fromListed >= 2 && len(a) == 1, len(a) >= 2 && containsAll(listed, a), len(listed) >= 2 && containsAll(a, listed):
		return extends
	case len(a) == 1 && len(listed) == 2 && strings.Contains(a[0], listed[0]) && strings.Contains(strings.Replace(a[0], listed[0], " ", 1), listed[1]):
		return undecided // a middle name, or another person whose name contains this one
	case len(listed) == 1 && (slices.Contains(a, listed[0]) || len(a) == 1 && (strings.HasPrefix(a[0], listed[0]) || strings.HasSuffix(a[0], listed[0]))):
		return undecided
	}
	return differs
}

// spells returns how many of the words must be concatenated, each at most once, to make up text exactly. It
// returns 0 if it finds no such sequence. It always takes the longest word that fits and never backtracks,
// so that a crafted name cannot make it slow.
func spells(text string, words []string) int {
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

// mayBe reports whether a name could be a short or informal form of one in a list.
func (n name) mayBe(listed name) bool {
	return len(n) > 0 && len(listed) > 0 && (n.compare(listed) != differs || slices.ContainsFunc(n[0], func(word string) bool {
		return len(word) >= minWord && slices.Contains(listed[0], word)
	}))
}

// minWord is the minimum length in bytes of a shared word. Two names may share a shorter word by
// chance.
const minWord = 3

// sameName reports whether two names have the same words, in any order.
func sameName(a, b string) bool { return parseName(a).compare(parseName(b)) == same }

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

package class

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"isrgrade/grader"
	"isrgrade/grader/report"
)

// UnknownIDError reports that a name in Plan.Only matches no submission, or several.
type UnknownIDError struct {
	ID    string
	Near  []string // submissions that may be meant, with their ids
	Known []string // the ids of all submissions
}

func (e *UnknownIDError) Error() string {
	if len(e.Near) > 0 {
		return fmt.Sprintf("%q does not identify one submission; give the id, which is in parentheses: %s", e.ID, strings.Join(e.Near, "; "))
	}
	return fmt.Sprintf("no submission has the id %q; there are %q and so on", e.ID, e.Known[:min(shownIDs, len(e.Known))])
}

// chosen converts the names in Plan.Only to submission ids. Each name must be an id, or a student or
// file name that matches exactly one submission. For any other name, chosen returns an *UnknownIDError.
func chosen(only []string, entries []Entry) ([]string, error) {
	if len(only) == 0 {
		return nil, nil
	}
	var failure error
	// The command line splits a flag's value at commas, so join the parts of a name such as "Lovelace, Ada".
	for parts := 1; parts <= min(len(only), maxNameParts); parts++ {
		id, err := idOf(strings.Join(only[:parts], ", "), entries)
		if err != nil {
			failure = cmp.Or(failure, err)
			continue
		}
		rest, err := chosen(only[parts:], entries)
		if err == nil {
			return append([]string{id}, rest...), nil
		}
		failure = err
	}
	return nil, failure
}

// maxNameParts is the most commas, plus one, in a name. A group's name lists its members.
const maxNameParts = 12

func idOf(text string, entries []Entry) (string, error) {
	if slices.ContainsFunc(entries, func(e Entry) bool { return e.ID == text }) {
		return text, nil
	}
	sought := words(text)
	var called, near []Entry
	for _, entry := range entries {
		switch {
		case entry.isCalled(sought):
			called = append(called, entry)
		case entry.mentions(sought):
			near = append(near, entry)
		}
	}
	if len(called) == 1 {
		return called[0].ID, nil
	}
	return "", &UnknownIDError{text, shown(append(called, near...)), ids(entries)}
}

func (e Entry) names() []string {
	names := slices.Concat([]string{e.ID, e.Name, e.Email, e.Program, grader.Person{ID: e.ID, Name: e.Name}.Label()}, e.Aliases, e.Keys)
	for _, one := range e.Members {
		names = append(names, one.ID, one.Name, one.Email)
	}
	return names
}

// isCalled reports whether one of the submission's names consists of exactly the given words, in any order:
// "Ada Lovelace" matches "Lovelace, Ada".
func (e Entry) isCalled(sought []string) bool {
	return slices.ContainsFunc(e.names(), func(name string) bool { return len(sought) > 0 && slices.Equal(words(name), sought) })
}

// mentions reports whether each of the given words occurs in one of the submission's names.
func (e Entry) mentions(sought []string) bool {
	has := words(strings.Join(e.names(), " "))
	return len(sought) > 0 && !slices.ContainsFunc(sought, func(word string) bool { return !slices.Contains(has, word) })
}

// words returns the words of a name, in lower case and sorted.
func words(name string) []string {
	found := strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) && !unicode.IsMark(r) })
	slices.Sort(found)
	return found
}

// An UnknownIDError lists at most maxShown near matches, or shownIDs ids as examples.
const (
	maxShown = 10
	shownIDs = 3
)

func shown(entries []Entry) []string {
	var labels []string
	for _, entry := range entries[:min(maxShown, len(entries))] {
		labels = append(labels, report.Visible(grader.Person{ID: entry.ID, Name: entry.Name}.Label()))
	}
	return labels
}

func ids(entries []Entry) []string {
	var ids []string
	for _, entry := range entries {
		ids = append(ids, entry.ID)
	}
	return ids
}

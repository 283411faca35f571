package class

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"isrgrade/grader/report"
)

// An UnknownIDError lists at most maxNearMatches near matches, or maxExampleIDs ids as examples.
const (
	maxNearMatches = 10
	maxExampleIDs  = 3
)

// UnknownIDError reports that a name in Plan.Only, the list of submissions to grade, matches no
// submission or several.
type UnknownIDError struct {
	ID    string
	Near  []string // submissions that may be meant, with their ids
	Known []string // the ids of all submissions
}

func (e *UnknownIDError) Error() string {
	if len(e.Near) > 0 {
		return fmt.Sprintf("%q does not identify one submission; give the id, which is in parentheses: %s", e.ID, strings.Join(e.Near, "; "))
	}
	return fmt.Sprintf("no submission has the id %q; the ids include %q", e.ID, e.Known[:min(maxExampleIDs, len(e.Known))])
}

// resolveIDs converts the names that the user gave with --only to ids. Each name must be an id, or a student or
// file name that matches exactly one submission. For any other name, resolveIDs returns an *UnknownIDError.
func resolveIDs(only []string, entries []Entry) ([]string, error) {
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
		rest, err := resolveIDs(only[parts:], entries)
		if err == nil {
			return append([]string{id}, rest...), nil
		}
		failure = err
	}
	return nil, failure
}

// maxNameParts limits the comma-separated parts of one name. It is high because a group's name lists its
// members.
const maxNameParts = 12

// idOf returns the id of the only submission that has text as its id or as one of its names.
func idOf(text string, entries []Entry) (string, error) {
	if indexOfID(entries, text) >= 0 {
		return text, nil
	}
	query := sortedWords(text)
	var exact, near []Entry
	for _, entry := range entries {
		switch {
		case entry.hasName(query):
			exact = append(exact, entry)
		case entry.mentions(query):
			near = append(near, entry)
		}
	}
	if len(exact) == 1 {
		return exact[0].ID, nil
	}
	return "", &UnknownIDError{text, entryLabels(append(exact, near...)), ids(entries)}
}

// names returns all the names by which a user may refer to the submission, including its file name (Program)
// and the roster's ids (Keys).
func (e Entry) names() []string {
	names := slices.Concat([]string{e.ID, e.Name, e.Email, e.Program, e.person().Label()}, e.Aliases, e.Keys)
	for _, member := range e.Members {
		names = append(names, member.ID, member.Name, member.Email)
	}
	return names
}

// hasName reports whether one of the submission's names consists of exactly the given words, in any order:
// "Ada Lovelace" matches "Lovelace, Ada".
func (e Entry) hasName(query []string) bool {
	return slices.ContainsFunc(e.names(), func(name string) bool { return len(query) > 0 && slices.Equal(sortedWords(name), query) })
}

// mentions reports whether each of the given words occurs in one of the submission's names.
func (e Entry) mentions(query []string) bool {
	has := sortedWords(strings.Join(e.names(), " "))
	return len(query) > 0 && !slices.ContainsFunc(query, func(word string) bool { return !slices.Contains(has, word) })
}

// sortedWords returns the words of a name, in lower case and sorted.
func sortedWords(name string) []string {
	found := strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) && !unicode.IsMark(r) })
	slices.Sort(found)
	return found
}

func entryLabels(entries []Entry) []string {
	var labels []string
	for _, entry := range entries[:min(maxNearMatches, len(entries))] {
		labels = append(labels, report.Visible(entry.person().Label()))
	}
	return labels
}

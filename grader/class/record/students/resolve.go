package students

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"isrgrade/internal/textfmt"
)

// An UnknownIDError lists at most maxNearMatches near matches, or maxExampleIDs ids as examples.
const (
	maxNearMatches = 10
	maxExampleIDs  = 3
)

// UnknownIDError reports that a name matches no student, or several.
type UnknownIDError struct {
	ID    string
	Near  []string // the names and ids of the students whom the user may have meant
	Known []string // the ids of all submissions
}

func (e *UnknownIDError) Error() string {
	if len(e.Near) > 0 {
		return fmt.Sprintf("%q does not identify one submission; give the id, which is in parentheses: %s", e.ID, strings.Join(e.Near, "; "))
	}
	return fmt.Sprintf("no submission has the id %q; the ids include %q", e.ID, e.Known[:min(maxExampleIDs, len(e.Known))])
}

// Resolve returns the student in all whom a name from the user refers to. If the name is a student's id, that student is
// returned. Otherwise it must match exactly one student, by the name, email address or login of that student or of a group
// member, or by the submission's file name. If a student occurs in all more than once, Resolve returns the first occurrence.
// Any error is an *UnknownIDError.
func Resolve(name string, all []Student) (Student, error) {
	if at := Index(all, name); at >= 0 {
		return all[at], nil
	}
	// Also accept an id in the form in which isrgrade prints it, with its control characters escaped.
	if at := slices.IndexFunc(all, func(s Student) bool { return textfmt.Visible(s.ID) == name }); at >= 0 {
		return all[at], nil
	}
	query := Words(name)
	var exact, near []Student
	var known []string
	for _, student := range all {
		isSame := func(other Student) bool { return student.isDuplicateOf(other) }
		switch {
		case student.hasName(query) && !slices.ContainsFunc(exact, isSame):
			exact = append(exact, student)
		case student.mentions(query) && !slices.ContainsFunc(slices.Concat(exact, near), isSame):
			near = append(near, student)
		}
		if !student.IsAbsent() {
			known = append(known, student.ID)
		}
	}
	if len(exact) == 1 {
		return all[Index(all, exact[0].ID)], nil
	}
	return Student{}, &UnknownIDError{name, labels(append(exact, near...)), known}
}

// isDuplicateOf reports whether s describes the same student as an earlier element of a list. Two submissions with different
// ids always count as different, even if they have the same author.
func (s Student) isDuplicateOf(earlier Student) bool {
	if s.ID == earlier.ID {
		return true
	}
	return s.IsAbsent() && (slices.Contains(s.Keys, earlier.ID) || slices.Contains(earlier.Keys, s.ID) || isSameStudent(s, earlier))
}

// SplitNames calls resolve for each value of a flag. The command line splits the values at commas, so SplitNames
// joins adjacent values again where they form one name, such as "Lovelace, Ada".
func SplitNames[T any](names []string, resolve func(string) (T, error)) ([]T, error) {
	var failure error
	for parts := 1; parts <= min(len(names), maxNameParts); parts++ {
		found, err := resolve(strings.Join(names[:parts], ", "))
		if err != nil {
			failure = cmp.Or(failure, err)
			continue
		}
		rest, err := SplitNames(names[parts:], resolve)
		if err == nil {
			return append([]T{found}, rest...), nil
		}
		failure = err
	}
	return nil, failure
}

// maxNameParts is the largest number of comma-separated values that [SplitNames] tries to join into one name. It is high
// because a group's name lists all its members.
const maxNameParts = 12

// names returns all the names by which a user may refer to the submission, including its file name (Program)
// and the roster's ids (Keys).
func (s Student) names() []string {
	names := slices.Concat([]string{s.ID, s.Name, s.Email, s.Program, s.Person().Label()}, s.Aliases, s.Keys)
	for _, member := range s.Members {
		names = append(names, member.ID, member.Name, member.Email)
	}
	return names
}

// hasName reports whether one of the submission's names consists of exactly the given words, in any order:
// "Ada Lovelace" matches "Lovelace, Ada".
func (s Student) hasName(query []string) bool {
	return slices.ContainsFunc(s.names(), func(name string) bool { return len(query) > 0 && slices.Equal(Words(name), query) })
}

// mentions reports whether each of the given words occurs in one of the submission's names.
func (s Student) mentions(query []string) bool {
	has := Words(strings.Join(s.names(), " "))
	return len(query) > 0 && !slices.ContainsFunc(query, func(word string) bool { return !slices.Contains(has, word) })
}

// Words returns the words of a name, in lower case and sorted.
func Words(name string) []string {
	found := strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) && !unicode.IsMark(r) })
	slices.Sort(found)
	return found
}

func labels(all []Student) []string {
	var texts []string
	for _, student := range all[:min(maxNearMatches, len(all))] {
		texts = append(texts, textfmt.Visible(student.Person().Label()))
	}
	return texts
}

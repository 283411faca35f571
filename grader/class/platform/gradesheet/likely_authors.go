package gradesheet

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/internal/table"
)

// This file says whose an unmatched submission may be. The instructor decides; isrgrade gives no grade by a guess.

// namedIn returns the students whose id, login, address or whole name occurs in the id or name of a submission.
func (l *List) namedIn(s Author) []int {
	s = s.withoutSection()
	id := downloadname.WithoutCopyNumber(s.ID) // that number is nobody's id
	phrase := func(text string) string { return " " + strings.Join(words(text), " ") + " " }
	idPhrase, idAsName, name := phrase(id), parseName(id), parseName(s.Name)
	isInID := func(key string) bool {
		user, _, _ := strings.Cut(key, "@")
		return len(words(user)) > 0 && strings.Contains(idPhrase, phrase(user))
	}
	return l.studentsWhere(func(student StudentRow) bool {
		hasName := max(idAsName.compare(student.parsedName), name.compare(student.parsedName)) >= nameExtends
		return hasName || slices.ContainsFunc(student.Keys, isInID)
	})
}

// LikelyAuthors returns the indices of the students who have most probably handed in an unmatched submission. A part
// of a name counts only for a file that a person has named, because a platform gives the whole name.
func (l *List) LikelyAuthors(s Author) []int {
	found := l.namedIn(s)
	if found == nil && s.Name == "" {
		found = l.PossibleAuthors(s)
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// Named is like [List.LikelyAuthors], but returns nobody for a group's member. The platform has said who that is.
func (l *List) Named(s Author) []int {
	if s.IsGroupMember {
		return nil
	}
	return l.LikelyAuthors(s)
}

// maxNamedAuthors is the number of students up to which [Matcher.Whose] names them.
const maxNamedAuthors = 5

// Whose says which students may have handed in an unmatched submission, and how to make it count. It returns "" if
// there are none. The function submissionsOf returns the ids of the submissions that the student with an index has.
func (m Matcher) Whose(s Author, submissionsOf func(int) []string) string {
	authors := m.list.Named(s)
	if len(authors) == 0 {
		return ""
	}
	var labels []string
	for _, at := range authors[:min(len(authors), maxNamedAuthors)] {
		labels = append(labels, students.Person{ID: m.usualID(at), Name: m.list.Students[at].Name}.Label())
	}
	if len(authors) > maxNamedAuthors {
		labels = append(labels, "others")
	}
	whose := "it may be from " + strings.Join(labels, " or ") + "; to make it count, "
	s = s.withoutSection()
	extension, isNamedByHand := strings.CutPrefix(s.DownloadName, s.ID)
	switch {
	case !isNamedByHand || downloadname.IsDownloadName(s.DownloadName) && s.Name != "":
		return whose + fmt.Sprintf("give batch a roster in which that student has its id, %s, and its name", s.ID)
	case len(authors) > 1:
		return whose + "rename it to that student's id, in place of any earlier submission, and run batch"
	}
	earlier := submissionsOf(authors[0])
	if len(earlier) == 0 {
		return whose + fmt.Sprintf("rename it to %s, and run batch", m.usualID(authors[0])+extension)
	}
	const steps = "move the submission %s out of the folder, rename this one to %s, and run batch"
	return whose + fmt.Sprintf(steps, strings.Join(earlier, " and "), m.usualID(authors[0])+extension)
}

// usualID returns a student's id in the column that has most ids of the class's submissions.
func (m Matcher) usualID(at int) string {
	student := m.list.Students[at]
	id, most := student.Keys[0], 0
	for _, column := range m.list.columns.keys {
		if text := table.ID(student.Row.Text(column.index)); text != "" && m.idCounts[column.index] > most {
			id, most = text, m.idCounts[column.index]
		}
	}
	return id
}

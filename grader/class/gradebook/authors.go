package gradebook

import (
	"iter"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/gradesheet"
	"isrgrade/grader/class/students"
)

// authors says who handed in a submission, which need not have a result.
type authors struct {
	whole   gradesheet.Author // the submission as a unit, without regard to the members of its group
	members []string          // the ids of the group's members; none for a single student
}

func authorsOfResult(r assessment.Assessment) authors {
	whole := gradesheet.Author{ID: r.ID, Name: r.Name, Email: r.Email, RosterKeys: r.Keys, DownloadName: r.Program}
	whole.IsFile = r.GradedFile == r.Program
	return authors{whole, r.Members}
}

func authorsOfStudent(s students.Student) authors {
	whole := gradesheet.Author{ID: s.ID, Name: s.Name, Email: s.Email, RosterKeys: s.Keys, DownloadName: s.Program}
	whole.IsFile = s.IsAbsent()
	return authors{whole, s.MemberIDs()}
}

// people returns the author of the submission, or each member of its group.
func (a authors) people() []gradesheet.Author {
	if len(a.members) == 0 {
		return []gradesheet.Author{a.whole}
	}
	var members []gradesheet.Author
	for _, id := range a.members {
		members = append(members, gradesheet.Author{
			ID: id, DownloadName: a.whole.DownloadName, IsGroupMember: true,
		})
	}
	return members
}

// matches yields each author, together with the rows of the sheet that match the author.
func (a authors) matches(matcher gradesheet.Matcher) iter.Seq2[gradesheet.Author, gradesheet.Match] {
	return func(yield func(gradesheet.Author, gradesheet.Match) bool) {
		// Prefer the sheet's Group column to the list of members. That list came from the
		// roster at grading time, so the sheet is more recent.
		if match := matcher.Match(a.whole); match.ByGroupName {
			yield(a.whole, match)
			return
		}
		for _, person := range a.people() {
			if !yield(person, matcher.Match(person)) {
				return
			}
		}
	}
}

func allAuthors(results []assessment.Assessment, ungraded []students.Student) (class []gradesheet.Author) {
	for _, r := range results {
		class = append(class, authorsOfResult(r).people()...)
	}
	for _, s := range ungraded {
		class = append(class, authorsOfStudent(s).people()...)
	}
	return class
}

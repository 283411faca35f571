package sheetroute

import (
	"slices"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/gradesheet"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
)

// A directory is the [gradeplan.Directory] of a sheet. It also tells the sheet's students from those of another
// section, whose submissions have no row in it.
type directory struct {
	list        *gradesheet.List
	matcher     gradesheet.Matcher
	submissions map[int][]string // the ids of each student's results

	inOtherSheet map[string]bool // the ids of the submissions whose row is in another download of this column
	areMissing   map[int]bool    // the rows that match a student of the roster who has no submission
}

func (c *column) newDirectory(class gradeplan.ClassWork, known uploaded.Rows) *directory {
	all := class.Authorships()
	d := &directory{list: c.list, matcher: c.list.Matcher(allAuthors(all))}
	d.submissions = d.idsByRow(all[:len(class.Results)])
	d.inOtherSheet = c.inOtherSheets(known)
	d.areMissing = map[int]bool{}
	for _, student := range class.Missing {
		if match := d.matcher.Match(wholeAuthor(gradeplan.AuthorshipOf(student))); len(match.Students) == 1 {
			d.areMissing[match.Students[0]] = true
		}
	}
	return d
}

func (c *column) inOtherSheets(known uploaded.Rows) map[string]bool {
	if !c.isDownloaded(c.at) { // Two plain sheets may have the same student under different ids.
		return nil
	}
	isHere, ids := map[string]bool{}, map[string]bool{}
	for _, student := range c.list.Students {
		isHere[student.Keys[0]] = true
	}
	for _, row := range known {
		if row.Column == c.id && len(row.Keys) > 0 && !isHere[row.Keys[0]] {
			ids[row.ID] = true
		}
	}
	return ids
}

// idsByRow returns the ids of each student's submissions.
func (d *directory) idsByRow(all []gradeplan.Authorship) map[int][]string {
	ids := map[int][]string{}
	for _, submission := range all {
		for _, author := range d.authorsOf(submission) {
			for _, at := range d.matcher.Match(author).Students {
				ids[at] = append(ids[at], submission.ID)
			}
		}
	}
	return ids
}

// Match implements [gradeplan.Directory].
func (d *directory) Match(submission gradeplan.Authorship) (matches []gradeplan.Match) {
	for _, author := range d.authorsOf(submission) {
		found := d.matcher.Match(author)
		match := gradeplan.Match{ID: author.ID, Students: found.Students, Note: found.Note}
		match.MayBeOfGroup = found.MayHaveOtherAuthors
		if len(found.Students) == 0 {
			match.Advice = d.matcher.Whose(author, func(at int) []string { return d.submissions[at] })
		}
		author.Name = submission.Name
		match.Possible, match.MayBeAnybodys = d.list.Claimants(author, found)
		if len(found.Students) == 0 {
			match.Likely = d.withoutOthers(d.list.Named(author), author)
			match.Possible = d.withoutOthers(match.Possible, author)
			match.MayBeAnybodys = match.MayBeAnybodys && !d.inOtherSheet[author.ID]
		}
		matches = append(matches, match)
	}
	return matches
}

// Find implements [gradeplan.Directory].
func (d *directory) Find(person students.Person) (found []int, isExact bool) {
	return d.list.RowsOfPerson(person.ID, person.Name)
}

// withoutOthers returns rows without those that are known to belong to somebody else than an author who matches no row.
func (d *directory) withoutOthers(rows []int, author gradesheet.Author) []int {
	return slices.DeleteFunc(slices.Clone(rows), func(at int) bool {
		return d.inOtherSheet[author.ID] || len(author.RosterKeys) > 0 && d.areMissing[at]
	})
}

// authorsOf prefers the sheet's Group column to the list of members. That list came from the roster at grading time,
// so the sheet is more recent.
func (d *directory) authorsOf(submission gradeplan.Authorship) []gradesheet.Author {
	if whole := wholeAuthor(submission); len(submission.Members) == 0 || d.matcher.Match(whole).ByGroupName {
		return []gradesheet.Author{whole}
	}
	return allAuthors([]gradeplan.Authorship{submission})
}

// wholeAuthor returns a submission as a unit, without regard to the members of its group.
func wholeAuthor(s gradeplan.Authorship) gradesheet.Author {
	return gradesheet.Author{
		ID: s.ID, Name: s.Name, Email: s.Email, RosterKeys: s.Keys, DownloadName: s.Program, IsFile: s.IsFile,
	}
}

// allAuthors returns the author of each submission, or each member of its group.
func allAuthors(all []gradeplan.Authorship) (authors []gradesheet.Author) {
	for _, submission := range all {
		if len(submission.Members) == 0 {
			authors = append(authors, wholeAuthor(submission))
		}
		for _, id := range submission.Members {
			authors = append(authors, gradesheet.Author{ID: id, DownloadName: submission.Program, IsGroupMember: true})
		}
	}
	return authors
}

// withIDColumnOf returns the sheet with the column that has the ids of the authors, if its heading is unknown.
func (s Sheet) withIDColumnOf(authors []gradesheet.Author) *Sheet {
	s.list = s.list.WithIDColumnOf(authors)
	return &s
}

package gradesheet

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/wording"
	"isrgrade/internal/lists"
)

// Join adds the roster's names to the submissions, matching by id or email address, and returns the
// students and submissions that do not pair up. A group's submission belongs to each member. If a
// student has several submissions, all are graded, and the instructor decides which counts.
func (r *Roster) Join(submissions []students.Student) *students.RosterGaps {
	r.FindIDColumn(submissions)
	class := rosterQueries(submissions)
	matcher := r.list.Matcher(class)
	var unmatched []Author // an author of each element of gaps.Unknown
	gaps := &students.RosterGaps{}
	submissionIDs := make([][]string, len(r.list.Students)) // the ids of each student's submissions, by index in the roster
	for i := range submissions {
		known, unknown, why := r.fillNames(matcher, &submissions[i])
		for _, at := range known {
			submissionIDs[at] = append(submissionIDs[at], submissions[i].ID)
		}
		// A draft is work that the student uploaded to Moodle, but never submitted.
		if slices.ContainsFunc(known, func(at int) bool { return r.list.Students[at].Status.Work == gradeplan.Draft }) {
			gaps.Drafts = append(gaps.Drafts, submissions[i].Person())
		}
		if len(unknown) > 0 {
			gaps.Unknown = append(gaps.Unknown, students.Person{
				ID: submissions[i].ID, Name: unknownName(submissions[i], unknown), Note: why,
			})
			unmatched = append(unmatched, rosterQuery(submissions[i], unknown[0]))
		}
	}
	for i, submission := range unmatched {
		whose := matcher.Whose(submission, func(at int) []string { return submissionIDs[at] })
		gaps.Unknown[i].Note = wording.JoinWith("; ", gaps.Unknown[i].Note, whose)
		if ids := r.namedBy(submission, submissionIDs); ids != nil {
			gaps.Named = append(gaps.Named, students.Naming{Submission: gaps.Unknown[i].ID, IDs: ids})
		}
	}
	for i, ids := range submissionIDs {
		switch len(ids) {
		case 0:
			if r.list.MustHandIn(r.list.Students[i]) {
				gaps.Missing = append(gaps.Missing, r.person(i))
			}
		case 1:
		default:
			gaps.Several = append(gaps.Several, students.PersonSubmissions{Person: r.person(i), Submissions: ids})
		}
	}
	gaps.WithoutZero = r.withoutZero(matcher, class, submissionIDs)
	return gaps
}

// namedBy returns the value of [students.Naming.IDs], given the ids of each student's submissions.
func (r *Roster) namedBy(unmatched Author, submissionIDs [][]string) (ids []string) {
	for _, at := range r.list.Named(unmatched) {
		if submissionIDs[at] == nil {
			ids = append(ids, r.person(at).ID)
		}
		ids = append(ids, submissionIDs[at]...)
	}
	return ids
}

// AuthorIDs returns the ids that the likely authors of a further submission have among the present students. The
// submission must have been joined with the roster, which may be nil.
func (r *Roster) AuthorIDs(submission students.Student, present students.Directory) (ids []string) {
	if id := present.CurrentID(submission); present.Has(id) {
		return []string{id}
	}
	if r == nil {
		return nil
	}
	for _, at := range r.list.Named(rosterQuery(submission, authors(submission)[0])) {
		if id := present.CurrentID(students.Student{Keys: r.list.Students[at].Keys}); id != "" {
			ids = append(ids, id)
		}
	}
	return ids
}

// FindIDColumn lets the roster also read the column that has the ids of the submissions, if its heading is unknown.
func (r *Roster) FindIDColumn(submissions []students.Student) {
	r.list = r.list.WithIDColumnOf(rosterQueries(submissions))
}

// rosterQueries returns a query for each author of the submissions.
func rosterQueries(submissions []students.Student) (class []Author) {
	for _, student := range submissions {
		for _, author := range authors(student) {
			class = append(class, rosterQuery(student, author))
		}
	}
	return class
}

// withoutZero returns the value of [students.RosterGaps.WithoutZero]. A note gives the reason, if it is the status
// or a submission.
func (r *Roster) withoutZero(
	matcher Matcher, class []Author, submissionIDs [][]string,
) (people []students.Person) {
	features := gradeplan.Features{ShowsWork: r.IsWorksheet()}
	var statuses []gradeplan.Status
	for _, student := range r.list.Students {
		statuses = append(statuses, student.Status)
	}
	var claimants []int
	isAnybodys := false
	mayHave := map[int]string{} // says which unmatched submission may be a student's, by index in the roster
	for _, submission := range class {
		match := matcher.Match(submission)
		if len(match.Students) == 0 {
			for _, at := range r.list.LikelyAuthors(submission) {
				mayHave[at] = "the unmatched submission " + submission.ID + " may be theirs"
			}
		}
		rows, anybody := r.list.Claimants(submission, match)
		claimants = append(claimants, rows...)
		isAnybodys = isAnybodys || anybody
	}
	for at, student := range r.list.Students {
		why := planreport.WhyNoZeroAmong(student.Status, statuses, features)
		why = cmp.Or(why, mayHave[at])
		if submissionIDs[at] == nil && (why != "" || student.Locked || isAnybodys || slices.Contains(claimants, at)) {
			people = append(people, students.Person{ID: r.person(at).ID, Note: why})
		}
	}
	return people
}

// latenessOfVersion returns what a student's rows in the roster say about the lateness of a submission. A row that
// names another version of the work at most raises a doubt.
func latenessOfVersion(row StudentRow, submission students.Student) late.Lateness {
	if row.attempts != nil {
		return latenessOfCommit(row.attempts, submission.Version.Commit)
	}
	return row.latenessOfUpload(submission)
}

// platformsLateness is like [latenessOfVersion], but leaves out the instructor's own cell. Only the output folder knows
// which files that is about.
func (r *Roster) platformsLateness(row StudentRow, submission students.Student) late.Lateness {
	switch {
	case !r.list.HasOwnLateColumn:
		return latenessOfVersion(row, submission)
	case !row.Status.IsHandedIn() || row.Status.IsReopened:
		return late.Lateness{}
	case late.FromCell(row.LateCell).IsLate(): // The cell has taken the place of the worksheet's status.
		return latenessOf(row.Status.Text)
	}
	return row.Status.Late
}

// rosterQuery returns what is needed to look up one author of the submission in the roster.
func rosterQuery(e students.Student, author students.Member) Author {
	return Author{
		ID: author.ID, Name: author.Name, Email: author.Email, DownloadName: e.Program,
		IsGroupMember: len(e.Members) > 0, IsFile: e.SingleFile != "",
	}
}

// fillNames fills in a submission's names from the roster and, for a Moodle group, its members. It returns
// the roster indices of the authors that it found, the authors that it did not find, and the reason
// they were not found, if known.
func (r *Roster) fillNames(
	matcher Matcher, entry *students.Student,
) (known []int, unknown []students.Member, why string) {
	var people []students.Member
	var inRoster late.Lateness
	group := false
	for _, author := range authors(*entry) {
		match := matcher.Match(rosterQuery(*entry, author))
		if len(match.Students) == 0 {
			people, unknown, why = append(people, author), append(unknown, author), match.Note
			continue
		}
		group = group || match.ByGroupName
		entry.Aliases = append(entry.Aliases, author.Name)
		known = lists.AppendNew(known, match.Students...)
		for _, at := range match.Students {
			student, person := r.list.Students[at], r.person(at)
			inRoster = inRoster.With(r.platformsLateness(student, *entry))
			entry.RosterIDs = lists.AppendNew(entry.RosterIDs, person.ID)
			entry.Keys = lists.AppendNew(entry.Keys, student.Keys...) // ids, logins and email addresses
			fullName := cmp.Or(person.Name, author.Name)
			people = append(people, students.Member{ID: person.ID, Name: fullName, Email: student.Email})
		}
	}
	// A download at most marks late work, and a sheet may say how late.
	if !entry.Late.IsStated() || inRoster.IsLate() {
		entry.Late = inRoster
	}
	if group {
		entry.Members = people
	}
	switch {
	case len(known) == 0:
	case len(entry.Members) == 0:
		entry.Name = people[0].Name
	default:
		entry.Name = students.JoinNames(people)
	}
	return known, unknown, why
}

// unknownName returns the platform's name for the student or, for a group, the names of the
// members who are not in the roster.
func unknownName(student students.Student, unknown []students.Member) string {
	if len(student.Members) == 0 {
		return student.Name
	}
	return students.JoinNames(unknown)
}

// person describes the student with the given roster index for reports. It falls back on the identifier
// column, because GitHub Classroom puts the name there and leaves the name column empty.
func (r *Roster) person(at int) students.Person {
	student := r.list.Students[at]
	return students.Person{ID: student.Keys[0], Name: cmp.Or(student.Name, student.Identifier)}
}

// Missing returns a student without files for each student in gaps.Missing, which lists those on the
// roster who handed in nothing. The receiver and gaps may be nil.
func (r *Roster) Missing(gaps *students.RosterGaps) []students.Student {
	if gaps == nil {
		return nil
	}
	rosterIndex := map[string]int{} // indices in the roster, by student id
	if r != nil {
		for at := range r.list.Students {
			rosterIndex[students.OtherID(r.person(at).ID)], rosterIndex[r.person(at).ID] = at, at
		}
	}
	var submissions []students.Student
	for _, person := range gaps.Missing {
		student := students.Student{ID: person.ID, Name: person.Name}
		if at, found := rosterIndex[person.ID]; found {
			// Keys are the student's other ids.
			student.Email, student.Keys = r.list.Students[at].Email, r.list.Students[at].Keys
		}
		submissions = append(submissions, student)
	}
	return submissions
}

// AuthorsOf returns the students who handed in a submission, with their ids and names from the roster if it
// lists them. The receiver may be nil.
func (r *Roster) AuthorsOf(student students.Student) []students.Person {
	var people []students.Person
	if r != nil {
		known, _, _ := r.fillNames(r.list.Matcher(nil), &student) // the indices of the authors in the roster
		for _, at := range known {
			people = append(people, r.person(at))
		}
	}
	if len(people) == 0 {
		return []students.Person{student.Person()}
	}
	return people
}

// authors returns the members of the group, or else the single student.
func authors(e students.Student) []students.Member {
	if len(e.Members) > 0 {
		return e.Members
	}
	return []students.Member{{ID: e.ID, Name: e.Name, Email: e.Email}}
}

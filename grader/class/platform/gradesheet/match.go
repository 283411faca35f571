package gradesheet

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake/downloadname"
)

// An Author is what is known about the author of a submission.
type Author struct {
	ID, Name, Email string
	RosterKeys      []string // further ids and logins, which a roster supplied
	// DownloadName is the submission's file or folder name in the platform's download. Its pattern shows
	// which platform issued the id, and it may contain the name of the student or group.
	DownloadName  string
	IsGroupMember bool // whether ID identifies one member of a group
	IsFile        bool // whether DownloadName is known to name a file
}

// withoutSection removes the name of a section (a teaching group) from the submission, to get the names that the platform gave
// it. If the class was downloaded in several sections, DownloadName starts with the section, as in "tue/". An id that occurs
// in several sections has that prefix too.
func (s Author) withoutSection() Author {
	section, name := path.Split(s.DownloadName)
	s.ID, s.DownloadName = strings.TrimPrefix(s.ID, section), name
	return s
}

// Match identifies the students to whom a submission belongs.
type Match struct {
	Students            []int  // indices in List.Students; none if unknown
	ByGroupName         bool   // the students were found by the name of their group
	MayHaveOtherAuthors bool   // the submission may be from a group whose other members are unknown
	Note                string // why no student matched, or what the instructor should check
}

// Matcher finds the students to whom the submissions of one class belong. It matches by id, with a rule
// for each learning platform, and uses the name to reject an id that matches by coincidence.
type Matcher struct {
	list     *List
	idCounts map[int]int     // for each column index, the number of submissions whose id occurs in it
	shortIDs map[string]bool // the ids that are a name without its prefix
	prefixes map[string]bool // those prefixes
}

// Matcher returns a [Matcher] for the submissions of a class. It needs all of them in order to learn
// which column of the list holds most of their ids.
func (l *List) Matcher(class []Author) Matcher {
	m := Matcher{l, map[int]int{}, map[string]bool{}, map[string]bool{}}
	for _, submission := range class {
		if strings.HasSuffix(submission.DownloadName, "-"+submission.ID) {
			m.shortIDs[submission.ID] = true
			m.prefixes[strings.TrimSuffix(path.Base(submission.DownloadName), submission.ID)] = true
		}
		for _, column := range l.columns.keys {
			if slices.ContainsFunc(submission.withoutSection().keys(), func(key string) bool { _, found := column.rows[key]; return found }) {
				m.idCounts[column.index]++
			}
		}
	}
	return m
}

// keys returns the submission's distinct ids and addresses, normalized.
func (s Author) keys() []string {
	var keys []string
	for _, key := range append([]string{s.ID, s.Email}, s.RosterKeys...) {
		if key = normalizeKey(key); key != "" && !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// Match finds the students to whom a submission belongs. There is no match if the submission's name and
// id point to different students.
func (m Matcher) Match(s Author) Match {
	c, s := m.list.columns, s.withoutSection()
	if item, ambiguous, ok := downloadname.Moodle(s.DownloadName); ok && !ambiguous {
		return m.moodle(s, item)
	}
	if item, ok := downloadname.Brightspace(s.DownloadName); ok {
		if item.SchoolID != "" { // the number at the start of the name is in no sheet
			s.ID = item.SchoolID
		}
		return m.brightspace(s, item.Name)
	}
	if item, ok := downloadname.Blackboard(s.DownloadName); ok && strings.HasSuffix(item.ID, "_"+s.ID) { // item.ID is ASSIGNMENT_USER
		return m.rejectIfNameFitsOther(m.lookupIn(c.keysTitled("username"), s), s.Name)
	}
	if items := downloadname.Canvas(s.DownloadName); len(items) > 0 && !s.IsGroupMember {
		return m.canvas(s, items)
	}
	if team := m.list.teamOf(s); team != nil {
		return Match{Students: team, ByGroupName: true}
	}
	s.ID = m.userName(s)
	return m.rejectIfNameFitsOther(m.lookupAnywhere(s), s.Name)
}

// lookupIn looks up the submission's id in the given columns, which hold the ids of the platform
// that it came from. If the list has no such column, it searches all id columns.
func (m Matcher) lookupIn(idColumns []keyColumn, s Author) Match {
	if len(idColumns) == 0 {
		return m.lookupAnywhere(s)
	}
	return m.lookup(idColumns, []string{normalizeKey(s.ID)})
}

// lookupAnywhere looks up the submission in all id columns. A numeric id that came from a roster may
// belong to a numbering that this list does not use, and so match another student by coincidence. In that case
// the name must agree as well, unless a non-numeric id, such as a login, also matches.
func (m Matcher) lookupAnywhere(s Author) Match {
	match := m.lookup(m.list.columns.keys, s.keys())
	if len(match.Students) == 0 || len(s.RosterKeys) == 0 || len(words(s.Name)) < 2 { // no roster ids, or no full name
		return match
	}
	sharesText := slices.ContainsFunc(m.list.Students[match.Students[0]].Keys, func(key string) bool {
		return strings.Trim(key, "0123456789") != "" && slices.Contains(s.keys(), normalizeKey(key))
	})
	if sharesText {
		return match
	}
	return m.rejectIfNameDiffers(match, s.Name)
}

// lookup finds the row that matches the most keys in the given columns. A tie goes to the row matched
// in the column that holds most of the class's ids. After that, ids win over logins, and logins over
// email addresses.
func (m Matcher) lookup(columns []keyColumn, keys []string) Match {
	type candidate struct {
		row   int
		keys  int // how many of the keys match the row
		votes int // how many of the class's ids occur in the matching column; the highest count if several match
		kind  keyKind
	}
	var all []candidate
	for _, key := range keys {
		counted := map[int]bool{}
		for _, column := range columns {
			row, found := column.rows[key]
			if !found {
				continue
			}
			at := slices.IndexFunc(all, func(c candidate) bool { return c.row == row })
			if at < 0 {
				at, all = len(all), append(all, candidate{row: row, kind: column.kind})
			}
			if !counted[row] {
				all[at].keys++
			}
			counted[row] = true
			all[at].votes, all[at].kind = max(all[at].votes, m.idCounts[column.index]), min(all[at].kind, column.kind)
		}
	}
	order := func(a, b candidate) int { return cmp.Or(b.keys-a.keys, b.votes-a.votes, cmp.Compare(a.kind, b.kind)) }
	slices.SortStableFunc(all, order)
	switch {
	case len(all) == 0:
		return Match{}
	case len(all) > 1 && order(all[0], all[1]) == 0:
		return Match{Note: fmt.Sprintf("its id fits both line %d and line %d", m.list.Students[all[0].row].Row.Line, m.list.Students[all[1].row].Row.Line)}
	}
	return Match{Students: []int{all[0].row}}
}

// rejectIfNameDiffers rejects a match by id if the name differs from the name in the matched row. It is used for
// numeric ids that may be of another kind than those in the list, and so may match by coincidence.
func (m Matcher) rejectIfNameDiffers(match Match, name string) Match {
	if len(match.Students) == 0 {
		return match
	}
	if student := m.list.Students[match.Students[0]]; parseName(name).compare(student.parsedName) == nameDiffers {
		return Match{Note: fmt.Sprintf("its id is that of %s in line %d, but its name is %s", student.Name, student.Row.Line, name)}
	}
	return m.rejectIfNameFitsOther(match, name)
}

// rejectIfNameFitsOther rejects a match by id if the name fits another student better.
func (m Matcher) rejectIfNameFitsOther(match Match, name string) Match {
	if len(match.Students) == 0 {
		return match
	}
	parsed, student := parseName(name), m.list.Students[match.Students[0]]
	ownSimilarity := parsed.compare(student.parsedName)
	if ownSimilarity == nameEqual || len(parsed) == 0 {
		return match
	}
	for _, other := range m.list.Students {
		if parsed.compare(other.parsedName) > max(ownSimilarity, nameUndecided) {
			return Match{Note: fmt.Sprintf("its id is that of %s in line %d, but its name is that of %s in line %d",
				cmp.Or(student.Name, student.DisplayID), student.Row.Line, other.Name, other.Row.Line)}
		}
	}
	return match
}

// PossibleAuthors returns the indices of all students to whom an unmatched submission may belong: those who
// share an id (in any column), a group, or a similar name with it.
func (l *List) PossibleAuthors(s Author) []int {
	s = s.withoutSection()
	keys, names := s.keys(), []string{s.Name}
	if item, _, ok := downloadname.Moodle(s.DownloadName); ok {
		keys, names = append(keys, item.ID), append(names, item.Name)
	}
	for _, item := range downloadname.Canvas(s.DownloadName) {
		keys, names = append(keys, item.ID), append(names, item.Name)
	}
	found := l.namedIn(s)
	for _, column := range append([]keyColumn{l.participants}, l.columns.keys...) {
		for _, key := range keys {
			if at, has := column.rows[key]; has {
				found = append(found, at)
			}
		}
	}
	for _, text := range append(names, s.ID) { // a plain file is often named after its author
		parsed := parseName(text)
		for at, student := range l.Students {
			if parsed.mayBe(student.parsedName) {
				found = append(found, at)
			}
		}
		found = append(found, l.groupMembers(text)...)
	}
	return found
}

// groupMembers returns the indices of the students in the named group. If several columns could be the Group column, it
// uses the last one that contains the name.
func (l *List) groupMembers(group string) []int {
	for _, at := range slices.Backward(l.columns.groups) {
		inGroup := func(student StudentRow) bool { return sameGroup(group, student.Row.Text(at)) }
		if found := l.studentsWhere(inGroup); found != nil {
			return found
		}
	}
	return nil
}

// studentsWhere returns the indices of the students for whom fits returns true.
func (l *List) studentsWhere(fits func(StudentRow) bool) []int {
	var found []int
	for i, student := range l.Students {
		if fits(student) {
			found = append(found, i)
		}
	}
	return found
}

// moodle matches a submission from Moodle to a participant or a group. Moodle numbers participants and
// groups independently, so only the name shows which of the two a number refers to.
func (m Matcher) moodle(s Author, item downloadname.Item) Match {
	var idColumns []keyColumn
	if m.list.participantPrefix != "" {
		idColumns = []keyColumn{m.list.participants} // the list is Moodle's worksheet, with ids like "Participant 501"
	}
	if downloadname.IsUserID(s.ID) && !s.IsGroupMember {
		s.ID = item.ID
	}
	person := m.lookupIn(idColumns, s)
	anonymous := sameName(item.Name, "Participant") || sameName(item.Name, m.list.participantPrefix)
	if s.IsGroupMember || anonymous || len(person.Students) == 1 && sameName(item.Name, m.list.Students[person.Students[0]].Name) {
		return person
	}
	if members := m.list.groupMembers(item.Name); len(members) > 0 {
		return Match{Students: members, ByGroupName: true}
	}
	// If the worksheet has a group column but no names, the number in the download's name may be a group's number that
	// equals a participant's by coincidence. There is no name to check it against, so reject the match.
	if len(person.Students) == 1 && idColumns != nil && m.list.columns.groups != nil && m.list.Students[person.Students[0]].Name == "" {
		return Match{Note: "no row has the group " + item.Name}
	}
	match := m.rejectIfNameDiffers(person, item.Name)
	if match.Note != "" && m.list.columns.groups == nil {
		match.Note += "; for a group assignment, use the grading worksheet with its Group column"
	}
	return match
}

// brightspace matches a submission from Brightspace. It falls back on the full name, because the number
// in a download is internal to Brightspace and does not appear in the exported grade sheet.
func (m Matcher) brightspace(s Author, name string) Match {
	match := m.rejectIfNameDiffers(m.lookupAnywhere(s), name)
	if len(match.Students) > 0 {
		return match
	}
	hasName := func(student StudentRow) bool { return sameName(name, student.Name) }
	switch named := m.list.studentsWhere(hasName); len(named) {
	case 0:
		return match
	case 1:
		return Match{Students: named, Note: "matched by name, since Brightspace's download has no student id"}
	default:
		return Match{Note: fmt.Sprintf("%d students have this name", len(named))}
	}
}

// canvas matches a submission from Canvas by the user id in its file name. The items argument lists the
// possible interpretations of that name. A group's file has the group's name and the id of one member.
func (m Matcher) canvas(s Author, items []downloadname.Item) Match {
	var idColumns []keyColumn
	if c := m.list.columns; c.hasCanvasIDs() {
		idColumns = c.keysTitled("id")
	}
	if at := slices.IndexFunc(items, func(item downloadname.Item) bool { return item.ID == s.ID }); at >= 0 {
		return m.checkCanvasName(m.lookupIn(idColumns, s), items[at].Name)
	}
	if len(items) == 1 || idColumns == nil { // the file name matches Canvas's pattern by chance, or the list is not from Canvas
		return m.rejectIfNameFitsOther(m.lookupAnywhere(s), s.Name)
	}
	var found []Match
	for _, item := range items {
		if match := m.lookup(idColumns, []string{item.ID}); len(match.Students) > 0 {
			found = append(found, m.checkCanvasName(match, item.Name))
		}
	}
	if len(found) != 1 {
		return Match{Note: fmt.Sprintf("%d of the numbers in its name are ids of students", len(found))}
	}
	return found[0]
}

// checkCanvasName checks a match by Canvas id against the name in the file name. If the list comes from
// Canvas, a different name is accepted with a note, since it may be a group name or a nickname. In any
// other list the id may have matched by coincidence. A different name is then accepted only if it looks like
// a group name, in which Canvas keeps separators and digits.
func (m Matcher) checkCanvasName(match Match, name string) Match {
	c := m.list.columns
	fromCanvas := c.hasCanvasIDs() || NormalizeTitle(m.list.Header.Text(c.name)) == "student"
	if !fromCanvas && !strings.ContainsAny(name, "_ 0123456789") {
		return m.rejectIfNameDiffers(match, name)
	}
	if match = m.rejectIfNameFitsOther(match, name); len(match.Students) == 0 {
		return match
	}
	if student := m.list.Students[match.Students[0]]; parseName(name).compare(student.parsedName) == nameDiffers {
		match.MayHaveOtherAuthors = true
		match.Note = fmt.Sprintf("goes to %s alone; if it is a group, check the other group members, whom Canvas's download does not name", student.Name)
	}
	return match
}

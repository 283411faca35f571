package class

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/classlist"
	"isrgrade/grader/internal/admin/folder"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/internal/inputfile"
)

// Roster is a list of students, as learning platforms export it.
type Roster struct {
	list   *classlist.List
	source *folder.Roster // the file, for the copy in the output folder
}

// stored returns the roster's file, or nil if r is nil.
func (r *Roster) stored() *folder.Roster {
	if r == nil {
		return nil
	}
	return r.source
}

// RosterError describes a mistake in a roster and how to correct it.
type RosterError struct {
	File string
	Line int // from 1
	What string
	Want string // the remedy
}

func (e *RosterError) Error() string {
	return fmt.Sprintf("%s:%d: %s; %s", e.File, e.Line, e.What, e.Want)
}

// ReadRoster reads an .xlsx workbook or a CSV file with a header row, perhaps below a
// title; cells are separated by commas, semicolons or tabs. The text is UTF-8, or UTF-16
// with a byte order mark. Errors in it are *RosterError.
func ReadRoster(file string) (*Roster, error) {
	text, err := inputfile.Read(file, 64*inputfile.MiB)
	if err != nil {
		return nil, fmt.Errorf("read the roster: %w", err)
	}
	return parseRoster(file, text)
}

func parseRoster(file string, content []byte) (*Roster, error) {
	var list *classlist.List
	var problem *classlist.Problem
	switch format := classlist.WorkbookFormat(content); format {
	case "": // not a workbook
		text, err := rosterText(file, content)
		if err != nil {
			return nil, err
		}
		list, problem = classlist.FromCSV(text)
	case classlist.XLSX:
		list, problem = classlist.FromXLSX(content)
	default:
		return nil, &RosterError{file, 1, "this is " + format, `save it as "CSV UTF-8" or .xlsx`}
	}
	if problem != nil {
		return nil, &RosterError{file, problem.Line, problem.What, problem.Remedy}
	}
	return &Roster{list, &folder.Roster{File: absPath(file), Content: content}}, nil
}

// rosterText decodes UTF-8, or UTF-16 with a byte order mark. It returns a *RosterError for any other
// encoding, because those cannot be told apart and a wrong guess would silently corrupt names.
func rosterText(file string, text []byte) ([]byte, error) {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), text)
	if err != nil {
		return nil, fmt.Errorf("decode %s: %w", file, err)
	}
	if at := inputfile.IndexNonText(text); at >= 0 {
		line := 1 + bytes.Count(text[:at], []byte("\n"))
		return nil, &RosterError{file, line, fmt.Sprintf("the byte %#02x is not valid UTF-8", text[at]), `save the file as "CSV UTF-8"`}
	}
	return text, nil
}

// lateText returns the text of a roster's lateness cell, or "" if the cell means "on time". Gradescope,
// for example, writes 00:00:00 for that.
func lateText(cell string) string {
	if strings.Trim(cell, "0:") == "" || slices.Contains([]string{"no", "false"}, strings.ToLower(cell)) {
		return ""
	}
	return cell
}

// Join adds the roster's names to the submissions, matching by id or email address, and returns the
// students and submissions that do not pair up. A group's submission belongs to each member. If a
// student has several submissions, all keep their grades and the instructor decides which counts.
func (r *Roster) Join(entries []Entry) *grader.RosterGaps {
	var class []classlist.Submission
	for _, entry := range entries {
		for _, author := range entry.authors() {
			class = append(class, entry.rosterQuery(author))
		}
	}
	matcher := r.list.Matcher(class)
	gaps := &grader.RosterGaps{}
	submissionIDs := make([][]string, len(r.list.Students)) // the ids of a student's submissions
	for i := range entries {
		known, unknown, why := r.fillNames(matcher, &entries[i])
		for _, at := range known {
			submissionIDs[at] = append(submissionIDs[at], entries[i].ID)
		}
		if slices.ContainsFunc(known, func(at int) bool { return r.list.Students[at].Draft }) { // uploaded, but never submitted
			gaps.Drafts = append(gaps.Drafts, entries[i].person())
		}
		if len(unknown) > 0 {
			gaps.Unknown = append(gaps.Unknown, grader.Person{ID: entries[i].ID, Name: unknownName(entries[i], unknown), Note: why})
		}
	}
	for i, ids := range submissionIDs {
		switch len(ids) {
		case 0:
			gaps.Missing = append(gaps.Missing, r.person(i))
		case 1:
		default:
			gaps.Several = append(gaps.Several, grader.PersonSubmissions{Person: r.person(i), Submissions: ids})
		}
	}
	return gaps
}

// rosterQuery returns what is needed to look up one author of the submission in the roster.
func (e Entry) rosterQuery(author Member) classlist.Submission {
	return classlist.Submission{ID: author.ID, Name: author.Name, Email: author.Email, DownloadName: e.Program, IsGroupMember: len(e.Members) > 0}
}

// fillNames fills in a submission's names from the roster and, for a Moodle group, its members. It returns
// the roster indices of the authors that it found, the authors that it did not find, and the reason
// they were not found, if known.
func (r *Roster) fillNames(matcher classlist.Matcher, entry *Entry) (known []int, unknown []Member, why string) {
	var people []Member
	group := false
	for _, author := range entry.authors() {
		match := matcher.Match(entry.rosterQuery(author))
		if len(match.Students) == 0 {
			people, unknown, why = append(people, author), append(unknown, author), match.Note
			continue
		}
		group = group || match.ByGroupName
		entry.Aliases = append(entry.Aliases, author.Name)
		known = appendNew(known, match.Students...)
		for _, at := range match.Students {
			student, person := r.list.Students[at], r.person(at)
			entry.Late = cmp.Or(entry.Late, lateText(student.Late))
			entry.Keys = appendNew(entry.Keys, student.Keys...) // ids, logins and email addresses
			people = append(people, Member{ID: person.ID, Name: cmp.Or(person.Name, author.Name), Email: student.Email})
		}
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

// appendNew appends the values that list does not contain yet.
func appendNew[T comparable](list []T, values ...T) []T {
	for _, value := range values {
		if !slices.Contains(list, value) {
			list = append(list, value)
		}
	}
	return list
}

// unknownName returns the platform's name for the student or, for a group, the names of the
// members who are not in the roster.
func unknownName(entry Entry, unknown []Member) string {
	if len(entry.Members) == 0 {
		return entry.Name
	}
	return students.JoinNames(unknown)
}

// person describes the student with the given roster index for reports. It falls back on the identifier
// column, because GitHub Classroom puts the name there and leaves the name column empty.
func (r *Roster) person(at int) grader.Person {
	student := r.list.Students[at]
	return grader.Person{ID: student.Keys[0], Name: cmp.Or(student.Name, student.Identifier)}
}

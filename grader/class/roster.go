package class

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/classlist"
	"isrgrade/internal/inputfile"
)

// Roster is a list of students, as learning platforms export it.
type Roster struct {
	list   *classlist.List
	source *storedRoster
}

// RosterError describes a mistake in a roster and how to correct it.
type RosterError struct {
	File string
	Line int // from 1
	What string
	Want string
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
	switch format := classlist.Workbook(content); format {
	case "":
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
		return nil, &RosterError{file, problem.Line, problem.What, problem.Want}
	}
	return &Roster{list, &storedRoster{absolute(file), content}}, nil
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
		for _, one := range entry.people() {
			class = append(class, entry.submission(one))
		}
	}
	matcher := r.list.Matcher(class)
	gaps := &grader.RosterGaps{}
	theirs := make([][]string, len(r.list.Students)) // the ids of a student's submissions
	for i := range entries {
		known, strangers, why := r.name(matcher, &entries[i])
		for _, at := range known {
			theirs[at] = append(theirs[at], entries[i].ID)
		}
		if slices.ContainsFunc(known, func(at int) bool { return r.list.Students[at].Draft }) {
			gaps.Drafts = append(gaps.Drafts, grader.Person{ID: entries[i].ID, Name: entries[i].Name})
		}
		if len(strangers) > 0 {
			gaps.Unknown = append(gaps.Unknown, grader.Person{ID: entries[i].ID, Name: strangersName(entries[i], strangers), Note: why})
		}
	}
	for i, ids := range theirs {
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

func (e Entry) submission(one Member) classlist.Submission {
	return classlist.Submission{ID: one.ID, Name: one.Name, Email: one.Email, Program: e.Program, Member: len(e.Members) > 0}
}

// name fills in a submission's names from the roster and, for a Moodle group, its members. It returns
// the roster indices of the authors that it found, the authors that it did not find, and the reason
// they were not found, if known.
func (r *Roster) name(matcher classlist.Matcher, entry *Entry) (known []int, strangers []Member, why string) {
	var people []Member
	group := false
	for _, one := range entry.people() {
		match := matcher.Match(entry.submission(one))
		if len(match.Students) == 0 {
			people, strangers, why = append(people, one), append(strangers, one), match.Note
			continue
		}
		group = group || match.Group
		entry.Aliases = append(entry.Aliases, one.Name)
		for _, at := range match.Students {
			if !slices.Contains(known, at) {
				known = append(known, at)
			}
			student, person := r.list.Students[at], r.person(at)
			entry.Late = cmp.Or(entry.Late, lateText(student.Late))
			for _, key := range student.Keys {
				if !slices.Contains(entry.Keys, key) {
					entry.Keys = append(entry.Keys, key)
				}
			}
			people = append(people, Member{person.ID, cmp.Or(person.Name, one.Name), student.Email})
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
		entry.Name = namesOf(people)
	}
	return known, strangers, why
}

// strangersName returns the platform's name for the student or, for a group, the names of the
// members who are not in the roster.
func strangersName(entry Entry, strangers []Member) string {
	if len(entry.Members) == 0 {
		return entry.Name
	}
	return namesOf(strangers)
}

// person describes the student with the given roster index for reports. It falls back on the identifier
// column, because GitHub Classroom puts the name there and leaves the name column empty.
func (r *Roster) person(at int) grader.Person {
	one := r.list.Students[at]
	return grader.Person{ID: one.Keys[0], Name: cmp.Or(one.Name, one.Identifier)}
}

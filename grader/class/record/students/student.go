// Package students identifies the students of a class. It finds the student whom a name on the command line refers to,
// recognizes a student whose id has changed between two runs, and pairs the students of a roster with the submissions.
// It does no I/O.
package students

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/internal/intake/downloadname"
)

// Member is one student of a group. Unknown fields are "".
type Member struct{ ID, Name, Email string }

// A Student describes a submission and its author, in the form that an output folder stores. It can also describe a
// student who has no submission.
type Student struct {
	ID string `json:"id"` // unique within the class
	// SharedID is set if the student has different submissions in several sections of the class. ID then starts with
	// the section's name, as in "tue/501", and SharedID is the plain id, "501".
	SharedID string   `json:"shared_id,omitempty"`
	Name     string   `json:"name,omitempty"`    // of the student or group
	Members  []Member `json:"members,omitempty"` // of a group, if the platform names them
	Program  string   `json:"program"`           // the submission's file or folder name in the class's folder
	Version  Version  `json:"version,omitzero"`
	Email    string   `json:"email,omitempty"`
	// Keys are the ids, logins and addresses by which the roster knows the student.
	Keys    []string      `json:"keys,omitempty"`
	Aliases []string      `json:"aliases,omitempty"`  // the platform's other names for the student
	LeftOut []string      `json:"left_out,omitempty"` // the uploads that a later upload of the same file has replaced
	Late    late.Lateness `json:"late,omitzero"`
	// RosterIDs are the ids of the authors' rows in the roster, once that has been joined with the submissions.
	RosterIDs []string `json:"-"`
	// Choice names the program that the instructor wants graded; "" lets isrgrade choose.
	Choice     string                `json:"choice,omitempty"`
	SingleFile string                `json:"file,omitempty"`    // the file's name, if only one was handed in
	Uploads    []downloadname.Upload `json:"uploads,omitempty"` // set only if there are several uploads
	// SupersededBy is the digest of the downloaded files, if a run with --only has kept the result of other ones.
	SupersededBy string `json:"superseded_by,omitempty"`
}

// MemberIDs returns the id of each member of the group. For a member without an id, it uses the email address or else
// the name.
func (s Student) MemberIDs() []string {
	var ids []string
	for _, member := range s.Members {
		ids = append(ids, cmp.Or(member.ID, member.Email, member.Name))
	}
	return ids
}

// People returns the sorted ids of a group's members, or else the id of the submission. Unlike the latter, such an id
// stays the same when the person changes group.
func (s Student) People() []string {
	if len(s.Members) == 0 {
		return []string{s.ID}
	}
	return slices.Sorted(slices.Values(s.MemberIDs()))
}

// UploadName returns what tells the upload from another one of the same files. Canvas numbers the files, and
// Gradescope the folders. With any other download, all uploads have the same name.
func (s Student) UploadName() string {
	if name := path.Base(s.Program); s.Version.Upload == 0 && strings.HasPrefix(name, "submission_") {
		return name
	}
	return strconv.FormatInt(s.Version.Upload, 10)
}

// IsAbsent reports whether the student has no submission.
func (s Student) IsAbsent() bool { return s.Program == "" }

// Person returns the student's id and name.
func (s Student) Person() Person { return Person{ID: s.ID, Name: s.Name} }

// Identity returns a copy with only the fields that identify the student, and none that describe the submission.
func (s Student) Identity() Student {
	return Student{ID: s.ID, Name: s.Name, Members: s.Members, Email: s.Email, Keys: s.Keys}
}

// Index returns the index of the first student with the given id, or -1.
func Index(all []Student, id string) int {
	return slices.IndexFunc(all, func(s Student) bool { return s.ID == id })
}

// WithSheet returns a copy of s whose Aliases also include the names, logins and email addresses from the student's rows in a
// grade sheet. Each member of a group has a row with the group's id. So if several rows have the id of s, and s has no members
// yet, these rows become its members.
func (s Student) WithSheet(sheet []Student) Student {
	var members []Member
	for _, row := range sheet {
		if row.ID == s.ID {
			s.Aliases = slices.Concat(s.Aliases, row.Keys, []string{row.Name, row.Email})
			members = append(members, Member{Name: row.Name, Email: row.Email, ID: cmp.Or(row.Keys...)})
		}
	}
	if len(s.Members) == 0 && len(members) > 1 {
		s.Members = members
	}
	return s
}

// OtherID returns the id to use for a student without a submission when someone else's submission already has the
// student's id. This happens in Moodle, for example, which numbers groups and participants independently.
func OtherID(id string) string { return "student-" + id }

// JoinNames joins the members' names into one string, using the id or email address of a member who has
// no name. It separates them with semicolons if a name has a comma, as in "Lovelace, Ada".
func JoinNames(members []Member) string {
	var names []string
	for _, member := range members {
		if name := cmp.Or(member.Name, member.ID, member.Email); name != "" {
			names = append(names, name)
		}
	}
	if slices.ContainsFunc(names, func(name string) bool { return strings.Contains(name, ",") }) {
		return strings.Join(names, "; ")
	}
	return strings.Join(names, ", ")
}

// WithDistinctIDs returns gaps, in which each missing student whose id is also that of a submission gets the id from
// [OtherID]. It does not modify gaps, which may be nil.
func WithDistinctIDs(gaps *RosterGaps, all []Student) *RosterGaps {
	taken := map[string]bool{}
	for _, student := range slices.Backward(all) {
		taken[student.ID] = !student.IsAbsent()
	}
	isTaken := func(person Person) bool { return taken[person.ID] }
	if gaps == nil || !slices.ContainsFunc(gaps.Missing, isTaken) {
		return gaps
	}
	distinct := *gaps
	distinct.Missing = slices.Clone(gaps.Missing)
	for i, person := range gaps.Missing {
		if isTaken(person) {
			distinct.Missing[i].ID = OtherID(person.ID)
		}
	}
	return &distinct
}

// isSameStudent reports whether a and b share an id, login or email address. A group of several members never matches. A
// numeric id counts only if it is the first of the Keys of both students, because numbers from different columns of a roster
// can be equal by coincidence.
func isSameStudent(a, b Student) bool {
	if len(a.Members) > 1 || len(b.Members) > 1 {
		return false
	}
	if len(a.Keys) > 0 && len(b.Keys) > 0 && a.Keys[0] == b.Keys[0] {
		return true
	}
	others := b.ownNames()
	return slices.ContainsFunc(a.ownNames(), func(key string) bool {
		return strings.Trim(key, "0123456789") != "" && slices.ContainsFunc(others, func(other string) bool { return strings.EqualFold(key, other) })
	})
}

// ownNames returns the student's ids and addresses. It leaves out an id that is only the end of a user name, as "li" of
// "jan-li", because that may be somebody else's.
func (s Student) ownNames() []string {
	names := append([]string{s.Email}, s.Keys...)
	endsInID := func(key string) bool { return strings.HasSuffix(strings.ToLower(key), "-"+strings.ToLower(s.ID)) }
	if slices.ContainsFunc(s.Keys, endsInID) {
		return names
	}
	return append(names, s.ID)
}

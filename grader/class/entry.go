package class

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake"
)

// Entry is one submission in the class's folder.
type Entry struct {
	ID      string   // unique in its class
	Name    string   // of the student or group; "" if unknown
	Email   string   // "" if unknown
	Aliases []string // the platform's other names for the student
	Keys    []string // ids, logins and addresses by which the roster knows the student
	Members []Member // of a group that the platform names; none for a single student
	Program string   // its name in the gradebook: the path in the class's folder
	Files   []File   // what was handed in, in all attempts; at least one
	LeftOut []string // uploads that a later one of the same name replaces
	Late    string   // the platform's note on lateness; "" if on time or unknown
	// Choice names the program that the instructor wants graded; "" lets isrgrade choose.
	Choice string

	uploads []intake.Upload // Files, with the layout's details
	note    string          // why there is nothing to grade, unless it is typed text

	storedFileName string // singleFileName, in a merge, which has no Files
}

// PlatformSaysLate is the value of Entry.Late for a submission that the platform marks as late.
const PlatformSaysLate = "late"

// Member is one student of a group. Unknown fields are "".
type Member struct{ ID, Name, Email string }

func (e Entry) people() []Member {
	if len(e.Members) > 0 {
		return e.Members
	}
	return []Member{{e.ID, e.Name, e.Email}}
}

// namesOf lists the members by name, or else by id or address. It uses semicolons if a name has
// a comma, as in "Lovelace, Ada".
func namesOf(members []Member) string {
	var names []string
	for _, one := range members {
		if name := cmp.Or(one.Name, one.ID, one.Email); name != "" {
			names = append(names, name)
		}
	}
	if slices.ContainsFunc(names, func(name string) bool { return strings.Contains(name, ",") }) {
		return strings.Join(names, "; ")
	}
	return strings.Join(names, ", ")
}

// memberIDs returns the id of each member, or else the address or name.
func (e Entry) memberIDs() []string {
	var ids []string
	for _, one := range e.Members {
		ids = append(ids, cmp.Or(one.ID, one.Email, one.Name))
	}
	return ids
}

// File is one file, folder or archive of a submission.
type File struct {
	Path string
	As   string // the name that the student gave it
}

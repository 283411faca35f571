package class

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake"
)

// Entry is one submission as it lies in the class's folder.
type Entry struct {
	ID      string   // unique in its class
	Name    string   // the student's, or the group's; "" when nothing tells it
	Email   string   // "" when nothing tells it
	Aliases []string // what the platform calls the student besides
	Keys    []string // ids, logins and addresses by which the roster knows the student
	Members []Member // of a group that the platform names; none for a single student
	Program string   // what the gradebook calls it: the path in the class's folder
	Files   []File   // what was handed in, in all attempts; at least one
	LeftOut []string // uploads that a later one of the same name replaces
	Late    string   // what the platform says about it; "" for in time, or not told
	// Choice names the program that the instructor wants graded; "" lets isrgrade choose.
	Choice string

	uploads []intake.Upload // what the layout knows of Files
	note    string          // why there is nothing to grade, unless it is typed text

	storedFileName string // singleFileName, in a merge, which has no Files
}

// PlatformSaysLate is what is said of a submission that the platform marks as late.
const PlatformSaysLate = "late"

// Member is one of several students who handed in together. What the platform does
// not tell is "".
type Member struct{ ID, Name, Email string }

// people are those who handed in: the members of the group, or one.
func (e Entry) people() []Member {
	if len(e.Members) > 0 {
		return e.Members
	}
	return []Member{{e.ID, e.Name, e.Email}}
}

// namesOf lists the members; one without a name by what else is known. Rosters may
// put the last name first, behind it a comma.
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

// memberIDs names each member by what the platform tells, first what gradebooks know.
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

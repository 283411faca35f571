package class

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/students"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/result"
)

// Entry is one submission in the class's folder.
type Entry struct {
	ID      string   // unique within the class
	Name    string   // the name of the student or group; "" if unknown
	Email   string   // "" if unknown
	Aliases []string // the platform's other names for the student
	Keys    []string // ids, logins and addresses by which the roster knows the student
	Members []Member // the group's members, if the platform names them; none for a single student
	Program string   // the submission's file or folder name in the class's folder, which the gradebook shows
	Files   []File   // what was handed in, in all attempts; at least one
	LeftOut []string // the names of uploads that were replaced by a later upload of the same file
	Late    string   // the platform's note on lateness; "" if on time or unknown
	// Choice names the program that the instructor wants graded; "" lets isrgrade choose.
	Choice string

	version students.Version
	// idFromName equals ID if that was derived from Program, and the caller has not replaced it; see ids.go.
	idFromName string
	// keptContent is the digest of the files that the last run graded, if the entry stands for those; see unselected.go.
	keptContent  string
	supersededBy string // see [students.Student]
	// sharedID is set if the student has different submissions in several sections of the class. ID then starts with the
	// section's name, as in "tue/501", and sharedID is the plain id, "501".
	sharedID     string
	whyNoProgram string // for an entry of Class.Typed, why there is nothing to grade; "" if the student only typed text

	// storedFileName is the saved result of singleFileName. It is used by [Merge], which has no access
	// to the submitted files, so that Files is nil.
	storedFileName string
}

// PlatformSaysLate is the value of Entry.Late for a submission that the platform marks as late.
const PlatformSaysLate = "late"

// memberIDs returns the id of each member of the group. For a member without an id, it uses the email address or else the
// name.
func (e Entry) memberIDs() []string {
	var ids []string
	for _, member := range e.Members {
		ids = append(ids, cmp.Or(member.ID, member.Email, member.Name))
	}
	return ids
}

// withIdentity returns r with the fields that describe the submission rather than its grade, such as the student's id and
// name, the lateness, and which upload was graded.
func (e Entry) withIdentity(r result.Result) result.Result {
	r.ID, r.Name, r.Members, r.Program = e.ID, e.Name, e.memberIDs(), e.Program
	r.Email, r.Keys = e.Email, e.Keys
	r.Late, r.LeftOut = e.Late, e.LeftOut
	r.Commit = e.version.Commit
	e.recordGradedUpload(&r)
	return r
}

// File is one file, folder or archive of a submission. Its field Path says where it is, and As is the
// name that the student gave it. [Find] also sets its attempt and its lateness.
type File intake.Upload

// indexOfID returns the index of the entry with the given id, or -1.
func indexOfID(entries []Entry, id string) int {
	return slices.IndexFunc(entries, func(e Entry) bool { return e.ID == id })
}

func ids(entries []Entry) []string {
	var ids []string
	for _, entry := range entries {
		ids = append(ids, entry.ID)
	}
	return ids
}

// entryOf converts an output folder's record of a student to an Entry. The entry lacks the paths of the submitted files.
func entryOf(s students.Student) Entry {
	entry := Entry{
		ID: s.ID, sharedID: s.SharedID, Name: s.Name, Members: s.Members, Program: s.Program, Email: s.Email, Keys: s.Keys,
		Aliases: s.Aliases, Late: s.Late, LeftOut: s.LeftOut, Choice: s.Choice, storedFileName: s.SingleFile,
		version: s.Version, supersededBy: s.SupersededBy,
	}
	for _, upload := range s.Uploads {
		entry.Files = append(entry.Files, File(upload))
	}
	return entry
}

func fromStored(rows []students.Student) []Entry {
	var entries []Entry
	for _, row := range rows {
		entries = append(entries, entryOf(row))
	}
	return entries
}

func toStored(entries []Entry) []students.Student {
	rows := make([]students.Student, len(entries))
	for i, e := range entries {
		rows[i] = students.Student{
			ID: e.ID, SharedID: e.sharedID, Name: e.Name, Members: e.Members, Program: e.Program, Email: e.Email, Keys: e.Keys,
			Aliases: e.Aliases, Late: e.Late, LeftOut: e.LeftOut, Choice: e.Choice, SingleFile: e.singleFileName(),
			Version: e.version, SupersededBy: e.supersededBy,
		}
		if len(e.Files) > 1 {
			rows[i].Uploads = e.uploads()
		}
	}
	return rows
}

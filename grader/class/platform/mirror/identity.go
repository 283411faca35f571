package mirror

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"path"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/internal/lists"
)

// This file gives Moodle's users the ids and keys that they have in a download and its worksheet. It does no I/O.

// Earlier is what an output folder knows of a class.
type Earlier struct {
	Out               string
	Submissions, Gone []students.Student // as in the manifest of the last run
	Rows              uploaded.Rows
}

// An Identity is a student under the names that a roster has.
type Identity struct {
	FirstKey    string // by which a worksheet has known the student in place of Number, such as an id number; or ""
	Number      string // the N of "Participant N"; "" while Moodle has none
	User        string // see [downloadname.UserID]
	Name, Email string
}

// Student returns the person as a student without a submission.
func (p Identity) Student() students.Student {
	keys := lists.AppendNew(nil, p.FirstKey, p.Number, p.User, p.Email)
	keys = slices.DeleteFunc(keys, func(key string) bool { return key == "" })
	return students.Student{ID: keys[0], Name: p.Name, Email: p.Email, Keys: keys}
}

// People returns the students of a class by their user ids. An address that several share identifies nobody.
func (e Earlier) People(class *moodle.ClassState) map[int64]Identity {
	firstKeys, owners := map[string]string{}, map[string]int{}
	for _, row := range e.Rows {
		if key := cmp.Or(row.Keys...); key != row.Snapshot.Participant {
			firstKeys[row.Snapshot.Participant] = key
		}
	}
	for _, s := range class.Students {
		owners[strings.ToLower(s.Email)]++
	}
	people := map[int64]Identity{}
	for _, s := range class.Students {
		person := Identity{User: downloadname.UserID(s.UserID), Name: s.FullName}
		if s.Number != 0 {
			person.Number = strconv.FormatInt(s.Number, 10)
			person.FirstKey = firstKeys[person.Number]
		}
		if owners[strings.ToLower(s.Email)] == 1 {
			person.Email = s.Email
		}
		people[s.UserID] = person
	}
	return people
}

// rosterOf returns the roster of a class as CSV. Its key columns are read in the order of [Identity.Student].
func rosterOf(class *moodle.ClassState, people map[int64]Identity) []byte {
	rows := [][]string{{"Identifier", "Full name", "ID number", "Login", "Email address"}}
	if class.TeamSubmission {
		rows[0] = append(rows[0], "Group")
	}
	for _, s := range class.Students {
		p := people[s.UserID]
		row := []string{uploaded.ParticipantKey(p.Number), p.Name, p.FirstKey, p.User, p.Email, groupName(s)}
		rows = append(rows, row[:len(rows[0])])
	}
	var text bytes.Buffer
	_ = csv.NewWriter(&text).WriteAll(rows) // a buffer cannot fail
	return text.Bytes()
}

func groupName(s moodle.Participant) string { return cmp.Or(s.GroupName, "Default group") }

// place returns the id of a student's submission, and the name of its folder. An id that the output folder has given
// stays, although Moodle may have a number for the student by now, or call the default group otherwise.
func (e Earlier) place(class *moodle.ClassState, s moodle.Participant) (id, folder string) {
	const suffix = "_assignsubmission_file"
	known := slices.Concat(e.Submissions, e.Gone)
	user := downloadname.UserID(s.UserID)
	author, number := s.FullName, user
	switch {
	case class.TeamSubmission && s.GroupID == 0:
		id = groupName(s)
		if at := slices.IndexFunc(known, isDefaultGroup); at >= 0 {
			id = known[at].ID
		}
		return id, authorName(id) + suffix
	case class.TeamSubmission:
		author, number = s.GroupName, strconv.FormatInt(s.GroupID, 10)
	case s.Number != 0:
		number = strconv.FormatInt(s.Number, 10)
	}
	if class.IsBlind() && !class.TeamSubmission {
		author = "Participant"
	}
	id = number
	if at := students.Index(known, user); at >= 0 && !known[at].IsAbsent() && !class.TeamSubmission {
		id = user
	}
	return id, authorName(author) + "_" + number + suffix
}

func isDefaultGroup(s students.Student) bool {
	return downloadname.IsDefaultGroup(path.Base(s.Program))
}

// authorName makes a name fit to start that of a folder. Without underscores, it cannot imitate another's number.
func authorName(name string) string {
	return cmp.Or(strings.TrimLeft(safeName(strings.ReplaceAll(name, "_", " ")), ". "), "Student")
}

// checkLinks returns a *refusal.Error unless the numbers in all files that were read before are those of this
// assignment. Names prove nothing, since two students can share one.
func (e Earlier) checkLinks(class *moodle.ClassState) error {
	const remedy = "go on with the files, or give another output folder; " +
		"if only a few submissions are not from this assignment, run batch on the download without them first"
	isKnown := map[string]bool{}
	for _, number := range class.Numbers {
		isKnown[strconv.FormatInt(number, 10)] = true
	}
	for _, row := range e.Rows {
		if number := row.Snapshot.Participant; number != "" && !isKnown[number] && !class.HidesNumbers {
			const problem = "%s has read a worksheet with participant %s, whom this assignment does not have"
			return refusal.New("give each assignment an output folder of its own", problem, e.Out, number)
		}
	}
	if class.TeamSubmission {
		clear(isKnown)
		for _, s := range class.Students {
			isKnown[strconv.FormatInt(s.GroupID, 10)] = true
		}
	}
	for _, s := range e.Submissions {
		item, _, isOfMoodle := downloadname.Moodle(path.Base(s.Program))
		hasOwnID := isOfMoodle && (s.ID == item.ID || downloadname.IsUserID(s.ID) || isDefaultGroup(s))
		mayBeUnlisted := class.TeamSubmission && (class.IsPartial || isDefaultGroup(s))
		if s.IsAbsent() || s.Version.Moodle != "" || hasOwnID && (isKnown[item.ID] || mayBeUnlisted) {
			continue
		}
		return refusal.New(remedy, "%s has graded %q, which cannot be linked to a student or group of %q in Moodle",
			e.Out, s.Program, class.Name)
	}
	return nil
}

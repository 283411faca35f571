package session

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/internal/intake/downloadname"
)

// Without a platform, an id is a name less its extension, or less the prefix that all clones share. A further name can
// change those ids, but decisions and uploaded grades refer to them. So the output folder's ids are permanent.

// AssignIDs gives each submission its permanent id, and sorts them by it. Call it once, before the roster is
// matched with the submissions.
func (m *StoredState) AssignIDs(submissions []collect.Submission) {
	changed := m.changedIDs(submissions)
	if len(changed) == 0 {
		return
	}
	for i, e := range submissions {
		if id, found := changed[e.ID]; found {
			submissions[i].ID = id
			submissions[i].IdFromName = id
		}
	}
	order := downloadname.IDOrder()
	slices.SortStableFunc(submissions, func(a, b collect.Submission) int { return order(a.ID, b.ID) })
}

// changedIDs returns the permanent id of each submission that has another one now, by the latter.
func (m *StoredState) changedIDs(submissions []collect.Submission) map[string]string {
	known := slices.DeleteFunc(slices.Concat(m.Previous.Submissions, m.Previous.Gone), students.Student.IsAbsent)
	permanent, isTaken := map[string]string{}, map[string]bool{}
	assign := func(e collect.Submission, id string) {
		if id != "" && permanent[e.ID] == "" && !isTaken[id] {
			permanent[e.ID] = id
			isTaken[id] = true
		}
	}
	for _, e := range submissions {
		// The output folder cannot store a name that is not UTF-8, but the id has all of its bytes.
		if e.ID != e.IdFromName || len(known) == 0 || !utf8.ValidString(e.Program) {
			assign(e, e.ID)
		}
	}
	// The whole name comes first. After that, ada.py succeeds an ada.c that is gone.
	wholeName := func(s students.Student) string { return s.Program }
	for _, keyOf := range []func(students.Student) string{wholeName, students.Student.Stem} {
		stored := map[string]string{}
		for _, s := range slices.Backward(known) {
			stored[keyOf(s)] = s.ID
		}
		for _, e := range submissions {
			assign(e, stored[keyOf(students.Student{ID: e.ID, Program: e.Program})])
		}
	}
	for _, s := range known {
		isTaken[s.ID] = isTaken[s.ID] || s.HasIDFromName()
	}
	for _, e := range submissions {
		if permanent[e.ID] == "" {
			assign(e, newcomerID(e, known))
			assign(e, path.Base(e.Program))
		}
		for number := 2; permanent[e.ID] == ""; number++ {
			assign(e, fmt.Sprintf("%s (%d)", path.Base(e.Program), number))
		}
	}
	maps.DeleteFunc(permanent, func(found, id string) bool { return found == id })
	return permanent
}

// newcomerID returns the id that a new submission gets unless it is taken. A clone loses the prefix that earlier ones
// have lost, and the shortest if there are several, because a longer one includes the start of some user names.
func newcomerID(e collect.Submission, known []students.Student) string {
	longest := ""
	for _, s := range known {
		user, found := strings.CutPrefix(path.Base(e.Program), s.Prefix())
		if found && s.Prefix() != "" && e.Version.IsOfClone() && len(user) > len(longest) {
			longest = user
		}
	}
	return cmp.Or(longest, e.ID)
}

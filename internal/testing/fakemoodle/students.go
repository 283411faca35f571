package fakemoodle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// A Student is a member of the course.
type Student struct {
	First, Last string // Last is "Example" by default
	Email       string // by default, the first name in lower case at example.com
	IDNumber    string
	Group       string // the group that the student hands in with, if any
	Section     string
	Due         time.Time // an override of the assignment's due date
	Extension   time.Time
	Allocated   bool // the teacher is the student's marker
	Suspended   bool // the enrolment is
	LostFiles   bool // Moodle lists the files of the submission, but cannot find them
	Unconfirmed bool // the account is, so that Moodle gives neither its status nor its gradebook
}

type student struct {
	Student
	id          int
	participant int // the N of "Participant N", or 0 until Moodle has needed it

	workflow      string
	notifications int
	gradebook     string
	gradebookTime time.Time
	locked        bool
	overridden    bool
	rating        int // that of the outcome, or 0
}

// The participant numbers overlap with the user ids, as they do on a small site, but run in the other direction.
const (
	firstUserID      = 5
	firstParticipant = 7
)

// Enroll adds a student, and returns the user id. The first student has 5, the next 6, and so on.
func (s *Site) Enroll(new Student) int {
	defer s.lock()()
	new.Last = cmp.Or(new.Last, "Example")
	new.Email = cmp.Or(new.Email, strings.ToLower(new.First)+"@example.com")
	id := firstUserID + len(s.students)
	s.students = append(s.students, &student{Student: new, id: id})
	s.groupID(new.Group)
	s.groupID(new.Section)
	return id
}

// ChangeStudent edits a student. The function must not call the site.
func (s *Site) ChangeStudent(id int, edit func(*Student)) {
	defer s.lock()()
	edit(&s.mustFind(id).Student)
}

// Reenroll lets a student drop the course and enroll again. The gradebook loses the grade, and the assignment keeps it.
func (s *Site) Reenroll(id int) {
	defer s.lock()()
	s.mustFind(id).gradebook = ""
}

// Participant returns the N of a student's "Participant N". Moodle allocates these numbers only when it first needs
// them, for a worksheet, a zip or blind marking; until then Participant returns 0.
func (s *Site) Participant(id int) int {
	defer s.lock()()
	return s.mustFind(id).participant
}

func (s *Site) allocateParticipants() {
	for _, st := range slices.Backward(s.students) {
		if st.participant == 0 {
			st.participant = firstParticipant + s.participants
			s.participants++
		}
	}
}

func (s *Site) find(id int) *student {
	if i := id - firstUserID; i >= 0 && i < len(s.students) {
		return s.students[i]
	}
	return nil
}

func (s *Site) mustFind(id int) *student {
	st := s.find(id)
	if st == nil {
		panic(fmt.Sprintf("fakemoodle: no student has the user id %d", id))
	}
	return st
}

// groupID returns the id of a group or section, which it creates if necessary. No group has the id 0.
func (s *Site) groupID(name string) int {
	if name == "" {
		return 0
	}
	if !slices.Contains(s.groups, name) {
		s.groups = append(s.groups, name)
	}
	return slices.Index(s.groups, name) + 1
}

// groupsOf returns the ids of a student's group and section, as far as there are any.
func (s *Site) groupsOf(st *student) []int {
	ids := []int{s.groupID(st.Group), s.groupID(st.Section)}
	return slices.DeleteFunc(slices.Compact(ids), func(id int) bool { return id == 0 })
}

// team returns the active students who hand in together with st. All who have no group are one team.
func (s *Site) team(st *student) []*student {
	if !s.settings.Teams {
		return []*student{st}
	}
	return slices.DeleteFunc(slices.Clone(s.students), func(other *student) bool {
		return other.Group != st.Group || s.hides(other)
	})
}

// hides reports whether a student is left out for being suspended.
func (s *Site) hides(st *student) bool {
	return st.Suspended && (!s.settings.ListsSuspended || !s.hasCapability("moodle/course:viewsuspendedusers"))
}

// listed returns the students of the teacher's grading table.
func (s *Site) listed() []*student {
	return slices.DeleteFunc(slices.Clone(s.students), func(st *student) bool {
		return s.hides(st) || !s.inSight(st)
	})
}

func (st *student) name() string { return st.First + " " + st.Last }

// shownName returns the name under which the assignment shows a student.
func (s *Site) shownName(st *student) string {
	if !s.blind() {
		return st.name()
	}
	s.allocateParticipants()
	return fmt.Sprintf("Participant %d", st.participant)
}

// due returns a student's due date with an override, but without an extension.
func (s *Site) due(st *student) time.Time { return cmp.Or(st.Due, s.settings.Due) }

// lateness returns how long after the student's own due date or extension a time is, or 0.
func (s *Site) lateness(st *student, at time.Time) time.Duration {
	deadline := s.due(st)
	if st.Extension.After(deadline) {
		deadline = st.Extension
	}
	if deadline.IsZero() {
		return 0
	}
	return max(0, at.Sub(deadline))
}

package fakemoodle

import (
	"cmp"
	"maps"
	"time"
)

// Files holds the contents of files by their paths, such as "src/leader.c". The site does not check a path, so a
// test can make it send a hostile one.
type Files map[string]string

// Work is what a student hands in. It replaces all that the newest attempt had.
type Work struct {
	Files Files
	Text  string // shown only if the assignment has OnlineText
	Draft bool   // the student has not pressed Submit
	At    time.Time
}

// An owner is whom a submission belongs to: a user, or a group if user is 0. With Teams, each member also has a
// submission of their own, which has the status but never the files.
type owner struct{ user, group int }

// A submission is one attempt.
type submission struct {
	owner
	id, attempt       int
	status            string
	created, modified time.Time
	files             Files
	text              string
}

// HandIn saves a student's work, or with Teams that of the group. The time is the site's, unless work has one.
func (s *Site) HandIn(id int, work Work) {
	defer s.lock()()
	status := "submitted"
	if work.Draft {
		status = "draft"
	}
	s.saveWork(s.mustFind(id), work, status)
}

// RemoveWork empties a student's newest attempt.
func (s *Site) RemoveWork(id int) {
	defer s.lock()()
	st := s.mustFind(id)
	status := "new"
	if s.newest(s.ownerOf(st)).attempt > 0 {
		status = "reopened"
	}
	s.saveWork(st, Work{}, status)
}

// AllowAttempt opens another attempt for a student, if one is left.
func (s *Site) AllowAttempt(id int) {
	defer s.lock()()
	s.addAttempt(s.mustFind(id))
}

func (s *Site) saveWork(st *student, work Work, status string) {
	at := s.now()
	if attempts := s.submissions[s.ownerOf(st)]; len(attempts) > 0 {
		at = s.timeAfter(attempts[len(attempts)-1].modified)
	}
	saved := s.newest(s.ownerOf(st))
	saved.files, saved.text = maps.Clone(work.Files), work.Text
	saved.status, saved.modified = status, cmp.Or(work.At, at)
	s.copyStatusToMembers(st, saved)
}

func (s *Site) copyStatusToMembers(st *student, from *submission) {
	for _, member := range s.team(st) {
		own := s.attempt(owner{user: member.id}, from.attempt)
		own.status, own.modified = from.status, from.modified
	}
}

func (s *Site) addAttempt(st *student) {
	next := s.newest(s.ownerOf(st)).attempt + 1
	if s.settings.Attempts > 0 && next >= s.settings.Attempts {
		return
	}
	reopened := s.attempt(s.ownerOf(st), next)
	reopened.status = "reopened"
	s.copyStatusToMembers(st, reopened)
}

// ownerOf returns the owner of the submission that has a student's files.
func (s *Site) ownerOf(st *student) owner {
	if s.settings.Teams {
		return owner{group: s.groupID(st.Group)}
	}
	return owner{user: st.id}
}

// latest returns an owner's newest attempt, or nil.
func (s *Site) latest(of owner) *submission {
	if attempts := s.submissions[of]; len(attempts) > 0 {
		return attempts[len(attempts)-1]
	}
	return nil
}

// newest is like latest, but creates a first attempt if there is none, as Moodle does whenever it looks for a grade.
func (s *Site) newest(of owner) *submission {
	return s.attempt(of, max(0, len(s.submissions[of])-1))
}

// attempt returns an attempt, and creates it if necessary.
func (s *Site) attempt(of owner, number int) *submission {
	for next := len(s.submissions[of]); next <= number; next++ {
		empty := &submission{owner: of, id: s.newID(), attempt: next, status: "new"}
		empty.created, empty.modified = s.now(), s.now()
		s.submissions[of] = append(s.submissions[of], empty)
	}
	return s.submissions[of][number]
}

// statusOf returns the status of an owner's newest attempt, or "" if there is none.
func (s *Site) statusOf(of owner) string {
	if latest := s.latest(of); latest != nil {
		return latest.status
	}
	return ""
}

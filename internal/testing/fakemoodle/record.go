package fakemoodle

import "maps"

// A Record is what Moodle has about a student.
type Record struct {
	Attempt int    // the newest one, from 0
	Status  string // of that attempt: "new", "draft", "submitted", "reopened", or "" if Moodle has no row for it

	// These are of the newest attempt that has a grade or feedback.
	Grade       string
	Grader      int
	Comment     string
	Files       Files
	Annotations string

	Rating        int    // that of the outcome, or 0
	Gradebook     string // the final grade
	Workflow      string
	Notifications int // how often a form was saved with "Notify student"
}

// Record returns what Moodle has about a student.
func (s *Site) Record(id int) Record {
	defer s.lock()()
	return s.record(s.mustFind(id))
}

func (s *Site) record(st *student) Record {
	r := Record{
		Attempt:       max(0, len(s.submissions[s.ownerOf(st)])-1),
		Status:        s.statusOf(s.ownerOf(st)),
		Rating:        st.rating,
		Gradebook:     st.gradebook,
		Workflow:      st.workflow,
		Notifications: st.notifications,
	}
	for attempt := range r.Attempt + 1 {
		if g := s.grades[gradeKey{st.id, attempt}]; g != nil && (g.points != "" || g.hasText()) {
			r.Grade, r.Grader, r.Comment, r.Files = g.points, g.grader, g.comment, maps.Clone(g.files)
			r.Annotations = g.annotations
		}
	}
	return r
}

// A View is what a student can read on the assignment's page.
type View struct {
	Grade   string // the gradebook's
	Comment string
	Files   Files
}

// Seen returns what a student can read. Blind marking holds back the grade, but not the feedback.
func (s *Site) Seen(id int) View {
	defer s.lock()()
	st := s.mustFind(id)
	if s.settings.HiddenGrades {
		return View{}
	}
	if s.awaitsRelease(st) {
		return View{Grade: st.gradebook}
	}
	r := s.record(st)
	return View{Grade: r.Gradebook, Comment: r.Comment, Files: r.Files}
}

package fakemoodle

import "maps"

// TypeGrade lets the colleague type a grade for a student's newest attempt, or remove it. Like TypeComment and
// AddFeedbackFile, it saves the grading form of that one student, and so can reopen the attempt.
func (s *Site) TypeGrade(id int, points string) {
	s.editForm(id, func(f *form) { f.points = normalized(points) })
}

// TypeComment lets the colleague replace a student's feedback comment.
func (s *Site) TypeComment(id int, html string) {
	s.editForm(id, func(f *form) { f.comment = html })
}

// AddFeedbackFile lets the colleague add a file to a student's feedback.
func (s *Site) AddFeedbackFile(id int, path, content string) {
	s.editForm(id, func(f *form) {
		files := Files{}
		maps.Copy(files, f.files)
		files[path] = content
		f.files = files
	})
}

// RemoveFeedbackFile lets the colleague delete a file from a student's feedback.
func (s *Site) RemoveFeedbackFile(id int, path string) {
	s.editForm(id, func(f *form) {
		f.files = maps.Clone(f.files)
		delete(f.files, path)
	})
}

// Rate lets the colleague rate a student's outcome.
func (s *Site) Rate(id, rating int) {
	s.editForm(id, func(f *form) { f.rating = rating })
}

// Annotate lets the colleague annotate a student's submission as a PDF file.
func (s *Site) Annotate(id int, text string) {
	s.editForm(id, func(f *form) { f.annotations = text })
}

func (s *Site) editForm(id int, edit func(*form)) {
	defer s.lock()()
	st := s.mustFind(id)
	f := s.openForm(st, -1, ColleagueID)
	f.applyToAll, f.notify = false, false
	edit(&f)
	s.saveForm(st, f)
}

// SetWorkflowState sets a student's state in the marking workflow, such as "inreview" or "released".
// Moodle saves the grade of the newest attempt along with it, so this too can use up an attempt.
func (s *Site) SetWorkflowState(id int, state string) {
	defer s.lock()()
	st := s.mustFind(id)
	if st.locked || st.overridden {
		return
	}
	st.workflow = state
	s.updateGradebook(st, s.gradeOf(st, s.newest(s.ownerOf(st)).attempt))
	if s.reopens(st, form{}) {
		s.addAttempt(st)
	}
}

// Reveal reveals the identities under blind marking, which passes the grade of each attempt on to the gradebook.
func (s *Site) Reveal() {
	defer s.lock()()
	s.revealed = true
	for _, st := range s.students {
		for attempt := range s.newest(s.ownerOf(st)).attempt + 1 {
			if g := s.grades[gradeKey{st.id, attempt}]; g != nil {
				s.updateGradebook(st, g)
			}
		}
	}
}

// Lock locks or unlocks a student's grade in the gradebook.
func (s *Site) Lock(id int, locked bool) {
	defer s.lock()()
	st := s.mustFind(id)
	st.locked = locked
	s.passOnGrade(st)
}

// Override types a grade into the gradebook. The empty string ends the override.
func (s *Site) Override(id int, points string) {
	defer s.lock()()
	st := s.mustFind(id)
	st.overridden = points != ""
	st.gradebook, st.gradebookTime = normalized(points), s.now()
	s.passOnGrade(st)
}

// passOnGrade gives the gradebook the grade of a student's newest attempt, if it has one.
func (s *Site) passOnGrade(st *student) {
	if g := s.newestGrade(st); g != nil {
		s.updateGradebook(st, g)
	}
}

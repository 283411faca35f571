package fakemoodle

import (
	"cmp"
	"maps"
	"math"
	"regexp"
	"strconv"
	"time"
)

const released = "released"

type gradeKey struct{ user, attempt int }

// A grade is the grade and the feedback of one attempt.
type grade struct {
	gradeKey
	feedback
	id, grader        int
	isEmptied         bool // somebody has removed the grade, which Moodle stores as null and not as -1
	created, modified time.Time
	uploaded          map[string]time.Time // of each file
}

// feedback is what the grading form shows and saves.
type feedback struct {
	points      string
	comment     string
	files       Files
	annotations string // those in the submission's PDF file
}

func (f feedback) hasText() bool { return f.comment != "" || len(f.files) > 0 || f.annotations != "" }

// A form is a submitted grading form.
type form struct {
	feedback
	grader, attempt int
	workflow        string
	rating          int
	applyToAll      bool
	addAttempt      bool
	notify          bool
}

// openForm returns the grading form of a student's attempt as Moodle fills it in; -1 is the newest attempt.
func (s *Site) openForm(st *student, attempt, grader int) form {
	if attempt < 0 {
		attempt = s.newest(s.ownerOf(st)).attempt
	}
	f := form{
		rating:     st.rating,
		feedback:   s.gradeOf(st, attempt).feedback,
		grader:     grader,
		attempt:    attempt,
		workflow:   st.workflow,
		applyToAll: true,
		notify:     !s.settings.NoNotifications && !s.settings.Workflow,
	}
	if f.comment == "" && s.settings.InlineComments {
		f.comment = s.attempt(s.ownerOf(st), attempt).text
	}
	f.comment = cleaned(f.comment)
	return f
}

var unsafeTags = regexp.MustCompile(`</?(details|iframe)[^>]*>`)

// cleaned returns HTML as Moodle's cleaner leaves it.
func cleaned(html string) string { return unsafeTags.ReplaceAllString(html, "") }

// gradeOf returns the grade of a student's attempt, and creates an empty one if necessary.
func (s *Site) gradeOf(st *student, attempt int) *grade {
	key := gradeKey{st.id, attempt}
	if s.grades[key] == nil {
		modified := s.attempt(s.ownerOf(st), attempt).modified
		s.grades[key] = &grade{gradeKey: key, id: s.newID(), grader: -1, created: s.now(), modified: modified}
	}
	return s.grades[key]
}

// newestGrade returns the grade of a student's newest attempt, or nil.
func (s *Site) newestGrade(st *student) *grade {
	return s.grades[gradeKey{st.id, max(0, len(s.submissions[s.ownerOf(st)])-1)}]
}

// saveForm saves a grading form. With applyToAll, each member gets all of it, also the fields that were not edited.
func (s *Site) saveForm(st *student, f form) {
	members := []*student{st}
	if f.applyToAll {
		members = s.team(st)
	}
	isNewest := f.attempt == s.newest(s.ownerOf(st)).attempt
	reopen := false
	for _, member := range members {
		if s.applyForm(member, f) && isNewest {
			s.updateGradebook(member, s.gradeOf(member, f.attempt))
			reopen = reopen || s.reopens(member, f)
		}
	}
	if reopen {
		s.addAttempt(st)
	}
}

// applyForm stores a form for one student, and reports whether there is a grade or new feedback. The feedback is
// stored even if the grade is locked or overridden.
func (s *Site) applyForm(st *student, f form) bool {
	g := s.gradeOf(st, f.attempt)
	hadGrade, isFrozen := g.points != "", s.isFrozen(st)
	if !st.locked && !st.overridden {
		st.workflow, st.rating = f.workflow, f.rating
	}
	if !isFrozen {
		g.isEmptied = f.points == "" && (hadGrade || g.isEmptied)
		g.points = f.points
	}
	edited := g.comment != f.comment || g.annotations != f.annotations || !maps.Equal(g.files, f.files)
	g.comment, g.annotations = f.comment, f.annotations
	s.saveFiles(g, f.files)
	if f.notify && !s.awaitsRelease(st) {
		st.notifications++
	}
	if !hadGrade && g.points == "" && !edited && !f.addAttempt {
		return false
	}
	g.grader, g.modified = f.grader, s.timeAfter(g.modified)
	return true
}

// saveFiles replaces the feedback files, unless they are the same. It then drops those above the course's limit.
func (s *Site) saveFiles(g *grade, files Files) {
	if maps.Equal(g.files, files) {
		return
	}
	saved, uploaded := Files{}, map[string]time.Time{}
	for name, content := range files {
		if limit := s.settings.MaxBytes; limit > 0 && len(content) > limit {
			continue
		}
		saved[name], uploaded[name] = content, g.uploaded[name]
		if old, exists := g.files[name]; !exists || old != content {
			uploaded[name] = s.timeAfter(g.modified)
		}
	}
	g.files, g.uploaded = saved, uploaded
}

// isFrozen reports whether a student's grade cannot be changed.
func (s *Site) isFrozen(st *student) bool {
	isFinal := st.workflow == released || st.workflow == "readyforrelease"
	return st.locked || st.overridden || s.settings.LocksReleased && isFinal
}

func (s *Site) reopens(st *student, f form) bool {
	switch s.settings.reopenMethod() {
	case "manual":
		return f.addAttempt
	case "untilpass":
		return st.gradebook != "" && number(st.gradebook) < s.settings.Pass
	}
	return true
}

func (s *Site) awaitsRelease(st *student) bool { return s.settings.Workflow && st.workflow != released }

func (s *Site) updateGradebook(st *student, g *grade) {
	if s.blind() || st.locked || st.overridden {
		return
	}
	st.gradebook, st.gradebookTime = g.points, g.modified
	if s.awaitsRelease(st) {
		st.gradebook = ""
	}
	if st.gradebook != "" {
		st.gradebook = decimal(min(number(g.points)*s.settings.Factor+s.settings.Offset, s.settings.Max))
	}
	handedIn := s.attempt(s.ownerOf(st), g.attempt).modified
	if st.gradebook != "" && s.lateness(st, handedIn) > 0 {
		st.gradebook = decimal(max(0, number(st.gradebook)-s.settings.Max*s.settings.LatePenalty/100))
	}
}

// gradingStatus returns the state of the workflow, or else whether the newest attempt has a grade.
func (s *Site) gradingStatus(st *student) string {
	if s.settings.Workflow {
		return cmp.Or(st.workflow, "notmarked")
	}
	if g := s.newestGrade(st); g != nil && g.points != "" {
		return "graded"
	}
	return "notgraded"
}

// number returns the value of a grade, or -1 if there is none.
func number(points string) float64 {
	value, err := strconv.ParseFloat(points, 64)
	if err != nil {
		return -1
	}
	return value
}

// decimal returns a grade as text, rounded to the five decimals that Moodle stores.
func decimal(value float64) string {
	return strconv.FormatFloat(math.Round(value*1e5)/1e5, 'f', -1, 64)
}

// normalized returns a typed grade in its shortest form.
func normalized(points string) string {
	if points == "" {
		return ""
	}
	return decimal(number(points))
}

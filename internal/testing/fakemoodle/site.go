// Package fakemoodle is a Moodle site for tests, with one course, one assignment and one teacher who can log in.
// It listens on loopback, and behaves as Moodle 5.1 does, also where that is surprising.
//
// A test sets up a class and plays its part through the methods of [Site], or through [ScriptCommand] in a script.
// All methods are safe for concurrent use, and may be called from a [Hook]. They panic on a user id that
// [Site.Enroll] did not return.
//
// A grade is passed as text, in its shortest decimal form, such as "79.09" or "100". The empty string is no grade.
package fakemoodle

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"time"
)

// These are the teacher's login, and the user ids of the two people who can grade.
const (
	Username    = "tess"
	Password    = "correct horse"
	TeacherID   = 3
	ColleagueID = 4
)

// The ids differ from each other, so that a client that confuses two of them fails.
const (
	CourseID     = 2
	AssignmentID = 7
	contextID    = 23
)

// Settings are those of the site and its assignment. The zero value is an assignment of 100 points with one
// attempt, file submissions, feedback files and no due date.
type Settings struct {
	Module int    // the id in the assignment's address; 42 by default
	Folder string // the site's path on its server, such as "/moodle"; it cannot be changed later

	Release string // "5.1.10" by default; one before 5 has no late penalties

	Max       float64
	Due       time.Time
	CutOff    time.Time
	TimeLimit int  // in seconds
	Scale     bool // the grade is a scale, and not points
	Rubric    bool
	Teams     bool // students hand in as groups
	Attempts  int  // the most attempts, or -1 for no limit
	// Reopen says when a grade opens another attempt: "automatic" (the default if there are several), "manual",
	// or "untilpass", which does so below Pass.
	Reopen   string
	Pass     float64
	Blind    bool // see also [Site.Reveal]
	Workflow bool
	// Allocation shows a non-editing teacher only the students with [Student.Allocated].
	Allocation bool
	// LocksReleased keeps a grade that is released, or ready for release, from being changed, as Moodle 5.3 does.
	LocksReleased bool
	// LatePenalty is the percentage of Max that the gradebook deducts for late work. An empty attempt counts as handed
	// in when it was opened.
	LatePenalty  float64
	SubmitButton bool    // students must press Submit; see [Work.Draft]
	Outcome      bool    // the grading form also has a rating; see [Site.Rate]
	Factor       float64 // by which the gradebook multiplies a grade; 1 by default
	Offset       float64 // what it then adds, up to Max

	OnlineText      bool
	NoFeedbackFiles bool
	NoNotifications bool // "Notify students" is off by default
	HiddenGrades    bool // the gradebook hides the grades from the students
	NoGradeColumn   bool // the course's user report leaves out the column Grade
	InlineComments  bool // a student's online text becomes the comment, unless there is one
	MaxBytes        int  // the course's limit on a file; saving a form drops a larger one
	MaxCalls        int  // a proxy gives up on a request with more calls

	// Section has the teacher's sections, separated by commas. With one, she may not access all groups.
	Section string
	// A group mode is "none", "separate" or "visible". That of the assignment is "separate" if only Section is set.
	GroupMode, CourseGroupMode string
	ForcesGroupMode            bool // that of the course applies to the assignment too
	AllGroups                  bool // the teacher may access all groups, despite Section or NonEditing
	SeesSuspended              bool // the same for viewing suspended users

	StatusFilter   bool // the teacher has left the filter "Not submitted" on in the browser
	ListsSuspended bool // the teacher has once ticked "Include suspended participants"
	NonEditing     bool // the teacher has the role "Non-editing teacher"
	NoRights       bool // the user who logs in is a student
	ServiceOff     bool
	SingleSignOn   bool // the password is refused; see [Site.LaunchLink]
}

func (s *Settings) setDefaults() {
	s.Module = cmp.Or(s.Module, 42)
	s.Max = cmp.Or(s.Max, 100)
	s.Attempts = cmp.Or(s.Attempts, 1)
	s.Factor = cmp.Or(s.Factor, 1)
	s.Release = cmp.Or(s.Release, "5.1.10")
}

func (s *Settings) reopenMethod() string {
	if s.Attempts == 1 {
		return cmp.Or(s.Reopen, "untilpass")
	}
	return cmp.Or(s.Reopen, "automatic")
}

// A Site is a running fake Moodle.
type Site struct {
	URL    string // the site's address, without a slash at the end
	server *httptest.Server

	mu       sync.Mutex
	settings Settings
	revealed bool
	frozen   time.Time // the time that SetTime gave, if any
	offset   time.Duration
	token    string
	expired  string // a token that has expired, and has not been used since
	lastID   int    // the id of the newest submission, grade or draft

	students     []*student
	groups       []string // a group's id is its index plus 1
	participants int      // how many participant numbers have been allocated
	submissions  map[owner][]*submission
	grades       map[gradeKey]*grade
	drafts       map[int]Files

	givesRawText bool // the present call asks for texts as they are stored

	requests      []Request
	before, after Hook
}

// Start starts a site without students. The caller must close it.
func Start(settings Settings) *Site {
	settings.setDefaults()
	s := &Site{
		settings:    settings,
		token:       newToken(),
		submissions: map[owner][]*submission{},
		grades:      map[gradeKey]*grade{},
		drafts:      map[int]Files{},
	}
	s.server = httptest.NewServer(http.StripPrefix(settings.Folder, http.HandlerFunc(s.serve)))
	s.URL = s.server.URL + settings.Folder
	return s
}

// Close stops the site.
func (s *Site) Close() { s.server.Close() }

// lock locks the site, and returns the function that unlocks it.
func (s *Site) lock() func() {
	s.mu.Lock()
	return s.mu.Unlock
}

// Address returns the address of the assignment's page.
func (s *Site) Address() string {
	defer s.lock()()
	return fmt.Sprintf("%s/mod/assign/view.php?id=%d", s.URL, s.settings.Module)
}

// Change edits the settings. The function must not call the site.
func (s *Site) Change(edit func(*Settings)) {
	defer s.lock()()
	edit(&s.settings)
	s.settings.setDefaults()
}

// Token returns the teacher's valid token, which is also what a login gives.
func (s *Site) Token() string {
	defer s.lock()()
	return s.token
}

// ExpireToken makes the teacher's token invalid. The next login gives another one.
func (s *Site) ExpireToken() {
	defer s.lock()()
	s.expired, s.token = s.token, newToken()
}

func newToken() string {
	var random [16]byte
	rand.Read(random[:])
	return hex.EncodeToString(random[:])
}

// Now returns the site's time, which is the machine's until SetTime or Advance is called.
func (s *Site) Now() time.Time {
	defer s.lock()()
	return s.now()
}

// SetTime stops the site's clock at a time.
func (s *Site) SetTime(now time.Time) {
	defer s.lock()()
	s.frozen, s.offset = now, 0
}

// Advance moves the site's clock forward.
func (s *Site) Advance(by time.Duration) {
	defer s.lock()()
	s.offset += by
}

func (s *Site) now() time.Time {
	return cmp.Or(s.frozen, time.Now()).Add(s.offset).Truncate(time.Second).UTC()
}

// timeAfter returns the time of a change to something that was last changed at previous. Moodle counts in seconds,
// and tests are faster than people, so each change takes at least one second.
func (s *Site) timeAfter(previous time.Time) time.Time {
	if now := s.now(); now.After(previous) {
		return now
	}
	return previous.Add(time.Second)
}

func (s *Site) newID() int {
	s.lastID++
	return s.lastID
}

func (s *Site) blind() bool { return s.settings.Blind && !s.revealed }

// unix returns a time as Moodle stores it, with 0 for none.
func unix(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.Unix()
}

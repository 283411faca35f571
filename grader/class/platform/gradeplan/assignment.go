package gradeplan

import (
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// An Assignment is what a platform says about one assignment. A sheet and a web service both give this.
type Assignment struct {
	Max       result.Points // 0 if the platform states none
	Features  Features
	Students  []Recipient
	Directory Directory
}

// Features are the differences between platforms that the plan must respect.
type Features struct {
	// ShowsWork is set if the platform normally tells [Status.Work] and [Status.Due], and ShowsEnrollment if it tells
	// [Status.Enrollment]. A student gets no zero while such a fact is unknown.
	ShowsWork, ShowsEnrollment bool
	// ShowsLockedGrades is set if the grade of a locked student is the one that counts. Otherwise it may be another.
	ShowsLockedGrades bool
	// HidesPenalty is set if the platform may deduct points for late work without showing that in the grade.
	HidesPenalty bool
	// HasScale is set if the assignment takes words instead of points, and EnforcesMax if it takes no bonus.
	HasScale, EnforcesMax bool
	// IsOwnList is set if no platform holds the grades, so that a zero must be written every time. IsRoster is set if
	// that list does not even show the grades that were written before.
	IsOwnList, IsRoster bool
	// HasNoDates is set if nothing tells an old view of the grades from a new one. The history then keeps the grades
	// that somebody has set by hand, so that an old view cannot undo them.
	HasNoDates bool
	// Attempts is nil if the platform does not show these settings, nor the number of an attempt.
	Attempts *AttemptRules
}

// A Recipient is one person who gets a grade. Each member of a group is one.
type Recipient struct {
	// Ref has the student's name and keys, and what the [History] is to keep about the work. The plan sets its ID.
	Ref uploaded.Row
	// ShownID is the first key as the platform writes it, by which the user may name the student too.
	ShownID string
	Status  Status
	// Version is opaque, and changes with the work or the attempt. It is "" if the platform does not tell.
	Version string
	Grade   uploaded.Grade

	IsLocked bool // the grade cannot be changed
	IsStaff  bool // the person need not hand anything in
	// NeedsOwnWrite is set for all members of a group if the platform cannot take one grade for them together.
	NeedsOwnWrite bool
	// Section is the student's part of the course as the platform names it, or "". Sections has each part of that name.
	Section  string
	Sections []string
	// MayBeOld is set if the platform has shown the student since it showed Grade.
	MayBeOld bool
	// IsOutdated is set if the platform is known to have had a later grade than Grade.
	IsOutdated bool
}

// isBlank reports whether the platform shows nothing at all in place of the grade.
func (s Recipient) isBlank() bool {
	return s.Grade.Points == nil && s.Grade.Text == "" && !s.Status.NeedsGrade
}

// Has reports whether the student's grade is the given points, at the platform's precision.
func (s Recipient) Has(points result.Points) bool {
	return s.Grade.Points != nil && s.Grade.Agrees(points, s.Grade.Max)
}

// A Directory finds the students of an [Assignment], by their indices. It does no I/O.
type Directory interface {
	// Match returns a match for each author of a submission, or one for its whole group.
	Match(Authorship) []Match
	// Find returns the students who may be a person of whom only an id and perhaps a name are known.
	Find(students.Person) (found []int, isExact bool)
}

// An Authorship says who has handed in a piece of work, which need not have a result.
type Authorship struct {
	ID, Name, Email string
	Keys            []string // further ids and logins, which a roster supplied
	Members         []string // the ids of a group's members
	Program         string   // the name of the file or folder
	IsFile          bool
}

// A Match says which students an author is.
type Match struct {
	ID       string // the author's
	Students []int  // none if the author is unknown
	// Likely has the students whom the work of an unknown author names. Possible has all whose work it may be.
	Likely, Possible []int
	// MayBeAnybodys is set if nothing narrows down an unknown author, and MayBeOfGroup if further authors are unknown.
	MayBeAnybodys, MayBeOfGroup bool
	// Note and Advice are for the instructor, if the match has failed or is doubtful. The plan only passes them on.
	Note, Advice string
}

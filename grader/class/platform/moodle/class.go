package moodle

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"html"
	"slices"
	"time"
)

// A ClassState is an assignment with the students whom the teacher may grade.
type ClassState struct {
	Assignment
	Address  Address
	Students []Participant // in the order of their user ids
	Numbers  []int64       // all values of [Participant.Number], also those of students who are not listed
	// HidesNumbers is set if the teacher may not read the numbers, as a non-editing one may not.
	HidesNumbers bool
}

// A Participant is a student of an assignment. Under blind marking, the name is "Participant N", and there is no
// address.
type Participant struct {
	UserID                    int64 `json:"id"`
	FullName                  string
	Email, UserName, IDNumber string // "" if the site hides them from teachers
	// GroupID is the group in which the student hands in. Students who are in none, or in several, share the group 0.
	GroupID   int64
	GroupName string
	Submitted Flag // see [Participant.HasSubmitted]
	// IsSuspended is about the account and the enrolment. Whether such students are listed at all depends on a
	// preference of the teacher.
	IsSuspended         Flag  `json:"-"`
	HasSuspendedAccount bool  `json:"suspended"`
	RecordID            int64 // under blind marking, Number or -1

	// Number is the N of "Participant N" in Moodle's downloads. It is 0 while Moodle has none, or hides it.
	Number        int64            `json:"-"`
	Newest        SubmissionRecord `json:"-"` // the student's or group's newest attempt, which may be empty
	Work          SubmissionRecord `json:"-"` // the newest attempt that has work, or the zero value
	Extension     time.Time        `json:"-"` // zero for none
	WorkflowState string           `json:"-"`
	Status        SubmissionStatus `json:"-"` // read for each reopened attempt, and otherwise the zero value
	// Refusal says why Moodle does not tell all about this student, whose work and grades are then unknown.
	Refusal error `json:"-"`
}

// HasSubmitted reports whether Moodle calls any attempt submitted, even if that has nothing that isrgrade can read.
func (s Participant) HasSubmitted() Flag {
	isSubmitted := func(a Attempt) bool { return a.Submission.Status == "submitted" }
	if s.Newest.Status == "submitted" || slices.ContainsFunc(s.Status.Previous, isSubmitted) {
		return Yes
	}
	return s.Submitted
}

// IsUnreleased reports whether a marking workflow keeps the student's grade and feedback back.
func (s Participant) IsUnreleased(a Assignment) bool {
	return a.MarkingWorkflow && s.WorkflowState != "released"
}

// MayHideGrade reports whether Moodle would leave out a grade of the student. While it keeps grades back, it lists only
// those of a group's members who have a submission record of their own. One who has joined the group later has none.
func (s Participant) MayHideGrade(a Assignment) bool {
	isKeptBack := a.IsBlind() || s.IsUnreleased(a)
	return a.TeamSubmission && isKeptBack && (!s.Work.HasWork() || s.Status.LacksOwnRecord)
}

// With returns the student with the attempts and the extension of a newer status.
func (s Participant) With(status SubmissionStatus) Participant {
	s.Newest = status.Newest.Submission
	s.Work = status.Work().Submission
	s.Extension = status.Extension
	s.WorkflowState = status.GradingStatus
	s.Status = status
	return s
}

// Class reads the assignment of a course module and its students. That takes eight requests, one more for each 100
// students whose attempt was reopened, and a few more if the assignment has a group mode.
func (c *Client) Class(ctx context.Context, module int64) (*ClassState, error) {
	a, err := c.Assignment(ctx, module)
	if err != nil {
		return nil, err
	}
	class := &ClassState{Assignment: a, Address: Address{c.site, module}}
	type step func(context.Context, *ClassState) error
	for _, step := range []step{c.readStudents, c.readSuspensions, c.readFlags, c.readWork} {
		if err := step(ctx, class); err != nil {
			return nil, err
		}
	}
	return class, nil
}

// readStudents lists the participants. A teacher who is limited to some groups must ask for each of them.
func (c *Client) readStudents(ctx context.Context, class *ClassState) error {
	groups := []group{{}} // stands for everybody
	if class.IsPartial {
		groups = class.groups
	}
	for _, group := range groups {
		students, err := c.participants(ctx, class.Assignment, group.ID)
		if err != nil {
			return err
		}
		for _, student := range students {
			student.GroupName = html.UnescapeString(student.GroupName)
			student.Number = max(student.RecordID, 0)
			class.Students = append(class.Students, student)
		}
	}
	if len(class.Students) == 0 && class.Part() != "" {
		return fmt.Errorf("%w: %s", ErrNoStudents, class.Part())
	}
	if len(class.Students) == 0 {
		return ErrNoStudents
	}
	slices.SortFunc(class.Students, func(a, b Participant) int { return cmp.Compare(a.UserID, b.UserID) })
	class.Students = slices.CompactFunc(class.Students, func(a, b Participant) bool { return a.UserID == b.UserID })
	return nil
}

// readSuspensions finds out whose enrolment is suspended, or has ended.
func (c *Client) readSuspensions(ctx context.Context, class *ClassState) error {
	flags, ofOthers, err := c.suspensions(ctx, class.Assignment)
	for i := range class.Students {
		s := &class.Students[i]
		s.IsSuspended = cmp.Or(flags[s.UserID], ofOthers)
		if s.HasSuspendedAccount {
			s.IsSuspended = Yes
		}
	}
	return unlessRefusal(err)
}

// suspensions returns whether some users are suspended, and whether the other participants are.
func (c *Client) suspensions(ctx context.Context, a Assignment) (flags map[int64]Flag, ofOthers Flag, err error) {
	type users []struct{ ID int64 }
	each := func(all users, flag Flag) map[int64]Flag {
		flags := map[int64]Flag{}
		for _, user := range all {
			flags[user.ID] = flag
		}
		return flags
	}
	only := args{"courseid": a.Course, "options[0][name]": "onlysuspended", "options[0][value]": 1}
	fields := args{"options[1][name]": "userfields", "options[1][value]": "id"}
	suspended, err := c.read[users](ctx, "core_enrol_get_enrolled_users", only, fields)
	if err == nil {
		return each(suspended, Yes), No, nil
	}
	if !errors.Is(err, ErrNoRights) { // A non-editing teacher may not ask that.
		return nil, Unknown, err
	}
	seesSuspended, err := c.hasCapability(ctx, a, "moodle/course:viewsuspendedusers")
	if err != nil {
		return nil, Unknown, err
	}
	if !seesSuspended {
		return nil, No, nil
	}
	// This list also lacks the students of other groups, and everybody while Moodle computes the gradebook.
	arguments := args{"courseid": a.Course, "onlyactive": 1}
	active, err := c.read[struct{ Users users }](ctx, "core_grades_get_gradable_users", arguments)
	return each(active.Users, No), Unknown, err
}

// readFlags adds the participants' numbers, the extensions and the states of the workflow.
func (c *Client) readFlags(ctx context.Context, class *ClassState) error {
	numbers, err := c.list(ctx, "mod_assign_get_user_mappings", class.Assignment)
	class.HidesNumbers = errors.Is(err, ErrNoRights)
	if err != nil && !class.HidesNumbers {
		return err
	}
	flags, err := c.list(ctx, "mod_assign_get_user_flags", class.Assignment)
	if err != nil {
		return err
	}
	for _, mapping := range numbers.Mappings {
		class.Numbers = append(class.Numbers, mapping.ID)
		if student := class.Student(mapping.UserID); student != nil {
			student.Number = mapping.ID
		}
	}
	for _, flag := range flags.UserFlags {
		if student := class.Student(flag.UserID); student != nil {
			student.Extension = flag.ExtensionDueDate
			student.WorkflowState = flag.WorkflowState
		}
	}
	return nil
}

// Student returns the student with a user id, or nil.
func (class *ClassState) Student(user int64) *Participant {
	byID := func(s Participant, user int64) int { return cmp.Compare(s.UserID, user) }
	if at, isFound := slices.BinarySearchFunc(class.Students, user, byID); isFound {
		return &class.Students[at]
	}
	return nil
}

// readWork adds the submissions. Moodle lists only the newest attempts, so it asks for the status of each student whose
// work may be in an older one, and of each who has submitted, but has no work in the list.
func (c *Client) readWork(ctx context.Context, class *ClassState) error {
	listed, err := c.list(ctx, "mod_assign_get_submissions", class.Assignment)
	if err != nil {
		return err
	}
	type owner struct{ user, group int64 }
	newest := map[owner]SubmissionRecord{}
	for _, submission := range listed.Submissions {
		newest[owner{submission.UserID, submission.GroupID}] = submission
	}
	var unclear []int64
	for i := range class.Students {
		student := &class.Students[i]
		student.Newest = newest[owner{user: student.UserID}]
		if class.TeamSubmission {
			student.Newest = newest[owner{group: student.GroupID}]
		}
		if student.Newest.HasWork() {
			student.Work = student.Newest
		} else if student.Newest.Attempt > 0 || student.Submitted == Yes {
			unclear = append(unclear, student.UserID)
		}
	}
	r, err := c.Read(ctx, class.Assignment, Query{Statuses: unclear})
	for _, user := range unclear {
		student := class.Student(user)
		student.Refusal = r.Refusals[user]
		if status, isRead := r.Statuses[user]; isRead {
			*student = student.With(status)
		}
	}
	return err
}

package moodle

import (
	"context"
	"errors"
	"slices"
	"time"
)

// An Attempt is a submission with the grade and feedback that one student has for it.
type Attempt struct {
	Submission      SubmissionRecord
	Grade           Grade // the zero value if there is none
	FeedbackPlugins plugins
}

// FeedbackFiles returns the feedback files of all teachers.
func (a Attempt) FeedbackFiles() []File { return a.FeedbackPlugins.files() }

// Comment returns the HTML of the feedback comment, or "".
func (a Attempt) Comment() string { return a.FeedbackPlugins.text("comments") }

// A Status is all that Moodle tells about one student's attempts. Moodle leaves out the grade and feedback of the
// newest attempt while the student cannot see them, as before a marking workflow has released them.
type Status struct {
	Newest        Attempt // of the group, in a group's assignment
	Previous      []Attempt
	Extension     time.Time // zero for none
	GradingStatus string    // "graded", "notgraded", or the state of the marking workflow
}

// Work returns the newest attempt that has work, or the zero value. A reopened attempt is empty.
func (s Status) Work() (work Attempt) {
	for _, attempt := range slices.Concat(s.Previous, []Attempt{s.Newest}) {
		if attempt.Submission.HasWork() && attempt.Submission.Attempt >= work.Submission.Attempt {
			work = attempt
		}
	}
	return work
}

// Statuses reads the status of each user, with one request for 100 users.
func (c *Client) Statuses(ctx context.Context, a Assignment, users ...int64) (map[int64]Status, error) {
	type replies struct {
		LastAttempt *struct {
			Submission, TeamSubmission SubmissionRecord
			ExtensionDueDate           time.Time
			GradingStatus              string
		}
		Feedback struct {
			Grade   Grade
			Plugins plugins
		}
		PreviousAttempts []Attempt
	}
	all, err := c.readEach[replies](ctx, "mod_assign_get_submission_status", args{"assignid": a.ID}, users)
	if err != nil {
		return nil, err
	}
	statuses := map[int64]Status{}
	for user, reply := range all {
		last := reply.LastAttempt
		if last == nil {
			return nil, c.errorOf(ErrBadReply, "a student's status lacks the last attempt")
		}
		if owner := last.Submission.UserID; owner != 0 && owner != user {
			return nil, c.errorOf(ErrBadReply, "a status is not that of its student")
		}
		newest := Attempt{last.Submission, reply.Feedback.Grade, reply.Feedback.Plugins}
		if a.TeamSubmission {
			newest.Submission = last.TeamSubmission
		}
		statuses[user] = Status{newest, reply.PreviousAttempts, last.ExtensionDueDate, last.GradingStatus}
	}
	return statuses, nil
}

// DueDates reads each student's own due date, with one request for 100 students. That is the extension, or else the
// override, or else the assignment's date; it is zero if there is none. After an error such as [ErrFilteredOut], the
// map has the dates that could be read.
func (c *Client) DueDates(ctx context.Context, a Assignment, students ...Student) (map[int64]time.Time, error) {
	dates := map[int64]time.Time{}
	var users []int64
	for _, student := range students {
		if student.Extension.IsZero() {
			users = append(users, student.UserID)
		} else {
			dates[student.UserID] = student.Extension
		}
	}
	type participant struct {
		ID      int64
		DueDate time.Time
	}
	arguments := args{"assignid": a.ID, "embeduser": 0}
	all, err := c.readEach[participant](ctx, "mod_assign_get_participant", arguments, users)
	for user, reply := range all {
		if reply.ID != user {
			return nil, errors.Join(err, c.errorOf(ErrBadReply, "a due date is not that of its student"))
		}
		dates[user] = reply.DueDate
	}
	return dates, err
}

// WhyNoZero returns why a student's own due date forbids a zero for missing work, or "".
func WhyNoZero(a Assignment, due, now time.Time) string {
	switch {
	case due.After(now):
		return "the student has time until " + due.Local().Format("2 January 2006, 15:04 MST")
	case due.IsZero() && !a.DueDate.IsZero():
		return "an override has switched the student's due date off"
	}
	return ""
}

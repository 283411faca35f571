package moodle

import (
	"cmp"
	"context"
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

// Comment returns the feedback comment as Moodle stores it, or the zero value.
func (a Attempt) Comment() Text { return a.FeedbackPlugins.text("comments") }

// IsAnnotated reports whether a teacher has annotated the submission as a PDF file.
func (a Attempt) IsAnnotated() bool { return a.FeedbackPlugins.filesOf("editpdf", "download") != nil }

// A SubmissionStatus is all that Moodle tells about one student's attempts. Moodle leaves out the grade and feedback of
// the newest attempt while the student cannot see them, as before a marking workflow has released them.
type SubmissionStatus struct {
	Newest        Attempt // of the group, in a group's assignment
	Previous      []Attempt
	Extension     time.Time // zero for none
	GradingStatus string    // "graded", "notgraded", or the state of the marking workflow
	// LacksOwnRecord is set if only the student's group has a record of the newest attempt.
	LacksOwnRecord bool
}

// Work returns the newest attempt that has work, or the zero value. A reopened attempt is empty.
func (s SubmissionStatus) Work() (work Attempt) {
	for _, attempt := range slices.Concat(s.Previous, []Attempt{s.Newest}) {
		if attempt.Submission.HasWork() && attempt.Submission.Attempt >= work.Submission.Attempt {
			work = attempt
		}
	}
	return work
}

// Attempt returns the attempt with a number, or else the newest.
func (s SubmissionStatus) Attempt(number int) Attempt {
	for _, earlier := range s.Previous {
		if earlier.Submission.Attempt == number {
			return earlier
		}
	}
	return s.Newest
}

func (c *Client) statusCall(a Assignment, user int64, into *Readings) bundledCall {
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
	use := func(reply replies) error {
		last := reply.LastAttempt
		if last == nil {
			into.Refusals[user] = c.errorOf(ErrRefused, "the student's status lacks the last attempt")
			return nil
		}
		if owner := last.Submission.UserID; owner != 0 && owner != user {
			return c.errorOf(ErrBadReply, "a status is not that of its student")
		}
		newest := Attempt{last.Submission, reply.Feedback.Grade, reply.Feedback.Plugins}
		if a.TeamSubmission {
			newest.Submission = last.TeamSubmission
		}
		into.Statuses[user] = SubmissionStatus{
			Newest: newest, Previous: reply.PreviousAttempts,
			Extension: last.ExtensionDueDate, GradingStatus: last.GradingStatus,
			LacksOwnRecord: last.Submission.UserID == 0 || last.Submission.Attempt != newest.Submission.Attempt,
		}
		return nil
	}
	return c.about(user, "mod_assign_get_submission_status", args{"assignid": a.ID}, into.Refusals, use)
}

func (c *Client) dueDateCall(a Assignment, user int64, into *Readings) bundledCall {
	type participant struct {
		ID                  int64
		DueDate, CutOffDate time.Time
	}
	use := func(reply participant) error {
		if reply.ID != user {
			return c.errorOf(ErrBadReply, "a due date is not that of its student")
		}
		into.Overrides[user] = Dates{reply.DueDate, reply.CutOffDate}
		return nil
	}
	arguments := args{"assignid": a.ID, "embeduser": 0}
	return c.about(user, "mod_assign_get_participant", arguments, into.DueRefusals, use)
}

// Dates are a student's own due date, and the date after which Moodle takes no work. A zero time stands for none.
type Dates struct{ Due, CutOff time.Time }

// DatesOf returns a student's own dates, and reports whether they were read. An extension postpones both.
func (r Readings) DatesOf(s Participant) (dates Dates, isKnown bool) {
	dates, isKnown = r.Overrides[s.UserID]
	extended := func(date time.Time) time.Time {
		if !date.IsZero() && s.Extension.After(date) {
			return s.Extension
		}
		return date
	}
	return Dates{extended(dates.Due), extended(dates.CutOff)}, isKnown
}

// DueDates reads each student's own dates; see [Readings.DatesOf]. For those that cannot be read, causes says why.
func (c *Client) DueDates(
	ctx context.Context, a Assignment, students ...Participant,
) (dates map[int64]Dates, causes map[int64]error, err error) {
	var q Query
	for _, student := range students {
		q.DueDates = append(q.DueDates, student.UserID)
	}
	r, err := c.Read(ctx, a, q)
	if IsLost(err) {
		return nil, nil, err
	}
	dates, causes = map[int64]Dates{}, map[int64]error{}
	for _, student := range students {
		if own, isKnown := r.DatesOf(student); isKnown {
			dates[student.UserID] = own
		} else {
			causes[student.UserID] = cmp.Or(r.DueRefusals[student.UserID], err)
		}
	}
	return dates, causes, c.explainFiltered(ctx, a, causes)
}

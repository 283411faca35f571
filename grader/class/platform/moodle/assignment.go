package moodle

import (
	"context"
	"errors"
	"fmt"
	"html"
	"slices"
	"strings"
	"time"
)

// An Assignment has the settings of an assignment, under Moodle's names.
type Assignment struct {
	ID, Course int64
	Module     int64 `json:"cmid"`
	Name       string
	MaxGrade   float64   `json:"grade"` // negative for a scale, and 0 if there are no grades
	DueDate    time.Time // zero for none; see [Client.DueDates] for a student's own
	CutOffDate time.Time // zero for none
	TimeLimit  int64     // in seconds; 0 for none

	TeamSubmission                     bool
	BlindMarking, RevealIdentities     bool
	MarkingWorkflow, MarkingAllocation bool
	SendStudentNotifications           bool
	SubmissionDrafts                   Flag   // whether students must press Submit
	GradePenalty                       Flag   // whether Moodle may deduct points for late work
	MaxAttempts                        int    // -1 for no limit, and 0 if unknown
	AttemptReopenMethod                string // "manual", "automatic", "untilpass", formerly "none"; "" if unknown
	Configs                            []config

	// Only a teacher who may edit the assignment sees these two.
	HasRubric   Flag   `json:"-"` // or a marking guide
	GradeToPass string `json:"-"` // in the notation of the teacher's language, such as "0.00"; "" if unknown

	Access `json:"-"`
}

type config struct{ Plugin, Subtype, Name, Value string }

// IsBlind reports whether the students' identities are still hidden.
func (a Assignment) IsBlind() bool { return a.BlindMarking && !a.RevealIdentities }

// CheckPoints returns an error unless the assignment is graded by a plain number of points. If a rubric
// is unknown, [Client.SubmitGradingForm] finds it.
func (a Assignment) CheckPoints() error {
	const text = `the assignment on Moodle %s, and isrgrade gives points; in its settings, choose %s`
	switch {
	case a.MaxGrade < 0:
		return fmt.Errorf(text, "is graded on a scale", `the type "Point"`)
	case a.MaxGrade == 0:
		return fmt.Errorf(text, "has no grade", `the type "Point"`)
	case a.HasRubric == Yes:
		return ErrRubric
	}
	return nil
}

// TakesFeedbackFiles reports whether the feedback type for files is switched on.
func (a Assignment) TakesFeedbackFiles() bool {
	return slices.Contains(a.Configs, config{"file", "assignfeedback", "enabled", "1"})
}

// CopiesTextToComment reports whether saving a form without a comment makes the student's online text the comment.
func (a Assignment) CopiesTextToComment() bool {
	return slices.Contains(a.Configs, config{"comments", "assignfeedback", "commentinline", "1"})
}

// Assignment reads the assignment of a course module, and what limits the account in it.
func (c *Client) Assignment(ctx context.Context, module int64) (Assignment, error) {
	type modules struct {
		CM struct {
			Course, GroupingID int64
			ModName, GradePass string
			AdvancedGrading    []struct{ Method string }
		}
	}
	found, err := c.read[modules](ctx, "core_course_get_course_module", args{"cmid": module})
	switch {
	case errors.Is(err, errNoRecord) || err == nil && found.CM.ModName != "assign":
		return Assignment{}, fmt.Errorf("%w: %s", ErrUnknownAssignment, Address{c.site, module})
	case err != nil:
		return Assignment{}, err
	}
	type courses struct {
		Courses []struct{ Assignments []Assignment }
	}
	arguments := args{"courseids[0]": found.CM.Course, "includenotenrolledcourses": 1}
	reply, err := c.read[courses](ctx, "mod_assign_get_assignments", arguments)
	if err != nil {
		return Assignment{}, err
	}
	for _, course := range reply.Courses {
		for _, a := range course.Assignments {
			if a.Module != module {
				continue
			}
			a.Name = html.UnescapeString(a.Name)
			a.GradeToPass = found.CM.GradePass
			for _, area := range found.CM.AdvancedGrading {
				a.HasRubric = flagOf(area.Method != "")
			}
			if a.Access, err = c.readAccess(ctx, a, found.CM.GroupingID); err != nil {
				return Assignment{}, err
			}
			return c.withKnownPenalty(ctx, a)
		}
	}
	return Assignment{}, ErrNoRights // the module exists, so the list hides it
}

// withKnownPenalty tells a site that does not say whether it has a late penalty from one that is too old to have any.
func (c *Client) withKnownPenalty(ctx context.Context, a Assignment) (Assignment, error) {
	if a.GradePenalty != Unknown {
		return a, nil
	}
	info, err := c.SiteInfo(ctx)
	if strings.HasPrefix(info.Release, "3.") || strings.HasPrefix(info.Release, "4.") {
		a.GradePenalty = No
	}
	return a, err
}

// lists holds the reply of one of the functions that list something for an assignment.
type lists struct {
	Submissions []SubmissionRecord
	Grades      []Grade
	Mappings    []struct{ ID, UserID int64 }
	UserFlags   []struct {
		UserID           int64
		ExtensionDueDate time.Time
		WorkflowState    string
	}
}

type listReply struct {
	Assignments []lists
	Warnings    []struct{ WarningCode, Message string }
}

// list calls such a function.
func (c *Client) list(ctx context.Context, function string, a Assignment) (lists, error) {
	reply, err := c.read[listReply](ctx, function, args{"assignmentids[0]": a.ID})
	if err != nil {
		return lists{}, err
	}
	return c.listIn(reply)
}

// listIn returns the content of a reply. Moodle answers with an empty list if there is nothing, if rights are missing
// and if the assignment is unknown; only the warnings tell these apart.
func (c *Client) listIn(reply listReply) (lists, error) {
	const noRights, nothingFound = "1", "3"
	switch {
	case len(reply.Assignments) > 0:
		return reply.Assignments[0], nil
	case len(reply.Warnings) == 0:
		return lists{}, ErrUnknownAssignment
	case reply.Warnings[0].WarningCode == nothingFound:
		return lists{}, nil
	case reply.Warnings[0].WarningCode == noRights:
		return lists{}, ErrNoRights
	}
	return lists{}, c.errorOf(ErrRefused, reply.Warnings[0].Message)
}

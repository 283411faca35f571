package moodle

import (
	"context"
	"errors"
	"fmt"
	"html"
	"slices"
	"time"
)

// An Assignment has the settings of an assignment, under Moodle's names.
type Assignment struct {
	ID, Course int64
	Module     int64 `json:"cmid"`
	Name       string
	MaxGrade   float64   `json:"grade"` // negative for a scale, and 0 if there are no grades
	DueDate    time.Time // zero for none; see [Client.DueDates] for a student's own

	TeamSubmission                 bool
	BlindMarking, RevealIdentities bool
	MarkingWorkflow, GradePenalty  bool
	SendStudentNotifications       bool
	MaxAttempts                    int    // -1 for no limit
	AttemptReopenMethod            string // "manual", "automatic" or "untilpass"; "none" in older releases
	Configs                        []struct{ Plugin, Subtype, Name, Value string }

	GradingMethod     string `json:"-"` // such as "rubric" or "guide"; "" for a plain grade
	GradeToPass       string `json:"-"` // in the notation of the teacher's language, such as "0.00"
	HasSeparateGroups bool   `json:"-"` // whether a teacher may be limited to some groups
}

// IsBlind reports whether the students' identities are still hidden.
func (a Assignment) IsBlind() bool { return a.BlindMarking && !a.RevealIdentities }

// CheckPoints returns an error unless the assignment is graded by a plain number of points.
func (a Assignment) CheckPoints() error {
	const text = `the assignment on Moodle %s, and isrgrade gives points; in its settings, choose %s`
	switch {
	case a.MaxGrade < 0:
		return fmt.Errorf(text, "is graded on a scale", `the type "Point"`)
	case a.MaxGrade == 0:
		return fmt.Errorf(text, "has no grade", `the type "Point"`)
	case a.GradingMethod != "":
		return fmt.Errorf(text, "is graded by a rubric or a marking guide", `the method "Simple direct grading"`)
	}
	return nil
}

// TakesFeedbackFiles reports whether the feedback type for files is switched on.
func (a Assignment) TakesFeedbackFiles() bool {
	type config = struct{ Plugin, Subtype, Name, Value string }
	return slices.Contains(a.Configs, config{"file", "assignfeedback", "enabled", "1"})
}

// Assignment reads the assignment of a course module, in two requests.
func (c *Client) Assignment(ctx context.Context, module int64) (Assignment, error) {
	const separateGroups = 1
	type modules struct {
		CM struct {
			Course, GroupMode  int64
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
			a.HasSeparateGroups = found.CM.GroupMode == separateGroups
			for _, area := range found.CM.AdvancedGrading {
				a.GradingMethod = area.Method
			}
			return a, nil
		}
	}
	return Assignment{}, ErrNoRights // the module exists, so the list hides it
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

// list calls such a function. Moodle answers with an empty list if there is nothing, if rights are missing and if the
// assignment is unknown; only the warnings tell these apart.
func (c *Client) list(ctx context.Context, function string, a Assignment) (lists, error) {
	const noRights, nothingFound = "1", "3"
	type replies struct {
		Assignments []lists
		Warnings    []struct{ WarningCode, Message string }
	}
	reply, err := c.read[replies](ctx, function, args{"assignmentids[0]": a.ID})
	switch {
	case err != nil:
		return lists{}, err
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

package moodle

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"strconv"
	"time"
)

// A Grade is what the assignment stores for one attempt of one student.
type Grade struct {
	UserID, Grader int64
	Attempt        int    `json:"attemptnumber"`
	Text           string `json:"grade"` // with five decimals; see [Grade.Points]
	TimeModified   time.Time
}

// Points returns the grade, and reports whether there is one. Moodle stores -1 for none.
func (g Grade) Points() (points float64, isSet bool) {
	points, err := strconv.ParseFloat(g.Text, 64)
	if err != nil || points < 0 {
		return 0, false
	}
	return points, true
}

// Grades returns the grade of each user's newest attempt. A user whose attempt was reopened has none here, although
// the gradebook has one; [SubmissionStatus.Previous] has it too.
func (c *Client) Grades(ctx context.Context, a Assignment) (map[int64]Grade, error) {
	listed, err := c.list(ctx, "mod_assign_get_grades", a)
	return listed.gradesByUser(), err
}

func (l lists) gradesByUser() map[int64]Grade {
	grades := map[int64]Grade{}
	for _, grade := range l.Grades {
		grades[grade.UserID] = grade
	}
	return grades
}

func (c *Client) gradesCall(a Assignment, since time.Time, into *Readings) bundledCall {
	arguments := args{"assignmentids": []int64{a.ID}, "since": max(since.Unix(), 0)}
	return bundledCall{"mod_assign_get_grades", arguments, func(body []byte) error {
		reply, err := c.parse[listReply](body)
		if err != nil {
			return err
		}
		listed, err := c.listIn(reply)
		into.Grades = listed.gradesByUser()
		return err
	}}
}

// A GradebookItem is a student's entry for the assignment in the course's gradebook. The zero value tells nothing.
type GradebookItem struct {
	Module       int64  `json:"cmid"`
	ItemNumber   int    // 0 for the grade; outcomes have other numbers
	Name         string `json:"itemname"`
	Grade        Cell   `json:"graderaw"` // the final grade, after a penalty or an override
	IsOverridden Flag   `json:"gradeisoverridden"`
	IsLocked     Flag   `json:"gradeislocked"`
	IsHidden     Flag   `json:"gradeishidden"`
	IsItemLocked Flag   `json:"locked"` // for all students

	Outcomes []GradebookItem `json:"-"` // the further ratings in the assignment's grading form
	// IsRefused is set if the account may not see the student in the gradebook, which follows the group mode of the
	// course and not that of the assignment.
	IsRefused bool `json:"-"`
}

func (c *Client) gradebookCall(a Assignment, user int64, into *Readings) bundledCall {
	type report struct {
		UserGrades []struct {
			UserID     int64
			GradeItems []GradebookItem
		}
	}
	use := func(reply report) error {
		for _, grades := range reply.UserGrades {
			if grades.UserID == user {
				into.Items[user] = itemOf(a, grades.GradeItems)
			}
		}
		return nil
	}
	call := c.about(user, "gradereport_user_get_grade_items", args{"courseid": a.Course}, into.Refusals, use)
	return bundledCall{call.function, call.arguments, func(reply []byte) error {
		if err := c.failureIn(reply); errors.Is(err, errNotInGroup) || errors.Is(err, ErrNoRights) {
			into.Items[user] = GradebookItem{IsRefused: true}
			return nil
		}
		return call.take(reply)
	}}
}

// itemOf picks the assignment's item from those of a course.
func itemOf(a Assignment, all []GradebookItem) (found GradebookItem) {
	var outcomes []GradebookItem
	for _, item := range all {
		if item.Module == a.Module && item.ItemNumber == 0 {
			found = item
		} else if item.Module == a.Module {
			outcomes = append(outcomes, item)
		}
	}
	found.Outcomes = outcomes
	return found
}

// A GradingForm is one write. What it leaves out keeps its value in Moodle, as does the workflow's state.
type GradingForm struct {
	UserID  int64
	Attempt int
	Grade   string // such as "11.55"; "" leaves the grade out
	// Draft is the result of [Client.Upload], or 0. Its files replace all feedback files, also those of colleagues.
	Draft int64
	// Comment is the one that Moodle has. If it is left out, Moodle removes some kinds of HTML from it.
	Comment    *Text
	Notify     bool
	ApplyToAll bool // whether all members of the user's group get the grade and the files
}

// SubmitGradingForm writes a grade, once. Success proves nothing: Moodle also reports it for a locked or overridden
// grade, which it does not change. After [ErrRubric] and [ErrBusy], nothing is written; the latter comes after the
// pause that the site asks for.
func (c *Client) SubmitGradingForm(ctx context.Context, a Assignment, form GradingForm) error {
	digit := map[bool]string{false: "0", true: "1"}
	fields := url.Values{
		"attemptnumber":            {strconv.Itoa(form.Attempt)},
		"sendstudentnotifications": {digit[form.Notify]},
		"applytoall":               {digit[form.ApplyToAll]}, // Moodle's default is 1
		// A rubric ignores the grade, and erases the present one unless the form has its ratings. With a word in their
		// place, Moodle fails before it changes anything. An assignment with plain points has no such field.
		"advancedgrading": {"none"},
	}
	if form.Comment != nil {
		fields.Set("assignfeedbackcomments_editor[text]", form.Comment.Text)
		fields.Set("assignfeedbackcomments_editor[format]", strconv.Itoa(form.Comment.Format))
	}
	if form.Grade != "" {
		fields.Set("grade", form.Grade)
	}
	if form.Draft != 0 {
		fields.Set("files_"+strconv.FormatInt(form.UserID, 10)+"_filemanager", strconv.FormatInt(form.Draft, 10))
	}
	// An encoded form has no character that a JSON string must escape.
	arguments := args{"assignmentid": a.ID, "userid": form.UserID, "jsonformdata": `"` + fields.Encode() + `"`}
	warnings, err := c.call[[]struct{ Item, Message string }](ctx, "mod_assign_submit_grading_form", arguments)
	busy, isBusy := errors.AsType[busyError](err)
	switch {
	case isBusy && busy.wait <= maxWait:
		return cmp.Or(busy.sleep(ctx), err)
	case errors.Is(err, errType) && a.HasRubric != No:
		return ErrRubric
	case err == nil && len(warnings) > 0:
		return c.errorOf(ErrNotSaved, warnings[0].Item+" "+warnings[0].Message)
	}
	return err
}

package moodle

import (
	"context"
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
// the gradebook has one; [Status.Previous] has it too.
func (c *Client) Grades(ctx context.Context, a Assignment) (map[int64]Grade, error) {
	listed, err := c.list(ctx, "mod_assign_get_grades", a)
	grades := map[int64]Grade{}
	for _, grade := range listed.Grades {
		grades[grade.UserID] = grade
	}
	return grades, err
}

// A GradebookItem is a student's entry for the assignment in the course's gradebook.
type GradebookItem struct {
	Module       int64     `json:"cmid"`
	ItemNumber   int       // 0 for the grade; outcomes have other numbers
	Grade        *float64  `json:"graderaw"` // the final grade, after a penalty or an override; nil for none
	MaxGrade     float64   `json:"grademax"`
	TimeGraded   time.Time `json:"gradedategraded"`
	IsOverridden bool      `json:"gradeisoverridden"`
	IsLocked     bool      `json:"gradeislocked"`
	IsHidden     bool      `json:"gradeishidden"`
	IsItemLocked bool      `json:"locked"` // for all students
}

// Gradebook reads each user's entry in the gradebook, with one request for 100 users. The map lacks a user for whom
// Moodle does not show the entry.
func (c *Client) Gradebook(ctx context.Context, a Assignment, users ...int64) (map[int64]GradebookItem, error) {
	type report struct {
		UserGrades []struct {
			UserID     int64
			GradeItems []GradebookItem
		}
	}
	reports, err := c.readEach[report](ctx, "gradereport_user_get_grade_items", args{"courseid": a.Course}, users)
	items := map[int64]GradebookItem{}
	for user, report := range reports {
		for _, grades := range report.UserGrades {
			for _, item := range grades.GradeItems {
				if grades.UserID == user && item.Module == a.Module && item.ItemNumber == 0 {
					items[user] = item
				}
			}
		}
	}
	return items, err
}

// A GradingForm is one write. What it leaves out keeps its value in Moodle, as do the comment and the workflow's state.
type GradingForm struct {
	UserID  int64
	Attempt int
	Grade   string // such as "11.55"; "" leaves the grade out
	// Draft is the result of [Client.Upload], or 0. Its files replace all feedback files, also those of colleagues.
	Draft      int64
	Notify     bool
	ApplyToAll bool // whether all members of the user's group get the grade and the files
}

// SubmitGradingForm writes a grade, once. Success proves nothing: Moodle also reports it for a locked or overridden
// grade, which it does not change.
func (c *Client) SubmitGradingForm(ctx context.Context, a Assignment, form GradingForm) error {
	digit := map[bool]string{false: "0", true: "1"}
	fields := url.Values{
		"attemptnumber":            {strconv.Itoa(form.Attempt)},
		"sendstudentnotifications": {digit[form.Notify]},
		"applytoall":               {digit[form.ApplyToAll]}, // Moodle's default is 1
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
	if err == nil && len(warnings) > 0 {
		return c.errorOf(ErrNotSaved, warnings[0].Item+" "+warnings[0].Message)
	}
	return err
}

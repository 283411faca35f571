package gradebook

import (
	"strings"

	"isrgrade/grader/internal/admin/classlist"
	"isrgrade/grader/internal/admin/platform"
	"isrgrade/grader/internal/admin/students"
	"isrgrade/grader/result"
)

// A Difference is a student whose cell in the filled or verified sheet is not the final score.
type Difference struct {
	Student     string // the name and the id in the sheet or, without a row, in the results
	Cell, Score string // "" for an empty cell, and for a student without a score
	Why         string

	ID        string // by which "isrgrade decide" knows the student
	NoRow     bool   // the sheet does not have the student
	CanFill   bool   // filling the sheet corrects the cell
	CanAccept bool   // the student has handed in again, and accepting keeps the score of the old files
}

// compare records the cell of a student, as it is after filling, and a difference unless it equals the final score. It
// looks only at the cell and the results, so that no rule for filling can hide a difference. The argument why is the
// reason for which the cell cannot be filled, if there is one.
func (f *filler) compare(at int, cell string, results []result.Result, why string) error {
	student, grade := f.sheet.list.Students[at], f.grade(cell)
	d := Difference{Student: result.Person{ID: student.DisplayID, Name: student.Name}.Label(), ID: f.ids[at][0], Cell: cell, Why: why}
	if isBlank(cell) {
		d.Cell = ""
	}
	var scores []string
	agrees := true
	for _, r := range results {
		if r.Verdict == result.JudgeError && r.GradedScore == nil {
			continue
		}
		score, err := f.score(r)
		if err != nil {
			return err
		}
		agrees = agrees && grade.Agrees(r.Score, r.MaxScore)
		scores, d.ID = append(scores, f.formatPoints(score)), r.ID
	}
	isWaiting := len(scores) == 0 && (why == graderFailed || why == noCurrentResult)
	if d.Score = strings.Join(scores, " or "); d.Score == "" {
		agrees = grade.AgreesWithNoScore() && !(isWaiting && grade.IsZero())
	}
	resubmission := f.addRows(at, student, grade)
	switch {
	case !f.verifies && agrees && !grade.IsExcused():
		return nil
	case !f.verifies:
	case grade.IsExcused():
		f.filling.Excused = append(f.filling.Excused, d)
		return nil
	case isWaiting:
	case len(results) == 0 && (f.isNotDownloaded(at, student) || cell == needsGrading && !f.withoutProgram[at]):
		d.Why = "the platform has a submission that was not graded; " + platform.DownloadAgain
	case len(results) > 0 && resubmission != "":
		d.Why, d.CanAccept = resubmission, true
	case agrees:
		return nil
	default:
		d.Why, d.CanFill = remedy(why, len(results)), why == ""
	}
	f.filling.Differences = append(f.filling.Differences, d)
	return nil
}

// remedy says what to do about a cell that differs, given why it cannot be filled and the number of the student's results.
func remedy(why string, results int) string {
	switch {
	case why == "":
		return "fill this sheet, and upload it"
	case results == 0:
		return why + "; decide with --points if the grade is right, or else remove the grade on the platform"
	case results > 1:
		return why + "; decide the one that counts with --points"
	}
	return why + "; change that on the platform, or decide with --points"
}

func (f *filler) grade(cell string) platform.Grade {
	grade := platform.Grade{Max: f.sheetMax.points}
	if points, isNumber := parsePoints(cell); isNumber {
		grade.Points = &points
	} else if !isBlank(cell) && cell != needsGrading {
		grade.Text = cell
	}
	return grade
}

// addRows records a student's grade under each id that the student has. It returns why the graded files are out of date, or "".
func (f *filler) addRows(at int, student classlist.Student, grade platform.Grade) (resubmission string) {
	row := platform.Row{Student: students.Student{Name: student.Name, Email: student.Email, Keys: student.Keys}, Grade: &grade}
	if row.Submission.FollowUp = student.FollowUp; student.Modified != "" {
		row.Submission.Dates, row.Submission.Language = []string{student.Modified}, f.sheet.list.Header.Text(f.sheet.list.Worksheet.DateColumn)
	}
	for _, row.ID = range f.ids[at] {
		f.filling.Rows = append(f.filling.Rows, row)
		if f.Resubmission != nil && resubmission == "" {
			resubmission = f.Resubmission(row)
		}
	}
	return resubmission
}

package gradebook

import (
	"strings"

	"isrgrade/grader/internal/admin/classlist"
	"isrgrade/grader/result"
)

// A Difference is a student whose cell in the filled sheet is not the final score in the gradebook.
type Difference struct {
	Student     string // the name and the id in the sheet or, without a row, in the gradebook
	Cell, Score string // "" for an empty cell, and for a student without a score
	Why         string
}

// compare records a difference unless the student's cell, as it is after filling, equals the final score. It looks only at
// the cell and the results, so that no rule for filling can hide a difference. The argument why is the reason for which
// the cell was not filled, if there is one.
func (f *filler) compare(student classlist.Student, cell string, results []result.Result, why string) error {
	var scores []string
	isEqual := true
	for _, r := range results {
		if r.Verdict == result.JudgeError && r.GradedScore == nil {
			continue
		}
		score, err := f.score(r)
		if err != nil {
			return err
		}
		points, isNumber := parsePoints(cell)
		isEqual = isEqual && isNumber && points == score
		scores = append(scores, f.formatPoints(score))
	}
	if isBlank(cell) {
		cell = ""
	}
	if len(scores) == 0 {
		isEqual = cell == "" || cell == needsGrading
	}
	if !isEqual {
		label := result.Person{ID: student.DisplayID, Name: student.Name}.Label()
		f.filling.Differences = append(f.filling.Differences, Difference{label, cell, strings.Join(scores, " or "), why})
	}
	return nil
}

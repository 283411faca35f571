package classpage

import (
	"slices"

	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// A missingView is a student who has neither a submission nor a row in the results.
type missingView struct {
	Name  string
	Grade *result.Points // in the last sheet that was filled or verified; nil for none
}

func missingViews(index attention.Index) (views []missingView) {
	for _, r := range attention.Records(index) {
		isMissing := r.Missing != nil || r.GradeOnPlatform() != nil && !slices.Contains(index.Notices.WithoutResult, r.ID)
		if r.Result == nil && isMissing {
			name := students.Person{ID: r.ID, Name: r.Name}.Label()
			if attention.Conclude(*r).Hold != nil {
				name += ", held"
			}
			views = append(views, missingView{textfmt.Visible(name), r.GradeOnPlatform()})
		}
	}
	return views
}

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
	for _, r := range index.Records() {
		isMissing := r.Missing != nil ||
			attention.GradeOnPlatform(*r) != nil && !slices.Contains(index.Notices.WithoutResult, r.ID)
		if r.Result == nil && isMissing {
			name := students.Person{ID: r.ID, Name: r.Name}.Label()
			if r.Hold() != nil {
				name += ", held"
			}
			views = append(views, missingView{textfmt.Visible(name), attention.GradeOnPlatform(*r)})
		}
	}
	return views
}

package handout

import (
	"regexp"

	"isrgrade/cases"
	"isrgrade/grader/result"
)

// WithTotal converts the points in a handout's table of stages, which add up to 100, to the assignment's total.
func WithTotal(markdown []byte, track *cases.Track, total result.Total) []byte {
	var stages []result.StageResult
	for _, stage := range track.Stages {
		points := result.Points(stage.Weight) * result.Hundred / 100
		stages = append(stages, result.StageResult{ID: stage.ID, MaxScore: points})
	}
	for _, stage := range total.Stages(stages) {
		cell := regexp.MustCompile(`(?m)^\| ` + regexp.QuoteMeta(stage.ID) + ` \| \d+ \|`)
		markdown = cell.ReplaceAllLiteral(markdown, []byte("| "+stage.ID+" | "+stage.MaxScore.String()+" |"))
	}
	return markdown
}

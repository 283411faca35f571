package pages

import (
	"time"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/report"
)

// PageOptionsOf returns what a student's page shows of an assessment besides its result.
func PageOptionsOf(a assessment.Assessment) report.PageOptions {
	a.Late.SourceText = "" // They may be a remark of the instructor's, even about another member of the group.
	options := report.PageOptions{
		Title: a.DisplayName(), Commit: a.Commit, FinalScore: a.FinalScore, DecisionNote: a.Remark,
		Facts: append([]report.Fact{{Name: "Submission", Value: a.ID}}, lateFacts(a)...),
	}
	if a.Late.PlatformDeducts && a.Late.IsLate() {
		options.ScoreNote = "The work is late, so Moodle's own late penalty may lower this score in the gradebook."
	}
	for _, step := range a.Steps {
		text := step.String()
		if step.IsOfRule() {
			text += " (" + a.Lateness().String() + ")"
		}
		if step.Kind == assessment.SetByHand { // The page adds the points.
			text = "set by hand"
		}
		options.Steps = append(options.Steps, report.ScoreStep{Text: text, Score: step.To, Remark: step.Remark()})
	}
	return options
}

func lateFacts(a assessment.Assessment) []report.Fact {
	howLate := a.Lateness().String()
	switch {
	case a.Steps.OfRule().Kind != "": // That step says it.
		howLate = ""
	case howLate != "" && a.Lateness().Max == late.Forever:
		howLate = "yes"
	}
	return []report.Fact{
		{Name: "Due", Value: timeText(a.Late.Due)},
		{Name: "Handed in", Value: timeText(a.Late.HandedIn)},
		{Name: "Late", Value: howLate},
	}
}

// timeText formats a Unix time in the instructor's zone, or returns "" for 0.
func timeText(unix int64) string {
	if unix == 0 {
		return ""
	}
	return time.Unix(unix, 0).Format("2 January 2006, 15:04:05 MST")
}

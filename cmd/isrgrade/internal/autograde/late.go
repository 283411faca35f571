package autograde

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// GradescopeLateness reads how late the work in a folder is, from the file that Gradescope puts beside that folder. It
// returns the zero value if a date cannot be read.
func GradescopeLateness(folder string) late.Lateness {
	type assignment struct {
		DueDate time.Time `json:"due_date"`
	}
	var metadata struct {
		CreatedAt  time.Time `json:"created_at"`
		Assignment assignment
		Users      []struct{ Assignment assignment } // with each student's own date, such as an extension
	}
	text, err := os.ReadFile(filepath.Join(folder, "..", "submission_metadata.json"))
	if err != nil || json.Unmarshal(text, &metadata) != nil || metadata.CreatedAt.IsZero() {
		return late.Lateness{}
	}
	// An autograder cannot ask about a group whose members have different dates, so the latest one counts.
	var due time.Time
	for _, user := range metadata.Users {
		if own := cmp.Or(user.Assignment.DueDate, metadata.Assignment.DueDate); own.After(due) {
			due = own
		}
	}
	if due = cmp.Or(due, metadata.Assignment.DueDate); due.IsZero() {
		return late.Lateness{}
	}
	return late.Between(due, metadata.CreatedAt)
}

// A Submission is a graded submission, with what its final score depends on.
type Submission struct {
	Result result.Result // of 100 points
	Show   result.Show   // what the student may see of the hidden cases
	Terms  decision.Terms
	Late   late.Lateness
}

// lateOptions returns what the late rule does to the score, in words that tell nothing about the hidden cases.
func (s Submission) lateOptions() (options report.GradescopeOptions) {
	if s.Terms.Rule == nil {
		return options
	}
	final := decision.Adjustment{}.Apply(assessment.Assessment{Result: s.Result, Late: s.Late}, s.Terms)
	options.FinalScore = final.FinalScore
	switch step := final.Steps.OfRule(); {
	case !s.Late.IsKnown:
		options.ScoreNote = "The due date cannot be read, so nothing is deducted for lateness."
	case step.Kind == assessment.TooLate:
		const text = "This submission is %s, which is too late for any points. " +
			"If you have an earlier one, activate that in the submission history."
		options.ScoreNote = fmt.Sprintf(text, s.Late)
	case step.Kind == assessment.LateDeduction:
		const text = "This submission is %s, so the late rule deducts %s of the %s points."
		options.ScoreNote = fmt.Sprintf(text, s.Late, min(step.Size, final.MaxScore), final.MaxScore)
	}
	return options
}

package report

import (
	"io"
	"slices"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// Classroom50Submission identifies a submission to the platform Classroom 50. The platform rejects a
// result whose classroom, assignment or owner does not match the student's repository.
type Classroom50Submission struct {
	Classroom      string `json:"classroom"`
	Assignment     string `json:"assignment"`
	AssignmentType string `json:"assignment_type"`
	Owner          string `json:"owner"`
	Tag            string `json:"submission"`
	CommitURL      string `json:"commit"`
	ReleaseURL     string `json:"release"`
	ReviewURL      string `json:"review"`
	Time           string `json:"datetime"` // as in 2026-06-01T14:32:01Z
}

type classroom50Result struct {
	Schema string `json:"schema"`
	Classroom50Submission
	Score    int64             `json:"score"`
	MaxScore int64             `json:"max-score"`
	Tests    []classroom50Test `json:"tests"`
}

type classroom50Test struct {
	Name     string `json:"test-name"`
	Passed   bool   `json:"passed"`
	Score    int64  `json:"score"`
	MaxScore int64  `json:"max-score"`
}

// WriteClassroom50 writes the file result.json for Classroom 50, with one test for each stage. Scores in
// that file must be integers, so they are given in hundredths of a point to avoid rounding. If the
// grader itself failed, the file has no tests and a score of 0 out of 0, which is how the schema
// represents a run without a grade.
func WriteClassroom50(w io.Writer, r result.Result, submission Classroom50Submission) error {
	document := classroom50Result{Schema: "classroom50/result/v1", Classroom50Submission: submission, Tests: []classroom50Test{}}
	if r.Verdict == result.JudgeError {
		r.Stages = nil
	}
	for _, stage := range withRestoredPoints(r) {
		test := classroom50Test{textfmt.Visible(wording.StageName(stage)), stage.Passed == stage.Cases, int64(stage.Score), int64(stage.MaxScore)}
		document.Tests = append(document.Tests, test)
		document.Score += test.Score
		document.MaxScore += test.MaxScore
	}
	return writeDocument(w, "the result for Classroom 50", document)
}

// withRestoredPoints returns the stages with scores that add up to the measured one. It divides the points that the
// output penalty restores in proportion to what each stage has lost, so that none exceeds its maximum.
func withRestoredPoints(r result.Result) []result.StageResult {
	stages := slices.Clone(r.Stages)
	restored, lostInRest := r.RestoredPoints(), r.MaxScore-r.ScoreOfCases()
	for i := 0; i < len(stages) && restored > 0; i++ {
		lost := stages[i].MaxScore - stages[i].Score
		share := restored * lost / lostInRest
		stages[i].Score += share
		restored -= share
		lostInRest -= lost
	}
	return stages
}

package attention

import (
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// An adasRecord describes a [StudentRecord]. The zero value is a student with 80 points about whom there is no
// question.
type adasRecord struct {
	// These fields describe the result.
	noResult, noPath, zeroScore, graderFails bool
	pointsSet, flaky                         bool
	deducted                                 bool // The program had earned 90 points.

	doubts []result.Doubt

	// These fields describe the row in the platform's sheet.
	newer, undated, rowAccepted, handedIn, reopened bool
	grade                                           *uploaded.Grade

	// These fields describe the decision. There is none if seen is nil.
	seen, now      *decision.Facts
	choosesProgram bool

	late                              bool
	entries                           []decision.Entry
	missing, ungraded, unusedDecision *students.Person
}

func (a adasRecord) build() StudentRecord {
	row := uploaded.Row{
		Grade:      a.grade,
		Submission: uploaded.SubmissionState{IsNewer: a.newer, IsUndated: a.undated},
		Snapshot:   uploaded.Snapshot{IsHandedIn: a.handedIn, IsReopened: a.reopened},
	}
	if a.rowAccepted {
		row.Accepted = new(uploaded.Acceptance)
	}
	r := StudentRecord{
		ID: "ada", Result: a.summary(), Rows: uploaded.Rows{row}, Entries: a.entries,
		Missing: a.missing, Ungraded: a.ungraded, UnusedDecision: a.unusedDecision, Notices: new(hold.Notices),
	}
	if a.late {
		r.Status.Late = late.FromCell("late")
	}
	if a.seen != nil {
		r.Decision = &decision.Decision{
			Seen: *a.seen, Now: *a.now, CanUndo: true, ChoosesProgram: a.choosesProgram,
		}
		r.Facts = *a.now
	}
	if a.seen != nil && a.pointsSet {
		r.Decision.Points = new(80 * point)
	}
	return r
}

func (a adasRecord) summary() *summary.Summary {
	if a.noResult {
		return nil
	}
	s := &summary.Summary{
		ID: "ada", Program: "ada.c", Score: 80 * point, MaxScore: 100 * point,
		PointsSet: a.pointsSet, Flaky: a.flaky, Doubts: a.doubts,
	}
	if a.noPath {
		s.Program = ""
	}
	if a.zeroScore {
		s.Score = 0
	}
	if a.graderFails {
		s.Verdict = result.JudgeError
	}
	if a.deducted {
		s.GradedScore = new(90 * point)
	}
	return s
}

// hasQuestion reports whether one of the questions about Ada fits.
func (a adasRecord) hasQuestion(fits func(Question) bool) bool {
	return slices.ContainsFunc(Questions(a.build().Record), fits)
}

func withFiles(digest string) *decision.Facts { return &decision.Facts{Files: digest} }

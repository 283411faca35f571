package decision

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
)

// An Adjustment is what a decision sets for one submission. It is applied when the reports are written; the
// stored result keeps the score that the program earned.
type Adjustment struct {
	Points   *result.Points `json:"points,omitempty"`  // the final score
	Deduct   *result.Points `json:"deduct,omitempty"`  // points subtracted from the earned score
	OutOf    result.Total   `json:"out_of,omitzero"`   // the total that Points or Deduct is of; 100 for a percentage
	Late     *late.Duration `json:"late,omitempty"`    // how late the work counts, whatever the platform says
	Program  string         `json:"program,omitempty"` // the program to grade; see class.Submission.Choice
	Note     string         `json:"note,omitempty"`
	Reviewed bool           `json:"reviewed,omitempty"` // whether the instructor accepts the entries
}

// An Override is an entry of the key "overrides", with which grading.yaml changed a grade before release 3.0.0. It
// applies nothing now, and only serves to compare such a file with what an output folder has recorded.
type Override struct {
	Adjustment
	Key      string `json:"key,omitempty"`      // the student's name in the file; "" if that is unknown
	Revision int    `json:"revision,omitempty"` // a number that the instructor raised to confirm the entry
}

// String describes what the adjustment does.
func (a Adjustment) String() string { return a.effects("graded ", " deducted") }

// Describe is like String, but gives a deduction with its unit, as in "10 points deducted". It is used in messages to
// the instructor.
func (a Adjustment) Describe() string { return a.effects("graded ", a.unit()+" deducted") }

// DescribeWithoutProgram is like Describe, for a submission that lacks the chosen program.
func (a Adjustment) DescribeWithoutProgram() string {
	return a.effects("the submission no longer has ", a.unit()+" deducted")
}

func (a Adjustment) unit() string {
	if a.Deduct != nil && a.Deduct.String() == "1" {
		return " point"
	}
	return " points"
}

func (a Adjustment) effects(graded, deducted string) string {
	var parts []string
	if a.Points != nil {
		parts = append(parts, "score set to "+a.Points.String())
	}
	if a.RemovesDeduction() {
		parts = append(parts, "no deduction")
	} else if a.Deduct != nil {
		parts = append(parts, a.Deduct.String()+deducted)
	}
	if a.Late != nil {
		parts = append(parts, "counts as "+cmp.Or(late.By(*a.Late).String(), "on time"))
	}
	if a.Program != "" {
		parts = slices.Insert(parts, 0, graded+a.Program)
	}
	if a.Reviewed && len(parts) == 0 {
		return "reviewed"
	}
	return cmp.Or(strings.Join(parts, ", "), "a note")
}

// remark returns the value of [assessment.Assessment.Remark].
func (a Adjustment) remark() string {
	rest := Adjustment{Late: a.Late, Program: a.Program}
	if a.Note != "" || !rest.ChangesGrade() {
		return a.Note
	}
	return rest.String()
}

func (a Adjustment) quotedNote() string {
	if a.Note == "" {
		return ""
	}
	return ` ("` + a.Note + `")`
}

// ChangesGrade reports whether the adjustment sets points, a deduction, the lateness or a program.
func (a Adjustment) ChangesGrade() bool { return a.SetsScore() || a.Late != nil || a.Program != "" }

// Equal reports whether two adjustments are the same. Unlike ==, it compares the values instead of the pointers.
func (a Adjustment) Equal(other Adjustment) bool { return reflect.DeepEqual(a, other) }

// Apply converts an assessment of 100 points to the total, and adds the steps to the final score, and the note. After
// a judge error, there is no score to deduct from, so only an adjustment that sets Points has an effect.
func (a Adjustment) Apply(r assessment.Assessment, terms Terms) assessment.Assessment {
	earned := r.Result.Score
	r = r.In(terms.Total)
	if a.Late != nil {
		r.DecidedLate = late.By(*a.Late)
	}
	if r.Verdict == result.JudgeError && a.Points == nil {
		return r
	}
	// Where the lateness is a range, the student has the benefit of the doubt until the instructor decides.
	final := a.final(earned, r.Result.Score, r.Lateness().Min, terms)
	if lowest := a.final(earned, r.Result.Score, r.Lateness().Max, terms).score; lowest != final.score {
		r.ScoreIfLatest = &lowest
	}
	a.Reviewed = false // It is for the instructor, and must not affect the result.
	if a != (Adjustment{}) {
		r.DecisionNote = cmp.Or(a.Note, a.In(terms.Total).String())
		r.Remark = a.remark()
	} else if final.steps == nil {
		return r
	}
	r.Steps = final.steps
	r.FinalScore = &final.score
	if a.Program != "" {
		r.Doubts = nil // these warnings concern the choice of program, which the instructor has settled
	}
	r.PointsSet = a.Points != nil
	if r.Build != nil && r.Program == "" && r.PointsSet {
		r = withoutSubmission(r)
	}
	return r
}

// ApplyAndReview is like [Adjustment.Apply], but also records whether the decision is up to date. The argument outdated
// is the text from [Decision.Outdated]. If it is not "", it becomes a doubt, and the submission is not reviewed.
func (a Adjustment) ApplyAndReview(r assessment.Assessment, terms Terms, outdated string) assessment.Assessment {
	r = a.Apply(r, terms)
	r.Reviewed = a.Reviewed && outdated == ""
	switch {
	case outdated == "":
	case a.Reviewed && r.DecisionNote == "":
		r.Doubts = append(r.Doubts, result.Doubt{Kind: assessment.DoubtReview, Text: outdated})
	default:
		r.Doubts = append(r.Doubts, result.Doubt{Kind: assessment.DoubtOverride, Text: outdated})
	}
	return r
}

// withoutSubmission corrects the verdicts of a student who handed in nothing, whose result is stored as a failed build.
func withoutSubmission(r assessment.Assessment) assessment.Assessment {
	r.Verdict = result.NoSubmission
	r.Cases = slices.Clone(r.Cases)
	for i := range r.Cases {
		r.Cases[i].Verdict = result.NoSubmission
	}
	return r
}

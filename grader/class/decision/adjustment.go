package decision

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// An Adjustment is what a decision sets for one submission, by decide or by an override in grading.yaml. It is applied
// when the reports are written; the stored result keeps the score that the program earned.
type Adjustment struct {
	Points  *result.Points `json:"points,omitempty"`  // the final score
	Deduct  *result.Points `json:"deduct,omitempty"`  // points subtracted from the earned score
	OutOf   result.Total   `json:"out_of,omitzero"`   // the total that Points or Deduct is of; 100 for a percentage
	Program string         `json:"program,omitempty"` // the program to grade; see class.Submission.Choice
	Note    string         `json:"note,omitempty"`
	// Reviewed and Revision do not change the grade. An edit of any field, including these two, counts as a new
	// decision that is based on the facts of the last run. The instructor can thus confirm an override that is listed
	// as outdated.
	Reviewed bool `json:"reviewed,omitempty"`
	Revision int  `json:"revision,omitempty"`
	// Key is the name of the student as the instructor wrote it in the configuration file, or "" if that is unknown.
	// class.Memory.ResolveOverrides sets it.
	Key string `json:"key,omitempty"`
}

// Overrides holds the overrides of grading.yaml by the id of their submission.
type Overrides map[string]Adjustment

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
	if a.Program != "" {
		parts = slices.Insert(parts, 0, graded+a.Program)
	}
	if a.Reviewed && len(parts) == 0 {
		return "reviewed"
	}
	return cmp.Or(strings.Join(parts, ", "), "a note")
}

func (a Adjustment) quotedNote() string {
	if a.Note == "" {
		return ""
	}
	return ` ("` + a.Note + `")`
}

// ChangesGrade reports whether the adjustment sets points, a deduction or a program.
func (a Adjustment) ChangesGrade() bool { return a.Points != nil || a.Deduct != nil || a.Program != "" }

// Line returns the adjustment as an override in grading.yaml, under the given key, for an assignment with the given
// total. A number of another total becomes a percentage.
func (a Adjustment) Line(key string, total result.Total) string {
	var fields []string
	number := a.Number().String()
	if a.Of(total).OutOf != a.OutOf {
		number = a.In(0).Number().String() + "%"
	}
	if a.Points != nil {
		fields = append(fields, "points: "+number)
	}
	if a.Deduct != nil {
		fields = append(fields, "deduct: "+number)
	}
	if a.Program != "" {
		fields = append(fields, "program: "+wording.YAMLString(a.Program))
	}
	if a.Note != "" {
		fields = append(fields, "note: "+wording.YAMLString(a.Note))
	}
	if a.Reviewed {
		fields = append(fields, "reviewed: true")
	}
	if a.Revision != 0 {
		fields = append(fields, "revision: "+strconv.Itoa(a.Revision))
	}
	return wording.YAMLString(key) + ": {" + strings.Join(fields, ", ") + "}"
}

// Equal reports whether two adjustments are the same, apart from Key. Unlike ==, it compares the values of Points and
// Deduct instead of the pointers.
func (a Adjustment) Equal(other Adjustment) bool {
	a.Key = other.Key
	return reflect.DeepEqual(a, other)
}

// Apply converts an assessment of 100 points to the total, and adds the adjustment's points and note. After a judge
// error, there is no score to deduct from, so only an adjustment that sets Points has an effect.
func (a Adjustment) Apply(r assessment.Assessment, total result.Total) assessment.Assessment {
	finalScore := a.finalScore(r.Result.Score, total)
	r, a = r.In(total), a.In(total)
	// These fields are for the instructor, and must not affect the result.
	a.Reviewed = false
	a.Revision = 0
	a.Key = ""
	if a == (Adjustment{}) || r.Verdict == result.JudgeError && a.Points == nil {
		return r
	}
	r.FinalScore = &finalScore
	r.DecisionNote = cmp.Or(a.Note, a.String())
	if a.Deduct != nil && !a.RemovesDeduction() {
		r.Deduction = wording.JoinWith(": ", a.Describe(), a.Note)
	}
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
func (a Adjustment) ApplyAndReview(r assessment.Assessment, total result.Total, outdated string) assessment.Assessment {
	r = a.Apply(r, total)
	r.Reviewed = a.Reviewed && outdated == ""
	switch {
	case outdated == "":
	case a.Reviewed && r.FinalScore == nil:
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

// IDs returns the student ids that occur in any of the given maps, sorted and without duplicates.
func IDs(sets ...Overrides) []string {
	all := Overrides{}
	for _, set := range sets {
		maps.Copy(all, set)
	}
	return slices.SortedFunc(maps.Keys(all), downloadname.IDOrder())
}

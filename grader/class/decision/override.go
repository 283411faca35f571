package decision

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// An Override is what a decision sets for one submission, by decide or in grading.yaml. It is applied when the
// reports are written; the stored result keeps the score that the program earned.
type Override struct {
	Points  *result.Points `json:"points,omitempty"`  // the final score
	Deduct  *result.Points `json:"deduct,omitempty"`  // points subtracted from the earned score
	Program string         `json:"program,omitempty"` // the program to grade; see class.Submission.Choice
	Note    string         `json:"note,omitempty"`
	// Reviewed and Revision do not change the grade. An edit of any field, including these two, counts as a new decision that
	// is based on the facts of the last run. The instructor can thus confirm an override that is listed as outdated.
	Reviewed bool `json:"reviewed,omitempty"`
	Revision int  `json:"revision,omitempty"`
	// Key is the name of the student as the instructor wrote it in the configuration file, or "" if that is unknown.
	// class.ResolveOverrides sets it.
	Key string `json:"key,omitempty"`
}

// Overrides holds overrides by the id of their submission.
type Overrides map[string]Override

// String describes what the override does.
func (o Override) String() string { return o.effects("graded ", " deducted") }

// Describe is like String, but gives a deduction with its unit, as in "10 points deducted". It is used in messages to the
// instructor.
func (o Override) Describe() string { return o.effects("graded ", o.unit()+" deducted") }

// DescribeWithoutProgram is like Describe, for a submission that lacks the chosen program.
func (o Override) DescribeWithoutProgram() string {
	return o.effects("the submission no longer has ", o.unit()+" deducted")
}

func (o Override) unit() string {
	if o.Deduct != nil && o.Deduct.String() == "1" {
		return " point"
	}
	return " points"
}

func (o Override) effects(graded, deducted string) string {
	var parts []string
	if o.Points != nil {
		parts = append(parts, "score set to "+o.Points.String())
	}
	if o.Deduct != nil {
		parts = append(parts, o.Deduct.String()+deducted)
	}
	if o.Program != "" {
		parts = slices.Insert(parts, 0, graded+o.Program)
	}
	if o.Reviewed && len(parts) == 0 {
		return "reviewed"
	}
	return cmp.Or(strings.Join(parts, ", "), "a note")
}

func (o Override) quotedNote() string {
	if o.Note == "" {
		return ""
	}
	return ` ("` + o.Note + `")`
}

// ChangesGrade reports whether the override sets points, a deduction or a program.
func (o Override) ChangesGrade() bool { return o.Points != nil || o.Deduct != nil || o.Program != "" }

// Score returns the final score of a student with the given facts, or nil if there is none.
func (o Override) Score(facts Facts) *result.Points {
	return Decision{Points: o.Points, Deduct: o.Deduct, Now: facts}.Evaluate().Score
}

// Line returns the override as a line of grading.yaml, under the given key.
func (o Override) Line(key string) string {
	var fields []string
	if o.Points != nil {
		fields = append(fields, "points: "+o.Points.String())
	}
	if o.Deduct != nil {
		fields = append(fields, "deduct: "+o.Deduct.String())
	}
	if o.Program != "" {
		fields = append(fields, "program: "+wording.YAMLString(o.Program))
	}
	if o.Note != "" {
		fields = append(fields, "note: "+wording.YAMLString(o.Note))
	}
	if o.Reviewed {
		fields = append(fields, "reviewed: true")
	}
	if o.Revision != 0 {
		fields = append(fields, "revision: "+strconv.Itoa(o.Revision))
	}
	return wording.YAMLString(key) + ": {" + strings.Join(fields, ", ") + "}"
}

// Equal reports whether two overrides are the same, apart from Key. Unlike ==, it compares the values of Points and Deduct
// instead of the pointers.
func (o Override) Equal(other Override) bool {
	o.Key = other.Key
	return reflect.DeepEqual(o, other)
}

func equalPoints(a, b *result.Points) bool { return reflect.DeepEqual(a, b) }

// Apply returns the result with the override's points and note. If the grader itself failed (a judge
// error), there is no score to deduct from, so only an override that sets Points has an effect.
func (o Override) Apply(r result.Result) result.Result {
	o.Reviewed, o.Revision, o.Key = false, 0, "" // these fields are for the instructor, and must not affect the result
	if o == (Override{}) || r.Verdict == result.JudgeError && o.Points == nil {
		return r
	}
	earned := r.Score
	// GradedScore keeps what the program earned, and Score becomes the final score.
	r.GradedScore, r.Override = &earned, cmp.Or(o.Note, o.String())
	if o.Program != "" {
		r.Doubts = nil // these warnings concern the choice of program, which the instructor has settled
	}
	r.Score, r.PointsSet = *o.Score(Facts{Score: earned.String()}), o.Points != nil
	return r
}

// Decided is like [Override.Apply], but also records in the result whether the override is still up to date. The argument
// outdated is the text from [Decision.Outdated]. If it is not "", Decided adds it to the result's Doubts, and does not mark the
// result as reviewed.
func (o Override) Decided(r result.Result, outdated string) result.Result {
	r = o.Apply(r)
	if wording.IsAbsent(r) {
		r = withoutSubmission(r)
	}
	r.Reviewed = o.Reviewed && outdated == ""
	switch {
	case outdated == "":
	case o.Reviewed && r.GradedScore == nil:
		r.Doubts = append(r.Doubts, result.Doubt{Kind: result.DoubtReview, Text: outdated})
	default:
		r.Doubts = append(r.Doubts, result.Doubt{Kind: result.DoubtOverride, Text: outdated})
	}
	return r
}

// withoutSubmission corrects the verdicts of a student who handed in nothing, whose result is stored as a failed build.
func withoutSubmission(r result.Result) result.Result {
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

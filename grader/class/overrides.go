package class

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
)

// Override is the instructor's manual correction to the grade of one submission. It is applied when the
// reports are written; the stored result keeps the score that the program earned.
type Override struct {
	Points  *grader.Points `json:"points,omitempty"`  // the final score
	Deduct  *grader.Points `json:"deduct,omitempty"`  // points subtracted from the earned score
	Program string         `json:"program,omitempty"` // the program to grade; see [Entry.Choice]
	Note    string         `json:"note,omitempty"`
	// Reviewed takes the submission off the list of things to check, until it or its score changes.
	Reviewed bool `json:"reviewed,omitempty"`
}

// NamedOverride is an override as the instructor wrote it.
type NamedOverride struct {
	Override
	Name  string // the submission's id, or a unique student or file name
	Where string // file and line, for errors
}

// Overrides holds overrides by the id of their submission.
type Overrides map[string]Override

// String describes what the override does.
func (o Override) String() string {
	var parts []string
	if o.Program != "" {
		parts = append(parts, "graded "+o.Program)
	}
	if o.Points != nil {
		parts = append(parts, "score set to "+o.Points.String())
	}
	if o.Deduct != nil {
		parts = append(parts, o.Deduct.String()+" deducted")
	}
	if o.Reviewed {
		parts = append(parts, "reviewed")
	}
	return cmp.Or(strings.Join(parts, ", "), "a note")
}

// equal compares the values of Points and Deduct, where == would compare the pointers.
func (o Override) equal(other Override) bool { return reflect.DeepEqual(o, other) }

// apply returns the result with the override's points and note. If the grader itself failed (a judge
// error), there is no score to deduct from, so only an override that sets Points has an effect.
func (o Override) apply(result grader.Result) grader.Result {
	o.Reviewed = false // a review is not shown to the student
	if o == (Override{}) || result.Verdict == grader.JudgeError && o.Points == nil {
		return result
	}
	earned := result.Score
	// GradedScore keeps what the program earned, and Score becomes the final score.
	result.GradedScore, result.Override = &earned, cmp.Or(o.Note, o.String())
	if o.Program != "" {
		result.Doubts = nil // these warnings concern the choice of program, which the instructor has settled
	}
	switch {
	case o.Points != nil:
		result.Score, result.PointsSet = *o.Points, true
	case o.Deduct != nil:
		result.Score = max(0, earned-*o.Deduct)
	}
	return result
}

// overriddenIDs returns the sorted ids that occur in any of the sets.
func overriddenIDs(sets ...Overrides) []string {
	all := Overrides{}
	for _, set := range sets {
		maps.Copy(all, set)
	}
	return slices.SortedFunc(maps.Keys(all), intake.IDOrder())
}

// mergeOverrides returns the overrides that an output folder has after shards (separately graded parts of the
// class) are merged into it. It is a three-way merge: before.Overrides are the folder's, before.MergedOverrides
// are those that the shards had at the last merge, and a change in the shards wins.
func mergeOverrides(before manifest, shards Overrides) (Overrides, error) {
	all := Overrides{}
	for _, id := range overriddenIDs(before.Overrides, shards) {
		override := before.Overrides[id]
		if !shards[id].equal(before.MergedOverrides[id]) {
			override = shards[id]
		}
		if override.Program != shards[id].Program {
			return nil, mergeError("run the shards again with the same --config", "the output folder and the shards differ in the program that an override chooses for %q", id)
		}
		if override != (Override{}) {
			all[id] = override
		}
	}
	return all, nil
}

package class

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/grader/report"
)

// Override is the instructor's manual correction to the grade of one submission. It is applied when the
// reports are written; the stored result keeps the score that the program earned.
type Override struct {
	Points  *grader.Points `json:"points,omitempty"`  // the final score
	Deduct  *grader.Points `json:"deduct,omitempty"`  // points subtracted from the earned score
	Program string         `json:"program,omitempty"` // the program to grade; see [Entry.Choice]
	Note    string         `json:"note,omitempty"`
	// Reviewed and Revision change no grade. Like any edit, a change of them makes the override a decision
	// about the facts of the last run.
	Reviewed bool `json:"reviewed,omitempty"`
	Revision int  `json:"revision,omitempty"`
	// Key is the name under which the instructor wrote it, or "" if that is unknown. [ResolveOverrides] sets it.
	Key string `json:"key,omitempty"`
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
func (o Override) String() string { return o.effects("graded ", " deducted") }

// describe is like String, for a sentence on the instructor's list.
func (o Override) describe() string { return o.effects("graded ", " points deducted") }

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

func (o Override) changesGrade() bool { return o.Points != nil || o.Deduct != nil || o.Program != "" }

// score returns the final score of a student with the given facts, or nil if there is none.
func (o Override) score(facts report.Facts) *grader.Points {
	return report.Decision{Points: o.Points, Deduct: o.Deduct, Now: facts}.Evaluate().Score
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
		fields = append(fields, "program: "+report.YAMLString(o.Program))
	}
	if o.Note != "" {
		fields = append(fields, "note: "+report.YAMLString(o.Note))
	}
	if o.Reviewed {
		fields = append(fields, "reviewed: true")
	}
	if o.Revision != 0 {
		fields = append(fields, "revision: "+strconv.Itoa(o.Revision))
	}
	return report.YAMLString(key) + ": {" + strings.Join(fields, ", ") + "}"
}

// equal compares the values of Points and Deduct, where == would compare the pointers. It ignores Key.
func (o Override) equal(other Override) bool {
	o.Key = other.Key
	return reflect.DeepEqual(o, other)
}

func equalPoints(a, b *grader.Points) bool { return reflect.DeepEqual(a, b) }

// apply returns the result with the override's points and note. If the grader itself failed (a judge
// error), there is no score to deduct from, so only an override that sets Points has an effect.
func (o Override) apply(result grader.Result) grader.Result {
	o.Reviewed, o.Revision, o.Key = false, 0, "" // the student sees none of these
	if o == (Override{}) || result.Verdict == grader.JudgeError && o.Points == nil {
		return result
	}
	earned := result.Score
	// GradedScore keeps what the program earned, and Score becomes the final score.
	result.GradedScore, result.Override = &earned, cmp.Or(o.Note, o.String())
	if o.Program != "" {
		result.Doubts = nil // these warnings concern the choice of program, which the instructor has settled
	}
	result.Score, result.PointsSet = *o.score(report.Facts{Score: earned.String()}), o.Points != nil
	return result
}

// overrideOf returns the joint effect of a submission's command and override, without a program that was not graded.
func (s *session) overrideOf(entry Entry) Override {
	override := s.facts.Commands[entry.ID].over(s.plan.Overrides[entry.ID])
	if entry.Choice != override.Program && !entry.isAbsent() {
		override.Program = ""
	}
	return override
}

// withOverride applies a submission's override to its measured result. It adds a doubt if the override was
// written for other facts.
func (s *session) withOverride(entry Entry, result grader.Result) grader.Result {
	override, outdated := s.overrideOf(entry), s.decisions[entry.ID].Outdated()
	result = override.apply(result)
	result.Reviewed = override.Reviewed && outdated == ""
	switch {
	case outdated == "":
	case override.Reviewed && result.GradedScore == nil:
		result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtReview, Text: outdated})
	default:
		result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtOverride, Text: outdated})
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
		if override.equal(shards[id]) && shards[id].Key != before.MergedOverrides[id].Key {
			override.Key = shards[id].Key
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

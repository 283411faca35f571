package class

import (
	"cmp"
	"fmt"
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
	return cmp.Or(strings.Join(parts, ", "), "a note")
}

// apply returns the result with the override applied. If the grader itself failed (a judge error),
// there is no score to deduct from, so only an override that sets Points has an effect.
func (o Override) apply(result grader.Result) grader.Result {
	if o == (Override{}) || result.Verdict == grader.JudgeError && o.Points == nil {
		return result
	}
	measured := result.Score
	result.GradedScore, result.Override = &measured, cmp.Or(o.Note, o.String())
	if o.Program != "" {
		result.Doubts = nil // the instructor has settled which program to grade
	}
	switch {
	case o.Points != nil:
		result.Score, result.PointsSet = *o.Points, true
	case o.Deduct != nil:
		result.Score = max(0, measured-*o.Deduct)
	}
	return result
}

// overrideBasis identifies the submission that the instructor saw when setting its points or program.
// Such an override would hide a resubmission.
type overrideBasis struct {
	Content string `json:"content"`           // the digest of the submission at that time
	Changed bool   `json:"changed,omitempty"` // the submission has another digest now
}

// trackOverride records the basis of a submission's override. Any edit of the override confirms it
// for the present content.
func (s *session) trackOverride(id, content string) {
	override := s.plan.Overrides[id]
	if override.Points == nil && override.Program == "" {
		return
	}
	basis, found := s.before.Bases[id]
	if !found || !reflect.DeepEqual(override, s.before.Overrides[id]) {
		basis.Content = content
	}
	basis.Changed = basis.Content != content
	s.bases[id] = basis
}

// outdated returns the doubt on a result whose submission has changed since the override was set.
func (o Override) outdated(result grader.Result) grader.Doubt {
	text := o.String()
	if o.Points != nil && result.Verdict != grader.JudgeError {
		text += ", but the program now earns " + result.GradedScore.String()
	}
	return grader.Doubt{Kind: grader.DoubtOverride, Text: text}
}

// ResolveOverrides finds the submission that each override names. If the override chooses a program, it
// sets [Entry.Choice] in entries. Errors include the file and line of the override.
func ResolveOverrides(named []NamedOverride, entries []Entry) (Overrides, error) {
	all, first := Overrides{}, map[string]NamedOverride{}
	for _, one := range named {
		id, err := idOf(one.Name, entries)
		if err != nil {
			return nil, fmt.Errorf("%s: overrides: %w", one.Where, err)
		}
		if other, found := first[id]; found {
			return nil, fmt.Errorf("%s: overrides: %q is the same submission as %q at %s; join the two entries", one.Where, one.Name, other.Name, other.Where)
		}
		if err := one.choose(id, entries); err != nil {
			return nil, fmt.Errorf("%s: the override of %q: %w", one.Where, one.Name, err)
		}
		all[id], first[id] = one.Override, one
	}
	return all, nil
}

// choose sets the Choice of the submission with this id, if there is one.
func (o Override) choose(id string, entries []Entry) error {
	at := slices.IndexFunc(entries, func(e Entry) bool { return e.ID == id })
	if at < 0 || o.Program == "" {
		return nil
	}
	entries[at].Choice = o.Program
	return entries[at].CheckChoice()
}

func overriddenIDs(sets ...Overrides) []string {
	all := Overrides{}
	for _, set := range sets {
		maps.Copy(all, set)
	}
	return slices.SortedFunc(maps.Keys(all), intake.IDOrder())
}

// mergeOverrides returns the overrides that an output folder has after shards are merged into it. An
// override that the instructor changed in that folder since the last merge is preserved, unless it was
// also changed in the shards.
func mergeOverrides(before manifest, shards Overrides) (Overrides, error) {
	all := Overrides{}
	for _, id := range overriddenIDs(before.Overrides, shards) {
		one := before.Overrides[id]
		if !reflect.DeepEqual(shards[id], before.MergedOverrides[id]) {
			one = shards[id]
		}
		if one.Program != shards[id].Program {
			return nil, mergeError("run the shards again with the same --config", "the output folder and the shards differ in the program that an override chooses for %q", id)
		}
		if one != (Override{}) {
			all[id] = one
		}
	}
	return all, nil
}

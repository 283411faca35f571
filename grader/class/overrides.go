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

// Override is the instructor's decision about one submission. It is applied when the reports
// are written; the journal keeps what was measured.
type Override struct {
	Points  *grader.Points `json:"points,omitempty"`  // the final score
	Deduct  *grader.Points `json:"deduct,omitempty"`  // subtracted from the measured score
	Program string         `json:"program,omitempty"` // see Entry.Choice
	Note    string         `json:"note,omitempty"`
}

// NamedOverride is an override as the instructor wrote it.
type NamedOverride struct {
	Override
	Name  string // anything that Plan.Only takes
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

// apply returns the result with its final score. A judge_error has no score to deduct from.
func (o Override) apply(result grader.Result) grader.Result {
	if o == (Override{}) || result.Verdict == grader.JudgeError && o.Points == nil {
		return result
	}
	measured := result.Score
	result.GradedScore, result.Override = &measured, cmp.Or(o.Note, o.String())
	if o.Program != "" {
		result.Doubts = nil // the instructor has chosen
	}
	switch {
	case o.Points != nil:
		result.Score, result.PointsSet = *o.Points, true
	case o.Deduct != nil:
		result.Score = max(0, measured-*o.Deduct)
	}
	return result
}

// ResolveOverrides finds the submission of each override and sets its Choice. An error says
// where the override is written.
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

// mergeOverrides returns the overrides of an output folder after shards are merged into it.
// Those that were changed in the folder since its last merge stay, unless the shards changed
// them too.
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

package reference

import "slices"

// Words describes one entry of a catalogue.
type Words struct {
	ID     string // fixed, kebab-case
	Title  string // a short sentence about the program; before changing it, see cases/gen/titles.go
	Topic  string // the part of the exercise that it belongs to
	Stage  string // id of the stage of cases at which the broken rule is taught
	Lesson bool   // the lesson itself names it
	Seen   string // a source that readers can look up, to follow "seen in"; may be empty
	Often  int    // the diagnosis's prior: an estimated weight, relative to the rest of the catalogue

	Does       string   // what the program does
	OtherWays  []string // Does for each of the Variants; "" means the same as Does
	Tempting   string   // why it looks right
	LessonSays string   // what the lesson says instead
	Shows      string   // how it shows in a trace
	Hint       string   // a hint that does not reveal the solution

	// Replaces names the field of the rules that the mistake changes.
	Replaces string
	// Bends is set if the mistake wraps the existing rule instead of replacing it. It can
	// then be combined with a mistake that replaces the same rule, and is applied after
	// it.
	Bends bool
	// Parts are the ids of mistakes whose combination is equivalent to this one.
	Parts []string
	// Nameless is set for entries that are never reported as a mistake: decoys,
	// equivalent rewrites and unwritten stages, whose ID is that of the stage. They come
	// last in a catalogue, and Model.Catalogue omits them.
	Nameless bool
	// Unlisted marks a nameless entry as a decoy: a wrong rule that keeps the diagnosis
	// from naming a mistake that only resembles the program's. It has no ID.
	Unlisted bool
	// Spelling marks a nameless entry as an equivalent rewrite: a correct way to write a
	// rule that changes the output only in combination with a mistake. Its ID is for
	// tests.
	Spelling bool
	// Describe, if not nil, describes each variant of a decoy as an edit.
	Describe func(way int) Edit `json:"-"`
}

// Edit describes a small change to a track's rules.
type Edit struct {
	Rule   string // the id of the rule that it changes
	Does   string // completes "The program behaves exactly as if"
	Should string // a sentence
	// Prior ranks edits with the same output. It starts at 1, for the least likely.
	Prior int
	// Effect is set if Does describes the behavior, not the code: "it never removed".
	Effect bool
	// MayBeCopy is set if modifying a copy of the state would have the same effect.
	MayBeCopy bool
}

// Mistake is one entry of a track's catalogue: a change to one rule, and its description.
type Mistake[R any] struct {
	Words
	Apply func(rules *R)
	// Variants are other forms of the same mistake whose output differs from Apply's on
	// some traces. Only the diagnosis needs them.
	Variants []func(rules *R)
	// Altered are decoys: the same rule with different constants. Their output must not
	// be attributed to the mistake.
	Altered []func(rules *R)
}

// Except returns the variants in ways, without those at the given indices.
func Except[R any](ways []func(rules *R), places ...int) []func(rules *R) {
	var kept []func(rules *R)
	for place, way := range ways {
		if !slices.Contains(places, place) {
			kept = append(kept, way)
		}
	}
	return kept
}

// DoneIn describes what the program does in the variant with this number.
func (w *Words) DoneIn(way int) string {
	if way > 0 && way <= len(w.OtherWays) && w.OtherWays[way-1] != "" {
		return w.OtherWays[way-1]
	}
	return w.Does
}

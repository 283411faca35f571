// Package mistakes is the catalogue of mistakes for the isr track. Each entry replaces
// one rule of the reference and explains the mistake to the student.
//
// Tests check these invariants:
//   - An entry replaces exactly the field of isr.Rules that it names.
//   - Some trace distinguishes each entry from the reference and from every other entry.
//   - Every entry has all its texts, and ids never change.
//
// To add a mistake, write its function in the file for its topic and list it there. The
// tests report what is missing.
package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// Mistake is one entry of the catalogue. The other tracks use the generic Mistake type of package
// isrgrade/reference, to which [Model] converts this one.
type Mistake struct {
	ID string // in kebab-case; an id never changes
	// Title is a short sentence, which usually begins "the program".
	Title string
	Topic Topic
	// Stage is the id of the exercise's stage that introduces the rule that this mistake breaks.
	Stage string
	// Lesson is set if the course lesson behind the exercise mentions this mistake.
	Lesson bool
	// CommonName is what people call a classic mistake. It is "" for all others.
	CommonName string
	// Seen counts the public implementations with this mistake, of 54 that a model read and labelled. It is not
	// evidence, and no output shows it. The diagnosis uses it to rank hypotheses that match an output equally well.
	Seen int

	Does       string // a description of the mistake, which begins "The program"
	Tempting   string // why the mistake looks right to a student
	LessonSays string // the correct rule
	Shows      string // an example: a short trace, with the right output and the output under this mistake
	Hint       string // a hint that does not reveal the solution
	// Neighbor is set if the mistake is usually missing code; see [reference.Neighbor].
	Neighbor *reference.Neighbor

	// Replaces names the field of isr.Rules that Apply changes.
	Replaces string
	Apply    func(*isr.Rules)
	// Wraps is set if Apply wraps the existing rule instead of replacing it, so that it
	// can be combined with a mistake that replaces the same rule.
	Wraps bool
	// Parts are the ids of mistakes whose combination is equivalent to this one.
	Parts []string
	// Variants are other forms of the same mistake whose output differs from Apply's on
	// some traces. Only the diagnosis needs them.
	Variants []func(*isr.Rules)
	// VariantDoes holds a description of each element of Variants. For an empty string, the text in
	// the field Does is used.
	VariantDoes []string

	applyOrder int // when several mistakes are combined, Apply applies them in increasing order of this number
}

// Topic is the part of the exercise that a mistake belongs to.
type Topic string

// The topics, in the order of the exercise.
const (
	CaughtUpRule      Topic = "Caught-up rule"
	ShrinkRule        Topic = "Shrink"
	JoinRule          Topic = "Join"
	HighWatermarkRule Topic = "High watermark"
	LogAndOffsets     Topic = "Log and offsets"
	StartAndMinISR    Topic = "Start and minimum ISR"
)

// All returns the catalogue in order. The caller owns the slice.
func All() []Mistake {
	all := slices.Concat(caughtUp(), shrink(), join(), highWatermark(), logAndOffsets(), startAndMinISR())
	for i := range all {
		all[i].applyOrder = i
		if all[i].Wraps { // a mistake that wraps a rule is applied after all that replace one
			all[i].applyOrder += len(all)
		}
	}
	return all
}

// ByID returns the mistake with this id, and reports whether the catalogue has one.
func ByID(id string) (Mistake, bool) {
	all := All()
	i := slices.IndexFunc(all, func(m Mistake) bool { return m.ID == id })
	if i < 0 {
		return Mistake{}, false
	}
	return all[i], true
}

// Apply returns the correct rules as changed by the chosen mistakes. The result depends on the
// order of changes to the same rule, so Apply always uses catalogue order, except that mistakes
// that wrap a rule (Mistake.Wraps) come last.
func Apply(chosen ...Mistake) isr.Rules {
	rules := isr.CorrectRules()
	byApplyOrder := func(a, b Mistake) int { return a.applyOrder - b.applyOrder }
	for _, mistake := range slices.SortedStableFunc(slices.Values(chosen), byApplyOrder) {
		mistake.Apply(&rules)
	}
	return rules
}

// stepsField names the field of isr.Rules that lists the steps of each command. Mistakes edit those lists instead of
// replacing them, so this is the only field that any number of mistakes can change together.
const stepsField = "Steps"

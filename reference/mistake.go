package reference

// Metadata holds the texts and other metadata of one entry in a track's catalogue of mistakes.
type Metadata struct {
	ID string // in kebab-case; an id never changes
	// Title is a short sentence, which usually begins "the program".
	Title string
	// CommonName is what people call a classic mistake, one of the four in the README. It is "" for all others.
	CommonName string
	// Form is set for a mistake that only its effect defines; see Model.EffectOnly. It is the id of a mistake of the
	// catalogue with that effect, at which generated traces aim instead.
	Form   string
	Topic  string // the part of the exercise that the mistake belongs to
	Stage  string // the id of the stage that introduces the rule that this mistake breaks
	Lesson bool   // whether the course lesson on which the exercise is based mentions this mistake
	Seen   string // where the mistake has occurred, printed after "seen in"; may be empty
	Prior  int    // the prior: an estimate of how common the mistake is, relative to the other entries

	Does string // a description of the mistake, which begins "The program"
	// VariantDoes holds a description for each element of Mistake.Variants, in the same order. Where an element is
	// empty or missing, the description of the mistake's main form, in the field Does, applies.
	VariantDoes []string
	// Simulated is a sentence that says which case of Does the simulator plays, if Does covers several; else "".
	Simulated  string `json:"-"`
	Tempting   string // why the mistake looks right to a student
	LessonSays string // the correct rule, in our own words
	Shows      string // an example: a short trace, with the right output and the output under this mistake
	// Hint is a hint that does not reveal the solution. Every question in it is a yes/no question,
	// and "yes" means that the student has found the fault.
	Hint string
	// Neighbor is set if the mistake is usually missing code, whose place is beside a test that the program does have.
	Neighbor *Neighbor `json:"-"`

	// Replaces names the field of the rules that the mistake changes.
	Replaces string
	// Wraps is set if the mistake wraps the existing rule instead of replacing it. Such a mistake
	// can be combined with one that replaces the same rule, and then wraps the replacement.
	Wraps bool
	// Parts are the ids of mistakes whose combination is equivalent to this one.
	Parts []string
	// Nameless is set for entries that are never reported as a mistake. There are three kinds:
	// decoys (see IsDecoy), equivalent rewrites (see IsRewrite), and entries that model a program
	// in which a stage is not written yet, whose ID is the id of that stage. Nameless entries come
	// last in a catalogue, and Model.Catalogue omits them.
	Nameless bool
	// IsDecoy marks a nameless entry as a decoy: a wrong rule that has no ID and exists only to
	// prevent false diagnoses. If a decoy matches a program's output better than a similar named
	// mistake does, the diagnosis does not report that mistake.
	IsDecoy bool
	// IsRewrite marks a nameless entry as an equivalent rewrite: a correct way to write a rule that
	// changes the output only in combination with a mistake. Only tests use its ID.
	IsRewrite bool
	// Describe returns the text that a report prints about one variant of a decoy, when it says what a program does
	// without naming a mistake. It is nil if reports never mention the entry's variants.
	Describe func(variant int) Edit `json:"-"`
}

// IsEdit reports whether the entry is a decoy that a report can describe.
func (m Metadata) IsEdit() bool { return m.Describe != nil }

// Edit describes a small change to a track's rules, such as a wrong operator. A report uses it to say
// what a program does when no named mistake matches.
type Edit struct {
	Rule   string // the id of the rule that the edit changes, such as "caught-up"
	Does   string // a clause that completes the sentence "The program behaves exactly as if ..."
	Should string // a sentence that says what the program should do instead
	// Prior ranks edits that produce the same output. A higher value is more likely, and the lowest
	// is 1.
	Prior int
	// Effect is set if Edit.Does describes what the program does rather than how its code is
	// written, as in "it never removed a follower".
	Effect bool
	// MayBeCopy is set if a program also behaves as the edit describes when it accidentally updates a copy of its state
	// instead of the original.
	MayBeCopy bool
}

// Mistake is one entry of a track's catalogue: a change to one rule, and its description.
type Mistake[R any] struct {
	Metadata
	Apply func(rules *R)
	// Variants are other forms of the same mistake whose output differs from Apply's on
	// some traces. Only the diagnosis needs them.
	Variants []func(rules *R)
	// Altered holds versions of the mistake with different constants. They serve as decoys (see
	// Metadata.IsDecoy): a program that matches one of them must not be reported as making this
	// mistake.
	Altered []func(rules *R)
}

// Decoy returns a decoy (see Metadata.IsDecoy) whose variants replace the named field of the rules. Leave out a variant
// that prints the same as a correct program, or as one or two named mistakes. It would match a program as well as they
// do, and so keep the diagnosis from naming them.
func Decoy[R any](field string, variants ...func(rules *R)) Mistake[R] {
	metadata := Metadata{Replaces: field, Nameless: true, IsDecoy: true}
	return Mistake[R]{Metadata: metadata, Apply: variants[0], Variants: variants[1:]}
}

// WrappingDecoy is like [Decoy], for variants that wrap the current rule (see Metadata.Wraps).
func WrappingDecoy[R any](field string, variants ...func(rules *R)) Mistake[R] {
	entry := Decoy(field, variants...)
	entry.Wraps = true
	return entry
}

// VariantPer returns one variant (a function that changes the rules) for each element of options. The variant calls
// apply with the rules and that element.
func VariantPer[R, T any](options []T, apply func(rules *R, option T)) []func(rules *R) {
	variants := make([]func(rules *R), len(options))
	for i, option := range options {
		variants[i] = func(rules *R) { apply(rules, option) }
	}
	return variants
}

// DescribeVariant describes what a program does if it has the given variant of the mistake. Variant 0 is the main form,
// and variant i is Mistake.Variants[i-1].
func (m *Metadata) DescribeVariant(variant int) string {
	if variant > 0 && variant <= len(m.VariantDoes) && m.VariantDoes[variant-1] != "" {
		return m.VariantDoes[variant-1]
	}
	return m.Does
}

// A Neighbor describes a test in a program's source, beside which the code for a missing rule belongs. The test is
// recognized by its effect: a program in which it always holds makes another mistake.
type Neighbor struct {
	// Forced is the id of that other mistake.
	Forced string
	// Trace shows it in one reply. The missing rule has no effect on the trace.
	Trace string
	// Advice continues a sentence such as "Line 12 seems to test for". The code may be there and have no effect, so
	// the sentence must not say that it is missing.
	Advice string
}

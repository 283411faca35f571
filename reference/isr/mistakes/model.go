package mistakes

import (
	"slices"

	frame "isrgrade/reference"
	reference "isrgrade/reference/isr"
)

// Model returns the model of the isr track, which combines the leader's state machine with this
// catalogue.
func Model() *frame.Model {
	all := All()
	var catalogue []frame.Mistake[reference.Rules]
	for _, m := range all {
		catalogue = append(catalogue, frame.Mistake[reference.Rules]{
			Words: frame.Metadata{
				ID: m.ID, Title: m.Title, Topic: string(m.Topic), Stage: m.Stage, Lesson: m.Lesson, Often: prior(m, all),
				Does: m.Does, OtherWays: m.VariantDoes, Tempting: m.Tempting, LessonSays: m.LessonSays, Shows: m.Shows, Hint: m.Hint,
				Replaces: m.Replaces, Bends: m.Bends, Parts: m.Parts,
			},
			Apply: m.Apply, Variants: m.Variants, Altered: altered(m),
		})
	}
	catalogue = slices.Concat(catalogue, notBegun(), rewrites(), described(), decoys())
	return frame.NewModel(reference.Grammar(), reference.NewValidator, reference.Machine(), catalogue, stepsField)
}

// prior returns an estimate of how common the mistake is, which the diagnosis uses to rank
// hypotheses. A mistake that is a combination of others (Mistake.Parts) gets the estimate of the
// rarest of them.
func prior(m Mistake, all []Mistake) int {
	if len(m.Parts) == 0 {
		return m.Seen.Implementations
	}
	var weights []int
	for _, part := range all {
		if slices.Contains(m.Parts, part.ID) {
			weights = append(weights, part.Seen.Implementations)
		}
	}
	return slices.Min(weights)
}

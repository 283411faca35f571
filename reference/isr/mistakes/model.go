package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// Model returns the model of the isr track, which combines the leader's state machine with this
// catalogue. In the generic form of an entry, Altered holds versions of the mistake with other constants.
func Model() *reference.Model {
	all := All()
	var catalogue []catalogueEntry
	for _, m := range all {
		catalogue = append(catalogue, catalogueEntry{
			ID: m.ID, Title: m.Title, Topic: string(m.Topic), Stage: m.Stage, Lesson: m.Lesson,
			Prior: prior(m, all), CommonName: m.CommonName, Does: m.Does, VariantDoes: m.VariantDoes,
			Tempting: m.Tempting, LessonSays: m.LessonSays, Shows: m.Shows, Hint: m.Hint,
			Replaces: m.Replaces, Wraps: m.Wraps, Parts: m.Parts, Neighbor: m.Neighbor,
			Apply: m.Apply, Variants: m.Variants, Altered: alteredVariants(m),
		})
	}
	// These entries are never reported. Rewrites are other correct ways to write a rule. Decoys are
	// wrong rules that keep a merely similar mistake from being named.
	catalogue = slices.Concat(catalogue, unwrittenStages(), rewrites(), editDecoys(), decoys())
	for i := range catalogue {
		if entry := &catalogue[i]; entry.IsDecoy {
			entry.Topic = string(topicOf[entry.Replaces])
		}
	}
	catalogue = append(catalogue, lenientShrink())
	return reference.NewModel(isr.Grammar(), isr.NewValidator, isr.Machine(), catalogue, stepsField)
}

// prior returns an estimate of how common the mistake is, which the diagnosis uses to rank
// hypotheses. A mistake that is a combination of others (Mistake.Parts) gets the estimate of the
// rarest of them.
func prior(m Mistake, all []Mistake) int {
	if len(m.Parts) == 0 {
		return m.Seen
	}
	var priors []int
	for _, part := range all {
		if slices.Contains(m.Parts, part.ID) {
			priors = append(priors, part.Seen)
		}
	}
	return slices.Min(priors)
}

// unwrittenStages returns entries that model a program in which the stage 1-log or 2-fetch is not implemented yet. Each
// has the id of its stage, and is marked Nameless so that it is never reported as a mistake.
func unwrittenStages() []catalogueEntry {
	unwritten := func(stage, field string, apply mutator) catalogueEntry {
		return catalogueEntry{ID: stage, Stage: stage, Replaces: field, Nameless: true, Apply: apply}
	}
	return []catalogueEntry{
		unwritten("1-log", "Grow", func(r *isr.Rules) {
			r.Grow = func(leo, _ int64) int64 { return leo }
		}),
		unwritten("2-fetch", "HighWatermark", func(r *isr.Rules) {
			r.HighWatermark = func(_ *isr.Config, s *isr.State, _ int64) int64 { return s.HW }
		}),
	}
}

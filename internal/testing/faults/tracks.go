package faults

import (
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/failover"
	failovermistakes "isrgrade/reference/failover/mistakes"
	"isrgrade/reference/isr"
	isrmistakes "isrgrade/reference/isr/mistakes"
	"isrgrade/reference/kafka"
	kafkamistakes "isrgrade/reference/kafka/mistakes"
	"isrgrade/reference/produce"
	producemistakes "isrgrade/reference/produce/mistakes"
)

// A definition describes a [Fault], a wrong rule that is not in the catalogue of mistakes. Rules is the
// track's struct of rules, with one field per rule.
type definition[Rules any] struct {
	name     string       // what the rule does wrong
	rule     string       // the name of the field that apply changes
	apply    func(*Rules) // plants the fault in the correct rules
	includes []string     // the ids of the catalogue's mistakes that are part of the fault
}

// including records that mistakes of the catalogue are part of the fault.
func (d definition[Rules]) including(mistakeIDs ...string) definition[Rules] {
	d.includes = mistakeIDs
	return d
}

// Of returns the faults of a track: first those on which the diagnosis may be tuned, then those that are held
// out to measure it.
func Of(exercise *gen.Exercise) []Fault {
	switch exercise.ID {
	case "produce":
		return newFaults(exercise, produce.Machine(), producemistakes.All(), tuningProduceFaults(), heldOutProduceFaults())
	case "kafka":
		return newFaults(exercise, kafka.Machine(), kafkamistakes.All(), tuningKafkaFaults(), heldOutKafkaFaults())
	case "failover":
		return newFaults(exercise, failover.Machine(), failovermistakes.All(), tuningFailoverFaults(), heldOutFailoverFaults())
	default:
		return newFaults(exercise, isr.Machine(), isrCatalogue(), tuningISRFaults(), heldOutISRFaults())
	}
}

// isrCatalogue returns the isr track's catalogue of mistakes as [reference.Mistake] values, which [newFaults] needs. The
// other tracks already use that type, but isr has a type of its own.
func isrCatalogue() []reference.Mistake[isr.Rules] {
	var catalogue []reference.Mistake[isr.Rules]
	for _, m := range isrmistakes.All() {
		metadata := reference.Metadata{ID: m.ID, Replaces: m.Replaces, Wraps: m.Wraps}
		catalogue = append(catalogue, reference.Mistake[isr.Rules]{
			Metadata: metadata, Apply: m.Apply, Variants: m.Variants,
		})
	}
	return catalogue
}

// newFaults builds a Fault from each definition. Its model is that of the track, except that the state
// machine starts from the faulty rules instead of the correct ones. Mistakes are then applied on top.
func newFaults[Config, State, Rules any](
	exercise *gen.Exercise, machine reference.Machine[Config, State, Rules], catalogue []reference.Mistake[Rules],
	tuning, heldOut []definition[Rules],
) []Fault {
	var all []Fault
	for i, d := range slices.Concat(tuning, heldOut) {
		faulty := machine
		// A machine's Right function returns the rules to which mistakes are applied. These are normally the correct rules.
		faulty.Right = func() Rules {
			rules := machine.Right()
			d.apply(&rules)
			return rules
		}
		model := reference.NewModel(exercise.Grammar, exercise.NewValidator, faulty, catalogue)
		all = append(all, Fault{Name: d.name, Includes: d.includes, HeldOut: i >= len(tuning), rule: d.rule, model: model})
	}
	return all
}

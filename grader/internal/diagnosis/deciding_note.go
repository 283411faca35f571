package diagnosis

import (
	"reflect"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// markDecidingNotes sets [result.Note.IsDeciding] in the example of each named mistake, and in that of the next stage
// if it is the same trace.
func (s *subject) markDecidingNotes(d *Diagnosis) error {
	for _, claim := range d.Mistakes {
		if claim.Counterexample == nil || s.Engine().Find(claim.ID) < 0 {
			continue
		}
		c, err := s.CounterexampleCase(claim.Counterexample)
		if err != nil {
			return err
		}
		mutant := s.exercise.NewSimulator(s.mutationOf(claim))
		step := actingStep(c.Trace, claim.Counterexample, mutant)
		markNote(claim.Counterexample, step)
		if d.Step != nil && d.Step.Counterexample != nil && d.Step.Counterexample.Trace == claim.Counterexample.Trace {
			markNote(d.Step.Counterexample, step)
		}
	}
	return nil
}

// actingStep returns the position, from 1, of the last command of an example at which the state of a mutant begins to
// differ from the right one. It returns 0 if the state never differs.
func actingStep(trace *cases.Trace, example *result.Counterexample, mutant reference.Simulator) (step int) {
	right := trace.Model.NewSimulator()
	right.Begin(&trace.Config)
	mutant.Begin(&trace.Config)
	var reply reference.Reply
	for i, command := range trace.Commands() {
		if example.Difference != nil && i >= example.Difference.Step {
			break
		}
		wasSame := reflect.DeepEqual(right.View(), mutant.View())
		right.Step(&command, &reply)
		mutant.Step(&command, &reply)
		if wasSame && !reflect.DeepEqual(right.View(), mutant.View()) {
			step = i + 1
		}
	}
	return step
}

// markNote marks the last note on a command, which gives its outcome.
func markNote(example *result.Counterexample, step int) {
	for i, note := range slices.Backward(example.Notes) {
		if note.Step == step {
			example.Notes[i].IsDeciding = true
			return
		}
	}
}

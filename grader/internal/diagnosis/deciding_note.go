package diagnosis

import (
	"reflect"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// markDecidingNotes sets [result.Note.IsDeciding] in the example of each named mistake, and in that of the next stage
// if it is the same trace. In the other examples, it marks the note of [markLastEvent].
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
	for _, example := range d.Examples() {
		isMarked := slices.ContainsFunc(example.Notes, func(note result.Note) bool { return note.IsDeciding })
		if isMarked || example.Difference == nil || example.Minimal == result.Reduced {
			continue
		}
		c, err := s.CounterexampleCase(example.Counterexample)
		if err != nil {
			return err
		}
		markLastEvent(c.Trace, example.Counterexample)
	}
	return nil
}

// markLastEvent marks the note on the last event before the wrong reply, and adds it if it is missing. An event is a
// command whose notes are about none of the usual rules, such as an answer of the controller or a rejected fetch.
// [leadingNotes] cannot tell whether it leads to the wrong value, but a minimal example has it only if it does.
func markLastEvent(trace *cases.Trace, example *result.Counterexample) {
	all := notesUpTo(trace, example.Difference.Step)
	for _, note := range slices.Backward(all) {
		isUsual := func(other stepNote) bool { return other.step == note.step && other.Topic != reference.OtherTopic }
		if note.step == example.Difference.Step || slices.ContainsFunc(all, isUsual) {
			continue
		}
		if !slices.ContainsFunc(example.Notes, func(kept result.Note) bool { return kept.Step == note.step }) {
			example.Notes = append(example.Notes, result.Note{Step: note.step, Text: note.String()})
			slices.SortStableFunc(example.Notes, func(a, b result.Note) int { return a.Step - b.Step })
		}
		markNote(example, note.step)
		return
	}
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

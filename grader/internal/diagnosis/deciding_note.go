package diagnosis

import (
	"cmp"
	"reflect"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// markDecidingNotes sets [result.Note.IsDeciding] in each example of a wrong reply: at its [lastCause], and at the
// command where its fault acts, if the fault is known.
func (s *subject) markDecidingNotes(d *Diagnosis) error {
	faults := map[string]reference.Mutation{} // by the trace, which the next stage or a rule may share with its cause
	for _, claim := range d.Mistakes {
		if claim.Counterexample != nil && s.Engine().Find(claim.ID) >= 0 {
			faults[claim.Counterexample.Trace] = s.mutationOf(claim)
		}
	}
	for i, behavior := range d.Behavior {
		if behavior.Counterexample != nil {
			faults[behavior.Counterexample.Trace] = d.edits[i]
		}
	}
	examples := append(s.shownTraces(d), d.Counterexample)
	for _, rule := range d.Rules {
		examples = append(examples, rule.Example)
	}
	for _, example := range examples {
		if example == nil || example.Difference == nil {
			continue
		}
		c, err := s.CounterexampleCase(example)
		if err != nil {
			return err
		}
		markNote(c.Trace, example, lastCause(c.Trace, example))
		if fault, isKnown := faults[example.Trace]; isKnown {
			step := actingStep(c.Trace, example, s.exercise.NewSimulator(fault))
			markNote(c.Trace, example, cmp.Or(step, example.Difference.Step))
		}
	}
	return nil
}

// lastCause returns the position, from 1, of the last event before the wrong reply, or else of the last earlier command
// that leads to the wrong value.
//
// An event is a command whose notes are about none of the usual rules, such as an answer of the controller or a
// rejected fetch. [leadingNotes] cannot tell whether it leads to the wrong value, but a minimal example has it only if
// it does.
func lastCause(trace *cases.Trace, example *result.Counterexample) int {
	wrong := example.Difference.Step
	all := notesUpTo(trace, wrong)
	for _, note := range slices.Backward(all) {
		isUsual := func(other stepNote) bool { return other.step == note.step && other.Topic != reference.OtherTopic }
		if example.Minimal != result.Reduced && note.step < wrong && !slices.ContainsFunc(all, isUsual) {
			return note.step
		}
	}
	for _, note := range slices.Backward(example.Notes) {
		if note.Step < wrong {
			return note.Step
		}
	}
	return wrong
}

// actingStep returns the position, from 1, of the last command of an example at which the state of a mutant begins to
// differ from the right one. It returns 0 if the state never differs.
func actingStep(trace *cases.Trace, example *result.Counterexample, mutant reference.Simulator) (step int) {
	right := trace.Model.NewSimulator()
	right.Begin(&trace.Config)
	mutant.Begin(&trace.Config)
	var reply reference.Reply
	for i, command := range trace.Commands() {
		if i >= example.Difference.Step {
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

// markNote marks the last note on a command, which gives its outcome. It adds that note if the example lacks it.
func markNote(trace *cases.Trace, example *result.Counterexample, step int) {
	at := slices.IndexFunc(example.Notes, func(note result.Note) bool { return note.Step > step })
	if at < 0 {
		at = len(example.Notes)
	}
	if at > 0 && example.Notes[at-1].Step == step {
		example.Notes[at-1].IsDeciding = true
		return
	}
	if all := notesUpTo(trace, step); len(all) > 0 && all[len(all)-1].step == step {
		added := result.Note{Step: step, Text: all[len(all)-1].String(), IsDeciding: true}
		example.Notes = slices.Insert(slices.Clone(example.Notes), at, added)
	}
}

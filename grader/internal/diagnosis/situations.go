package diagnosis

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// A situation is a branch of a rule, together with whether the command that takes it prints a reply.
type situation struct {
	verb   int
	note   string // see [reference.Note.Kind]
	prints bool
}

func situationsOf(trace *cases.Trace) (all []situation) {
	replies := trace.Expected()
	simulator := trace.Model.NewSimulator()
	simulator.Begin(&trace.Config)
	var reply reference.Reply
	for i, command := range trace.Commands() {
		for _, note := range reference.NotesOf(simulator, &command) {
			all = append(all, situation{int(command.Verb), note.Kind, len(replies[i]) > 0})
		}
		simulator.Step(&command, &reply)
	}
	return all
}

// situationsUpTo returns the situations in a trace and in the visible cases up to its stage, if the program mostly
// fails a later stage. Any other may need code that is not written yet, and so could fail for another reason than the
// trace does. It returns nil if there is no such stage.
func (s *subject) situationsUpTo(stage string, trace *cases.Trace) map[situation]bool {
	mostlyFails := func(later result.StageResult) bool { return later.ID > stage && 2*later.Passed < later.Cases }
	if s.exercise.StageIndex(stage) < 0 || !slices.ContainsFunc(s.Scored.Stages, mostlyFails) {
		return nil
	}
	all := situationsOf(trace)
	for _, c := range s.Cases {
		if !c.Hidden && !c.Long && c.Stage <= stage {
			all = append(all, situationsOf(c.Trace)...)
		}
	}
	known := map[situation]bool{}
	for _, found := range all {
		known[found] = true
	}
	return known
}

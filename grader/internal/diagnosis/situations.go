package diagnosis

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/result"
)

// A situation is a branch of a rule, together with whether the command that takes it prints a reply.
type situation struct {
	stepKind
	prints bool
}

func situationsOf(trace *cases.Trace) (all []situation) {
	replies := trace.Expected()
	for _, step := range stepsOf(trace) {
		all = append(all, situation{step.kind, len(replies[step.command-1]) > 0})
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

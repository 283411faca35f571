package diagnosis

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// markUnprinted marks the examples that lack a kind of line which the program prints in no run. A selection of the
// cases is too little evidence for that, and a line that cannot be read may be of any kind.
func (s *subject) markUnprinted(d *Diagnosis) {
	hasUnreadable := func(r trial.Run) bool { return len(r.Replies) < len(r.NormalizedLines) }
	if s.IsSubset || !s.canName() || slices.ContainsFunc(s.runs, hasUnreadable) {
		return
	}
	for _, example := range s.shownTraces(d) {
		difference := example.Difference
		if difference == nil || difference.Kind != result.DifferenceMissing {
			continue
		}
		missing, _ := s.exercise.ReadReply(example.Expected[example.Line-1])
		kind := trial.KindOfReply(s.exercise.Model, missing)
		isOfKind := func(reply string) bool { return trial.KindOfReply(s.exercise.Model, reply) == kind }
		printsKind := func(r trial.Run) bool { return slices.ContainsFunc(r.Replies, isOfKind) }
		if !slices.ContainsFunc(slices.Concat(s.runs, s.visibleRuns()), printsKind) {
			difference.Title = "the program never prints " + kind
			difference.IsNeverPrinted = true
		}
	}
}

package mistakesearch

import (
	"slices"

	"isrgrade/grader/internal/trial"
)

// WithoutUnseen returns a verdict without the mistakes whose only evidence is a missing line. Several mistakes can
// together imitate a program that just leaves out a reply, but one that "waits" must have been seen to answer later.
func (s *Session) WithoutUnseen(v Verdict) Verdict {
	unseen := slices.DeleteFunc(s.engine.Named(v.Named), func(m Mutation) bool { return !s.isUnseen(v.Named, m) })
	isWritten := func(m Mutation) bool { return s.engine.Entries[m.Entry].Unwritten == "" }
	// A program whose stages are not all written does leave out lines, for no other reason.
	if len(unseen) == 0 || v.Certain && !slices.ContainsFunc(unseen, isWritten) {
		return v
	}
	return Verdict{Named: v.Named.Except(unseen), Likeness: v.Likeness}
}

// isUnseen reports whether a mistake of the hypothesis only accounts for lines that the program leaves out, although a
// program with just that mistake would also print something that this one never does.
func (s *Session) isUnseen(h Hypothesis, mistake Mutation) bool {
	alone := Hypothesis{mistake}
	var omitted []string
	predictsWrongLine, printsOwnLine := false, false
	for _, run := range s.search.Runs {
		right, own := s.engine.Lines(nil, run.Trace), s.engine.Lines(alone, run.Trace)
		with, without := s.engine.Lines(h, run.Trace), s.engine.Lines(h.Except(alone), run.Trace)
		wrong := linesNotIn(run.Printed, right)
		isPrinted := func(line string) bool { return slices.Contains(wrong, line) }
		if slices.ContainsFunc(linesNotIn(with, without), isPrinted) {
			return false
		}
		predictsWrongLine = predictsWrongLine || len(linesNotIn(own, right)) > 0
		// Another mistake may print the same line, so the mistake's own output counts too.
		printsOwnLine = printsOwnLine || slices.ContainsFunc(own, isPrinted)
		if len(with) < len(without) {
			omitted = append(omitted, linesNotIn(without, with)...)
		}
	}
	return omitted != nil && (predictsWrongLine && !printsOwnLine || s.predictsUnprintedKind(alone, omitted[0]))
}

// predictsUnprintedKind reports whether a mistake prints lines of the same kind as the omitted one, and the program
// never does.
func (s *Session) predictsUnprintedKind(mistake Hypothesis, omitted string) bool {
	model := s.engine.exercise.Model
	kind := trial.KindOfReply(model, omitted)
	isOfKind := func(line string) bool { return trial.KindOfReply(model, line) == kind }
	prints := func(run Observation) bool { return slices.ContainsFunc(run.Printed, isOfKind) }
	predicts := func(run Observation) bool { return slices.ContainsFunc(s.engine.Lines(mistake, run.Trace), isOfKind) }
	return !slices.ContainsFunc(s.search.Runs, prints) && slices.ContainsFunc(s.search.Runs, predicts)
}

// linesNotIn returns the lines that are left after removing one for each of the others.
func linesNotIn(lines, others []string) (left []string) {
	count := map[string]int{}
	for _, line := range others {
		count[line]++
	}
	for _, line := range lines {
		count[line]--
		if count[line] < 0 {
			left = append(left, line)
		}
	}
	return left
}

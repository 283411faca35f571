package diagnosis

import (
	"context"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

func (s *subject) hasKind(replies []string, kind string) bool {
	isOfKind := func(reply string) bool { return trial.KindOfReply(s.exercise.Model, reply) == kind }
	return slices.ContainsFunc(replies, isOfKind)
}

// neverPrints reports whether no run has a kind of line. A selection of the cases is too little evidence for that, and
// a line that cannot be read may be of any kind.
func (s *subject) neverPrints(kind string) bool {
	mayPrint := func(r trial.Run) bool { return len(r.Replies) < len(r.NormalizedLines) || s.hasKind(r.Replies, kind) }
	prints := func(r trial.Run) bool { return s.hasKind(r.Replies, kind) }
	return !s.IsSubset && s.canName() && !slices.ContainsFunc(s.runs, mayPrint) &&
		!slices.ContainsFunc(s.visibleRuns(), prints)
}

// missingKind returns the kind of the line that a difference lacks, or "" if it is about something else.
func (s *subject) missingKind(difference *result.Difference) string {
	if difference == nil || difference.Kind != result.DifferenceMissing {
		return ""
	}
	missing, isReply := s.exercise.ReadReply(difference.Expected[0])
	if !isReply {
		return ""
	}
	return trial.KindOfReply(s.exercise.Model, missing)
}

// addUnprinted makes sure that an example shows a kind of line which the program never prints. It becomes that of the
// next stage, if there is one, and otherwise a finding of its own.
func (s *subject) addUnprinted(ctx context.Context, d *Diagnosis) error {
	if !s.canName() || !s.begin(ctx, "unprinted line") {
		return nil
	}
	run, kind := s.unprintedRun(d)
	lacksKind := func(c *result.Counterexample) bool { return c != nil && s.missingKind(c.Difference) == kind }
	isNamed := slices.ContainsFunc(d.Mistakes, func(c result.Claim) bool { return lacksKind(c.Counterexample) })
	isShown := d.Step == nil && isNamed || d.Step != nil && lacksKind(d.Step.Counterexample)
	if run == nil || isShown {
		return nil
	}
	isWanted := func(r *trial.Run) bool { return s.missingKind(r.Difference()) == kind }
	example, err := s.reduce(ctx, run, s.withinStage(run.Stage, run.Trace), isWanted)
	switch {
	case err != nil:
		return err
	case d.Step != nil:
		d.Step.Counterexample = example
		return nil
	}
	d.Findings = append(d.Findings, result.Finding{
		ID: "never-printed", Title: neverPrintsTitle + kind, Counterexample: example,
		Text: "Is the code that prints this line missing, or is its condition never true?",
	})
	return nil
}

const neverPrintsTitle = "the program never prints "

// unprintedRun returns the shortest visible run of the earliest stage that lacks a kind of line which the program never
// prints, and that kind. It returns nil if there is none, or if the student has not got as far as that stage.
func (s *subject) unprintedRun(d *Diagnosis) (*trial.Run, string) {
	isPrinted := map[string]bool{"": true}
	for _, run := range s.runs {
		kind := s.missingKind(run.Difference())
		if run.Hidden || run.Long || isPrinted[kind] {
			continue
		}
		if isPrinted[kind] = !s.neverPrints(kind); isPrinted[kind] {
			continue
		}
		if !s.hasReached(d, run.Stage) {
			return nil, ""
		}
		return shortestRun(s.runs, func(r trial.Run) bool {
			return !r.Hidden && r.Stage == run.Stage && s.missingKind(r.Difference()) == kind
		}), kind
	}
	return nil, ""
}

// hasReached reports whether a stage is the earliest that fails, or seems to be written.
func (s *subject) hasReached(d *Diagnosis, stage string) bool {
	if stage == trial.FirstFailedStage(s.runs) {
		return true
	}
	at := slices.IndexFunc(s.Scored.Stages, func(other result.StageResult) bool { return other.ID == stage })
	if at < 1 || d.Step != nil || slices.Contains(d.NotBegun, stage) {
		return false
	}
	previous := s.Scored.Stages[at-1]
	return 2*previous.Passed > previous.Cases
}

// markUnprinted marks the examples that lack a kind of line which the program never prints.
func (s *subject) markUnprinted(d *Diagnosis) {
	mark := func(difference *result.Difference) {
		if kind := s.missingKind(difference); kind != "" && s.neverPrints(kind) {
			difference.Title, difference.IsNeverPrinted = neverPrintsTitle+kind, true
		}
	}
	for _, example := range s.shownTraces(d) {
		mark(example.Difference)
	}
	if d.Remaining == nil || d.Remaining.Example == "" {
		return
	}
	// This case is the example if the residual has no trace. The caller keeps its difference, so mark a copy.
	if c := d.caseNamed(d.Remaining.Example); c.Difference != nil {
		c.Difference = new(*c.Difference)
		mark(c.Difference)
	}
}

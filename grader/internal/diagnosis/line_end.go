package diagnosis

import (
	"bytes"
	"context"
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// explainSilence adds the cause to the hint that a program prints nothing, if it does reply once the last line of its
// input has no line end. Such a program leaves the line end on the last word, and so recognizes no command there.
func (s *subject) explainSilence(ctx context.Context, d *Diagnosis) error {
	at := slices.IndexFunc(d.Hints, func(hint result.Hint) bool { return hint.Kind == result.HintNoOutput })
	if at < 0 {
		return nil
	}
	run := shortestRun(s.Runs, func(r trial.Run) bool {
		endsWithReply := len(r.Expected) > 0 && r.CommandOf(len(r.Expected)-1) == len(r.Trace.Steps)-1
		return !r.Hidden && r.Verdict == result.WrongAnswer && endsWithReply
	})
	if run == nil || !s.begin(ctx, "kept line end") {
		return nil
	}
	unended := newExperimentCase(run.Trace, true /* hidden */) // It is no valid input, so no report may show it.
	unended.Input = bytes.TrimRight(unended.Input, "\r\n")
	rerun, err := s.tryCases(ctx, []trial.Case{unended})
	if err != nil || rerun[0].Outcome.StdoutBytes == 0 {
		return err
	}
	d.Hints[at].Problem = "the program prints nothing, but it replies to a last command that has no line end"
	d.Hints[at].Advice = "The last word of a line keeps its line end, and so equals no command. " +
		"Remove the line end before you compare, or split the line at all white space"
	return nil
}

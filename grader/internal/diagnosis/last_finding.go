package diagnosis

import (
	"context"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// recheckLastFinding reports whether the student has fixed the first finding of the previous check. That the new report lacks the
// finding is no proof: another fault may hide it, or it may now be described differently. So the program is run on that
// finding's trace again.
func (s *subject) recheckLastFinding(ctx context.Context) (isGone bool, err error) {
	if s.LastFinding.Input == "" || s.timeouts > 0 || !s.begin(ctx, "last finding") {
		return false, nil
	}
	c, err := s.CounterexampleCase(&result.Counterexample{Trace: s.LastFinding.Input})
	if err != nil { // the stored trace is damaged or in another dialect, so it cannot be run
		return false, nil
	}
	run, err := s.runCached(ctx, c.Trace)
	return err == nil && s.isGone(s.LastFinding, run), err
}

func (s *subject) isGone(last result.FirstFinding, run trial.Run) bool {
	switch {
	case !run.Failed():
		return true
	case run.Verdict != result.WrongAnswer || len(run.Replies) < len(run.Expected):
		return false
	}
	return last.Crashed || last.Rule != "" && s.exercise.Judge != nil && s.KeepsRule(run, last.Rule)
}

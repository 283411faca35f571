package explain

import (
	"context"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// lastFinding checks whether the student has fixed the first finding of the previous check. That the new report lacks the
// finding is no proof: another fault may hide it, or it may now be described differently. So the program is run on that
// finding's trace again.
var lastFinding = &analysis{
	name: "last finding",
	doc:  "runs the trace of the first finding of the last check again",
	when: func(p *pass) bool { return p.LastFinding.Input != "" && p.Flaky == nil && p.timeouts == 0 },
	run: func(ctx context.Context, p *pass) error {
		last := p.LastFinding
		c, err := p.CounterexampleCase(&result.Counterexample{Trace: last.Input})
		if err != nil { // the stored trace is damaged or in another dialect, so it cannot be run
			return nil
		}
		run, err := p.runCached(ctx, c.Trace)
		if err == nil {
			p.LastFindingIsGone = p.isGone(last, run)
		}
		return err
	},
}

func (p *pass) isGone(last result.FirstFinding, run trial.Run) bool {
	switch {
	case !run.Failed():
		return true
	case run.Verdict != result.WrongAnswer || len(run.Replies) < len(run.Expected):
		return false
	}
	return last.Crashed || last.Rule != "" && p.exercise.Judge != nil && p.KeepsRule(run, last.Rule)
}

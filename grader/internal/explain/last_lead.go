package explain

import (
	"context"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// A finding can be missing from a report because another fault hides it, or because it is described differently. Only
// its own trace shows that it is gone.
var lastLead = &analysis{
	name: "last lead",
	doc:  "runs the trace of the first finding of the last check again",
	when: func(p *pass) bool { return p.LastLead.Input != "" && p.Flaky == nil && p.timeouts == 0 },
	run: func(ctx context.Context, p *pass) error {
		lead := p.LastLead
		c, err := p.CounterexampleCase(&result.Counterexample{Trace: lead.Input})
		if err != nil { // the history is damaged, or of another dialect
			return nil
		}
		run, err := p.runCached(ctx, c.Trace)
		if err == nil {
			p.LastLeadIsGone = p.isGone(lead, run)
		}
		return err
	},
}

func (p *pass) isGone(lead result.Lead, run trial.Run) bool {
	switch {
	case !run.Failed():
		return true
	case run.Verdict != result.WrongAnswer || len(run.Replies) < len(run.Expected):
		return false
	}
	return lead.Crashed || lead.Rule != "" && p.exercise.Judge != nil && p.KeepsRule(run, lead.Rule)
}

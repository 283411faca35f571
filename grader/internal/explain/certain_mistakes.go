package explain

import (
	"context"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
)

var certainMistakes = &analysis{
	name: "certain mistakes",
	doc:  "searches the catalogue for mistakes that reproduce every run",
	when: (*pass).canName,
	run: func(ctx context.Context, p *pass) (err error) {
		p.session = p.newSession(p.probeRuns)
		if p.verdict, p.explained, err = p.session.Explain(ctx); err == nil && p.verdict.Certain {
			// Restate may replace "this stage is not begun" with a description of one small edit, which helps the student more.
			p.recordVerdict(p.verdict, p.session.Restate(p.verdict))
		}
		return err
	},
}

// subject implements diagnosis.Subject by running the program.
type subject struct {
	*pass
	// roundsNumbers is set if the program loses the last digits of large numbers. Runs with such numbers
	// are then useless as evidence.
	roundsNumbers bool
}

// newSession begins a diagnosis. Its initial evidence is the program's runs on the short cases and on the
// probes, which are extra traces chosen to tell mistakes apart.
func (p *pass) newSession(runs []trial.Run) *diagnosis.Session {
	program := subject{p, hints.RoundsNumbers(runs)}
	return p.Engine().NewSession(program, program.evidence(runs))
}

func (p subject) Run(ctx context.Context, traces []*cases.Trace) ([]diagnosis.Run, error) {
	var all []trial.Case
	for _, trace := range traces {
		cached, known := p.caseCache.Load(trace)
		if !known {
			cached, _ = p.caseCache.LoadOrStore(trace, newExperimentCase(trace, trial.Visible))
		}
		all = append(all, cached.(trial.Case))
	}
	runs, err := p.tryCases(ctx, all)
	return p.evidence(runs), err
}

// evidence converts runs for the diagnosis. Cut marks output that may be incomplete, and Noisy a run with a
// problem that no wrong rule explains.
func (p subject) evidence(runs []trial.Run) []diagnosis.Run {
	if p.roundsNumbers {
		runs = hints.WithSmallNumbers(runs)
	}
	evidence := make([]diagnosis.Run, len(runs))
	for i := range runs {
		r := &runs[i]
		evidence[i] = diagnosis.Run{Trace: r.Trace, Printed: r.Replies, Cut: r.EndedBadly(), Noisy: p.roundsNumbers || r.HasNonRuleFault()}
	}
	return evidence
}

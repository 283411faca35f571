package grader

import (
	"context"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
)

// subject implements diagnosis.Subject by running the program.
type subject struct {
	suite        *Suite
	experimenter *experimenter
	// roundsNumbers is set if the program loses the last digits of large numbers. Runs with such numbers
	// are then useless as evidence.
	roundsNumbers bool
}

// newSession begins a diagnosis. Its initial evidence is the program's runs on the short cases and on the
// probes, which are extra traces chosen to tell mistakes apart.
func (s *Suite) newSession(experimenter *experimenter, runs []trial.Run) *diagnosis.Session {
	program := subject{s, experimenter, hints.RoundsNumbers(runs)}
	return s.engine().NewSession(program, program.evidence(runs))
}

func (p subject) Spent() bool { return p.experimenter.Spent() }

func (p subject) Run(ctx context.Context, traces []*cases.Trace) ([]diagnosis.Run, error) {
	var all []trial.Case
	for _, trace := range traces {
		cached, known := p.suite.caseCache.Load(trace)
		if !known {
			cached, _ = p.suite.caseCache.LoadOrStore(trace, newExperimentCase(trace, trial.Visible))
		}
		all = append(all, cached.(trial.Case))
	}
	runs, err := p.experimenter.tryCases(ctx, all)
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

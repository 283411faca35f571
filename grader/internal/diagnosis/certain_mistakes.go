package diagnosis

import (
	"context"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
)

// A mistakeSearch is a search for mistakes that [subject.nameMistakes] can continue.
type mistakeSearch struct {
	session *mistakesearch.Session
	verdict mistakesearch.Verdict
	found   bool // a hypothesis reproduces every run, though it may need a decoy
}

// searchCatalogue searches for mistakes that reproduce every run.
func (s *subject) searchCatalogue(ctx context.Context) (search mistakeSearch, err error) {
	if !s.canName() || !s.begin(ctx, "certain mistakes") {
		return search, nil
	}
	search.session = s.newSession(s.usableRuns)
	search.verdict, search.found, err = search.session.Explain(ctx)
	return search, err
}

// sessionSubject implements mistakesearch.Subject by running the program.
type sessionSubject struct {
	*subject
	// roundsNumbers is set if the program loses the last digits of large numbers. Runs with such numbers
	// are then useless as evidence.
	roundsNumbers bool
}

// newSession begins a diagnosis with the given runs as its evidence.
func (s *subject) newSession(runs []trial.Run) *mistakesearch.Session {
	program := sessionSubject{s, hints.RoundsNumbers(runs)}
	return s.Engine().NewSession(program, program.evidence(runs))
}

func (s sessionSubject) Run(ctx context.Context, traces []*cases.Trace) ([]mistakesearch.Observation, error) {
	var all []trial.Case
	for _, trace := range traces {
		cached, known := s.caseCache.Load(trace)
		if !known {
			cached, _ = s.caseCache.LoadOrStore(trace, newExperimentCase(trace, trial.Visible))
		}
		all = append(all, cached.(trial.Case))
	}
	runs, err := s.tryCases(ctx, all)
	return s.evidence(runs), err
}

// evidence converts runs for the diagnosis. Cut marks output that may be incomplete, and Noisy a run with a
// problem that no wrong rule explains.
func (s sessionSubject) evidence(runs []trial.Run) []mistakesearch.Observation {
	if s.roundsNumbers {
		runs = hints.WithSmallNumbers(runs)
	}
	evidence := make([]mistakesearch.Observation, len(runs))
	for i := range runs {
		r := &runs[i]
		evidence[i] = mistakesearch.Observation{
			Trace: r.Trace, Printed: r.Replies, Cut: r.EndedBadly(), Noisy: s.roundsNumbers || r.HasNonRuleFault(),
		}
	}
	return evidence
}

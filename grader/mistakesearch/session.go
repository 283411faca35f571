package mistakesearch

import (
	"context"
	"slices"

	"isrgrade/cases"
)

// Subject is the program that is being diagnosed.
type Subject interface {
	// Run runs the program on the traces. It may omit runs that are useless as evidence.
	Run(ctx context.Context, traces []*cases.Trace) ([]Observation, error)
	// Spent reports whether the budget for experiments is used up.
	Spent() bool
}

// Session is the diagnosis of one program. It alternates between searching for the hypotheses that fit the
// runs so far, and running the program on new traces (experiments) to test them.
type Session struct {
	engine      *Engine
	subject     Subject
	search      Search
	initialRuns int        // number of runs before the first experiment
	batches     int        // number of batches of random traces used
	best        Hypothesis // the latest result of the search
}

// NewSession begins a diagnosis with the runs that were made to grade the program.
func (e *Engine) NewSession(subject Subject, runs []Observation) *Session {
	return &Session{engine: e, subject: subject, search: Search{Track: e.Track, Runs: runs, Reach: Quick}, initialRuns: len(runs)}
}

// Explain looks for a hypothesis that reproduces every run and survives the experiments. If there is none,
// found is false and the caller may try [Session.Approximate]. Explain searches again whenever
// an experiment refutes a hypothesis. It terminates because the refuting run is kept, so the same hypothesis
// is never proposed twice.
func (s *Session) Explain(ctx context.Context) (verdict Verdict, found bool, err error) {
	for {
		best := s.search.Best()
		s.best = best[0].Hypothesis
		if !best[0].Exact() || s.engine.HasDecoy(s.best) && s.subject.Spent() {
			return Verdict{}, false, nil
		}
		if len(s.best) == 0 { // the program behaves like a correct one
			return Verdict{}, true, nil
		}
		proposed := s.decoysLast(best)
		hypotheses, err := s.verify(ctx, proposed)
		switch {
		case err != nil:
			return Verdict{}, false, err
		case len(hypotheses) == 0: // all were refuted, so search again
		case s.engine.HasDecoy(hypotheses[0]):
			return s.engine.verdictWithDecoy(hypotheses), true, nil
		case !slices.Equal(hypotheses[0], proposed[0]):
			// The likeliest hypothesis was refuted, but with one more mutation it may fit as well as the survivor.
			// The search left that one out as needlessly large, so search again, starting at the survivor.
			s.search.lastWithoutDecoy = hypotheses[0]
		default:
			// A run is noisy if it has a problem that no wrong rule explains, such as a crash. The verdict is then not
			// certain.
			noisy := slices.ContainsFunc(s.search.Runs, func(run Observation) bool { return run.Noisy })
			sameOutput := s.engine.withOtherMistakes(hypotheses)
			return Verdict{Named: hypotheses[0], Certain: !noisy, Same: sameOutput}, true, nil
		}
	}
}

func (s *Session) decoysLast(exact []ScoredHypothesis) []Hypothesis {
	var withoutDecoy, withDecoy []Hypothesis
	for _, scored := range exact {
		if s.engine.HasDecoy(scored.Hypothesis) {
			withDecoy = append(withDecoy, scored.Hypothesis)
		} else {
			withoutDecoy = append(withoutDecoy, scored.Hypothesis)
		}
	}
	return append(withoutDecoy, withDecoy...)
}

// experiment runs the program on the traces that it has not run yet, and returns the new runs.
func (s *Session) experiment(ctx context.Context, traces []*cases.Trace) ([]Observation, error) {
	traces = slices.DeleteFunc(slices.Clone(traces), func(trace *cases.Trace) bool {
		return slices.ContainsFunc(s.search.Runs, func(run Observation) bool { return run.Trace == trace })
	})
	runs, err := s.subject.Run(ctx, traces)
	from := len(s.search.Runs)
	s.search.Runs = append(s.search.Runs, runs...)
	return s.search.Runs[from:], err
}

// survivors runs the program on the traces and returns the hypotheses that predict its output.
func (s *Session) survivors(ctx context.Context, hypotheses []Hypothesis, traces ...*cases.Trace) ([]Hypothesis, error) {
	runs, err := s.experiment(ctx, traces)
	if err != nil {
		return nil, err
	}
	latest := Search{Track: s.engine.Track, Runs: runs}
	return slices.DeleteFunc(slices.Clone(hypotheses), func(h Hypothesis) bool { return !latest.ExplainsAll(h) }), nil
}

// nextRandomBatch returns the next unused batch of random traces.
func (s *Session) nextRandomBatch() []*cases.Trace {
	s.batches++
	return s.engine.Random(s.batches - 1)
}

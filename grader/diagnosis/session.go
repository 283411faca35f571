package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
)

// Subject is the program that is being diagnosed.
type Subject interface {
	// Run runs the program on the traces. It may omit runs that are useless as evidence.
	Run(ctx context.Context, traces []*cases.Trace) ([]Run, error)
	// Spent reports whether the budget for experiments is used up.
	Spent() bool
}

// Session is the diagnosis of one program. It alternates between searching for the hypotheses that fit the
// runs so far, and running the program on new traces (experiments) to test them.
type Session struct {
	engine  *Engine
	subject Subject
	search  Search
	initial int        // number of runs before the first experiment
	batches int        // number of batches of random traces used
	best    Hypothesis // the latest result of the search
}

// NewSession begins a diagnosis with the runs that were made to grade the program.
func (e *Engine) NewSession(subject Subject, runs []Run) *Session {
	return &Session{engine: e, subject: subject, search: Search{Track: e.Track, Runs: runs, Reach: Quick}, initial: len(runs)}
}

// Explain looks for a hypothesis that reproduces every run and survives the experiments. If there is none,
// the result "found" is false and the caller may try [Session.Approximate]. Explain searches again whenever
// an experiment refutes a hypothesis. It terminates because the refuting run is kept, so the same hypothesis
// is never proposed twice.
func (s *Session) Explain(ctx context.Context) (verdict Verdict, found bool, err error) {
	for {
		best := s.search.Best()
		if s.best = best[0].Set; !best[0].Exact() || s.engine.HasDecoy(s.best) && s.subject.Spent() {
			return Verdict{}, false, nil
		}
		if len(s.best) == 0 {
			return Verdict{}, true, nil
		}
		sets, err := s.verify(ctx, s.decoysLast(best))
		switch {
		case err != nil:
			return Verdict{}, false, err
		case len(sets) == 0:
		case s.engine.HasDecoy(sets[0]):
			return s.engine.besideDecoy(sets), true, nil
		default:
			noisy := slices.ContainsFunc(s.search.Runs, func(run Run) bool { return run.Noisy })
			return Verdict{Named: sets[0], Certain: !noisy, Same: s.engine.withOtherNames(sets)}, true, nil
		}
	}
}

func (s *Session) decoysLast(exact []ScoredHypothesis) []Hypothesis {
	var plain, others []Hypothesis
	for _, one := range exact {
		if s.engine.HasDecoy(one.Set) {
			others = append(others, one.Set)
		} else {
			plain = append(plain, one.Set)
		}
	}
	return append(plain, others...)
}

// experiment runs the program on the traces that it has not run yet, and returns the new runs.
func (s *Session) experiment(ctx context.Context, traces []*cases.Trace) ([]Run, error) {
	traces = slices.DeleteFunc(slices.Clone(traces), func(trace *cases.Trace) bool {
		return slices.ContainsFunc(s.search.Runs, func(run Run) bool { return run.Trace == trace })
	})
	runs, err := s.subject.Run(ctx, traces)
	from := len(s.search.Runs)
	s.search.Runs = append(s.search.Runs, runs...)
	return s.search.Runs[from:], err
}

// surviving runs the program on the traces and returns the hypotheses that predict its output.
func (s *Session) surviving(ctx context.Context, sets []Hypothesis, traces ...*cases.Trace) ([]Hypothesis, error) {
	runs, err := s.experiment(ctx, traces)
	if err != nil {
		return nil, err
	}
	latest := Search{Track: s.engine.Track, Runs: runs}
	return slices.DeleteFunc(slices.Clone(sets), func(set Hypothesis) bool { return !latest.ExplainsAll(set) }), nil
}

// nextRandom returns the next unused batch of random traces.
func (s *Session) nextRandom() []*cases.Trace {
	s.batches++
	return s.engine.Random(s.batches - 1)
}

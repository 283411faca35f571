package mistakesearch

import (
	"context"
	"slices"

	"isrgrade/cases"
)

// Approximate continues the diagnosis after [Session.Explain] has found nothing. It widens the search to include
// decoys, so that a fault that only resembles a mistake is not given that mistake's name. If still no hypothesis
// reproduces every run, it tests each mistake of the best hypothesis with experiments, and reports the confirmed
// mistakes as "likely".
func (s *Session) Approximate(ctx context.Context) (Verdict, error) {
	// Search three times, each with a different effort (Reach). Most programs that get here can be reproduced only with a
	// decoy, so allow one first. The thorough search then finds mistakes that mask each other, and the last search tries a
	// decoy with these.
	for _, s.search.Reach = range []Effort{WithDecoy, Thorough, WithDecoy} {
		if verdict, found, err := s.Explain(ctx); found || err != nil {
			return verdict, err
		}
	}
	var tested []Mutation
	for range tuning.testRounds {
		candidates := slices.DeleteFunc(s.engine.nameable(s.best), func(m Mutation) bool { return slices.Contains(tested, m) })
		if len(candidates) == 0 || s.subject.Spent() {
			break
		}
		if err := s.testCandidates(ctx, candidates); err != nil {
			return Verdict{}, err
		}
		tested = append(tested, candidates...)
		if verdict, found, err := s.Explain(ctx); found || err != nil {
			return verdict, err
		}
	}
	named := slices.DeleteFunc(s.engine.nameable(s.best), func(m Mutation) bool { return !s.confirms(m) })
	// No hypothesis reproduces every run, so the best one is reported only as resembling the program.
	return Verdict{Named: s.engine.withRewrites(s.best, named), Likeness: s.best}, nil
}

// testCandidates runs the program on traces chosen to test the candidates, which are mutations in the best
// hypothesis.
func (s *Session) testCandidates(ctx context.Context, candidates []Mutation) error {
	var chosen []*cases.Trace
	traces := s.nextRandomBatch()
	for i, mutation := range s.best {
		if slices.Contains(candidates, mutation) {
			chosen = append(chosen, s.engine.Experiments(s.best, i, traces, tuning.experiments)...)
		}
	}
	_, err := s.experiment(ctx, chosen)
	return err
}

// confirms reports whether enough experiments support a mutation of the best hypothesis, and few runs
// contradict it.
func (s *Session) confirms(candidate Mutation) bool {
	i := slices.Index(s.best, candidate)
	if s.engine.WeighAgainstOmitting(s.best, i, s.search.Runs[s.initialRuns:]).For < tuning.minSupport {
		return false
	}
	evidence := s.engine.Weigh(s.best, i, s.search.Runs)
	return isConvincing(evidence) && evidence[0].For >= tuning.supportPerDecoy*s.runsAgainstDecoy()
}

// runsAgainstDecoy counts the runs that contradict the decoy in the best hypothesis. If there are many, the
// decoy is probably not the program's real fault, and a candidate mistake may be in the hypothesis only to
// make up for the difference.
func (s *Session) runsAgainstDecoy() int {
	if !s.engine.HasDecoy(s.best) {
		return 0
	}
	decoy := s.best.FirstNotIn(s.engine.WithoutDecoys(s.best))
	return s.engine.WeighAgainstOmitting(s.best, slices.Index(s.best, decoy), s.search.Runs).Against
}

// isConvincing reports whether the evidence justifies naming a candidate. evidence[0] compares the candidate
// with omitting it, and the other elements compare it with similar mistakes. Each counts the runs that speak
// For the candidate, Against it, or for Neither side.
func isConvincing(evidence []Evidence) bool {
	versusOmitting := evidence[0]
	fitsAsWell := func(e Evidence) bool { return e.Against > e.For || e.For == 0 && e.Neither > 0 }
	return versusOmitting.Against == 0 && versusOmitting.Neither*tuning.supportPerNoise <= versusOmitting.For &&
		!slices.ContainsFunc(evidence[1:], fitsAsWell)
}

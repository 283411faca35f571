package mistakesearch

import "slices"

// This file is the main loop of the search: hill climbing, which adds one mutation at a time, and variable
// neighbourhood search, which tries larger and larger moves (see moves.go) to leave a local minimum.
// Search.Reach is the search's [Effort].

// Best searches for the hypothesis that best reproduces the runs, and returns it as the only element. If
// that hypothesis is exact (it reproduces every run), Best returns all the exact hypotheses that it finds,
// the most likely first. A later call resumes from the last result.
func (s *Search) Best() []ScoredHypothesis {
	best := s.improve(s.resume(), s.moves()...)
	all := []ScoredHypothesis{best}
	if best.Exact() {
		all = s.commonFirst(s.allExact(best))
	}
	if all[0].hasDecoy {
		s.lastWithDecoy = all[0].Hypothesis
	} else {
		s.lastWithoutDecoy = all[0].Hypothesis
	}
	return all
}

// improve tries the moves, which are strategies for escaping from a local minimum, until none leads to a
// better hypothesis. After each success it starts again with the first move, which is the cheapest.
func (s *Search) improve(best ScoredHypothesis, moves ...move) ScoredHypothesis {
	for i := 0; i < len(moves) && !best.Exact(); i++ {
		if other := s.bestFrom(best, moves[i](&best)); compareLoss(&other, &best) < 0 {
			best, i = other, -1 // restart the loop
		}
	}
	return best
}

// resume restarts hill climbing from the previous result. If decoys are allowed, it starts from the better of the
// latest results with and without a decoy.
func (s *Search) resume() ScoredHypothesis {
	if s.successorCache == nil || s.successorCacheRuns != len(s.Runs) || s.Reach == Thorough {
		s.successorCache, s.successorCacheRuns = map[successorKey][]Hypothesis{}, len(s.Runs)
	}
	start := s.Score(s.lastWithoutDecoy)
	if s.Reach == WithDecoy {
		start = slices.MinFunc([]ScoredHypothesis{start, s.Score(s.lastWithDecoy)}, s.compareLikelihood)
	}
	return s.climb(start)
}

// climb is the hill climbing: it adds one mistake at a time for as long as that lowers the loss (the
// mismatch with the program's output). It then drops the mutations that are no longer needed.
func (s *Search) climb(current ScoredHypothesis) ScoredHypothesis {
	for !current.Exact() {
		next := current
		for _, h := range s.successors(&current, nonDecoys) {
			if !s.isWorseBy(h, &next, 0 /* allowance */) {
				next = slices.MinFunc([]ScoredHypothesis{next, s.Score(h)}, s.compareLikelihood)
			}
		}
		if compareLoss(&next, &current) >= 0 {
			break
		}
		current = next
	}
	if smallest := s.Smallest(current); len(smallest.Hypothesis) < len(current.Hypothesis) {
		return s.climb(smallest)
	}
	return current
}

// bestFrom climbs from the most promising hypotheses in starts, and returns the first result that is an
// improvement on best. If there is none, it returns best unchanged.
func (s *Search) bestFrom(best ScoredHypothesis, starts []ScoredHypothesis) ScoredHypothesis {
	starts = slices.DeleteFunc(slices.Clone(starts), func(start ScoredHypothesis) bool {
		return start.isSubsetOf(best.Hypothesis)
	})
	slices.SortStableFunc(starts, s.compareLikelihood)
	for _, start := range starts[:min(len(starts), tuning.maxStarts)] {
		if result := s.climb(start); compareLoss(&result, &best) < 0 {
			return result
		}
	}
	return best
}

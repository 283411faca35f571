package diagnosis

import "slices"

// Best returns the best hypothesis found or, if that is exact, all exact ones, most likely first. A
// later call resumes from the last result.
func (s *Search) Best() []Explanation {
	best := s.improve(s.resume(), s.moves()...)
	all := []Explanation{best}
	if best.Exact() {
		all = s.commonFirst(s.allExact(best))
	}
	if all[0].hasDecoy {
		s.lastWithDecoy = all[0].Set
	} else {
		s.lastWithoutDecoy = all[0].Set
	}
	return all
}

// improve applies moves until none helps. After each success it starts again with the cheapest.
func (s *Search) improve(best Explanation, moves ...move) Explanation {
	for i := 0; i < len(moves) && !best.Exact(); i++ {
		if other := s.bestFrom(best, moves[i](&best)); better(&other, &best) < 0 {
			best, i = other, -1
		}
	}
	return best
}

// resume climbs from the better of the previous results.
func (s *Search) resume() Explanation {
	if s.steps == nil || s.stepsAt != len(s.Runs) || s.Reach == Thorough {
		s.steps, s.stepsAt = map[step][]Set{}, len(s.Runs)
	}
	start := s.Hold(s.lastWithoutDecoy)
	if s.Reach == WithUnlisted {
		start = slices.MinFunc([]Explanation{start, s.Hold(s.lastWithDecoy)}, s.likelier)
	}
	return s.climb(start)
}

// climb adds mistakes while that lowers the loss, and drops those that have become needless.
func (s *Search) climb(e Explanation) Explanation {
	for !e.Exact() {
		next := e
		for _, set := range s.successors(&e, nonDecoys) {
			if !s.trails(set, &next, 0) {
				next = slices.MinFunc([]Explanation{next, s.Hold(set)}, s.likelier)
			}
		}
		if better(&next, &e) >= 0 {
			break
		}
		e = next
	}
	if smallest := s.Smallest(e); len(smallest.Set) < len(e.Set) {
		return s.climb(smallest)
	}
	return e
}

// bestFrom climbs from the most promising starts and returns the first result that beats best, or else
// best.
func (s *Search) bestFrom(best Explanation, starts []Explanation) Explanation {
	starts = slices.DeleteFunc(slices.Clone(starts), func(e Explanation) bool { return e.within(best.Set) })
	slices.SortStableFunc(starts, s.likelier)
	for _, start := range starts[:min(len(starts), tuning.maxStarts)] {
		if top := s.climb(start); better(&top, &best) < 0 {
			return top
		}
	}
	return best
}

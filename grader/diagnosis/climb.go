package diagnosis

import "slices"

// Best gives the best explanation that is found or, where that explains every run, all that
// do, the likeliest first. A search that is asked again goes on from where it ended.
//
// It adds one mistake after the other as long as that explains more. Where it is stuck it
// tries detours, the cheap ones first, and begins with these anew after each that helped.
func (s *Search) Best() []Explanation {
	best := s.improve(s.resume(), s.detours()...)
	all := []Explanation{best}
	if best.Exact() {
		all = s.metFirst(s.readings(best))
	}
	if all[0].unlisted {
		s.lastUnlisted = all[0].Set
	} else {
		s.lastListed = all[0].Set
	}
	return all
}

// improve takes detours until none helps.
func (s *Search) improve(best Explanation, detours ...detour) Explanation {
	for i := 0; i < len(detours) && !best.Exact(); i++ {
		if other := s.bestFrom(best, detours[i](&best)); better(&other, &best) < 0 {
			best, i = other, -1
		}
	}
	return best
}

// resume climbs from the better of the last answers.
func (s *Search) resume() Explanation {
	if s.steps == nil || s.stepsAt != len(s.Runs) || s.Reach == Thorough {
		s.steps, s.stepsAt = map[step][]Set{}, len(s.Runs)
	}
	start := s.Hold(s.lastListed)
	if s.Reach == WithUnlisted {
		start = slices.MinFunc([]Explanation{start, s.Hold(s.lastUnlisted)}, s.likelier)
	}
	return s.climb(start)
}

// climb adds listed mistakes as long as that explains more, and drops those that others have
// made needless.
func (s *Search) climb(e Explanation) Explanation {
	for !e.Exact() {
		next := e
		for _, set := range s.successors(&e, listedRules) {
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

// mostStarts is from how many of a detour's sets a search climbs.
const mostStarts = 3

// bestFrom climbs from the best of the starts, and gives the first thing that is better than
// what there is, or else that.
func (s *Search) bestFrom(best Explanation, starts []Explanation) Explanation {
	starts = slices.DeleteFunc(slices.Clone(starts), func(e Explanation) bool { return e.within(best.Set) })
	slices.SortStableFunc(starts, s.likelier)
	for _, start := range starts[:min(len(starts), mostStarts)] {
		if top := s.climb(start); better(&top, &best) < 0 {
			return top
		}
	}
	return best
}

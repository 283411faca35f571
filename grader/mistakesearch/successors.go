package mistakesearch

import (
	"cmp"
	"slices"
)

// This file chooses which mutation to add to a hypothesis next. Scoring every candidate on all runs would
// be too slow, so it uses successive halving: the candidates compete in rounds, each with more runs and
// fewer candidates than the last. The first round eliminates every mutation that improves the fit of none
// of that round's runs.

// A successorKey is the key under which successors caches its result: a hypothesis, and whether a decoy or
// another kind of mutation is to be added.
type successorKey struct {
	identity
	pool
}

// A candidate is a hypothesis that competes in the rounds of successive halving; see the top of this file.
type candidate struct {
	Hypothesis
	loss int32 // summed over the runs of the rounds so far
}

// successors returns the best hypotheses with one more mutation. They need not be better than base.
func (s *Search) successors(base *ScoredHypothesis, from pool) []Hypothesis {
	key := successorKey{base.identity(), from}
	if cached, found := s.successorCache[key]; found {
		return cached
	}
	candidates := s.firstRound(base, s.extensionsFrom(base.Hypothesis, from), s.firstRoundRuns(base))
	s.successorCache[key] = s.successiveHalving(base, candidates)
	return s.successorCache[key]
}

// successiveHalving selects the best candidates without scoring each on every run. If some candidates reproduce every run, it
// returns those. Otherwise it narrows them down in rounds, each of which keeps the best on a sample of the short runs.
func (s *Search) successiveHalving(base *ScoredHypothesis, all []candidate) []Hypothesis {
	var best []Hypothesis
	sieve := s.sieveAround(base)
	for i := range all {
		if all[i].loss == 0 && sieve.isExact(all[i].Hypothesis) {
			best = append(best, all[i].Hypothesis)
		}
	}
	if len(best) > 0 {
		return best
	}
	short, _ := s.runsByLength()
	for _, round := range tuning.rounds {
		if len(all) > round.kept {
			all = s.playRound(base, all, s.sampleRuns(short, round.runs), round.kept)
		}
	}
	for i := range all {
		best = append(best, all[i].Hypothesis)
	}
	return best
}

// playRound is one round of successive halving. It adds each candidate's estimated loss on the given runs, and returns the
// best candidates, as many as kept says. Further candidates survive if they tie with the best one, up to tuning.maxTies in
// all.
func (s *Search) playRound(base *ScoredHypothesis, all []candidate, runs []int, kept int) []candidate {
	effects := s.effectsOn(base, runs)
	for k := range all {
		loss, _ := s.estimate(base, all[k].Hypothesis, effects)
		all[k].loss += loss
	}
	slices.SortStableFunc(all, func(a, b candidate) int { return int(a.loss - b.loss) })
	for kept < min(len(all), tuning.maxTies) && all[kept].loss == all[0].loss {
		kept++
	}
	return all[:kept]
}

// firstRound keeps the hypotheses that fit one of the runs better than base does. Like playRound, it estimates
// the fit from the cached effects of each mutation; see effects.go.
func (s *Search) firstRound(base *ScoredHypothesis, hypotheses candidates, runs []int) []candidate {
	var all []candidate
	effects := s.effectsOn(base, runs)
	for h := range hypotheses {
		if loss, helps := s.estimate(base, h, effects); helps {
			all = append(all, candidate{slices.Clone(h), loss})
		}
	}
	return all
}

// firstRoundRuns picks the runs for the first round from those that base does not reproduce. If only long
// runs are left, it picks the one in which the program departs from base earliest.
func (s *Search) firstRoundRuns(base *ScoredHypothesis) []int {
	short, long := s.runsByLength()
	short, long = slices.DeleteFunc(short, base.Explains), slices.DeleteFunc(long, base.Explains)
	if len(short) == 0 && len(long) > 0 {
		return []int{slices.MinFunc(long, func(a, b int) int { return int(base.fits[a].divergence - base.fits[b].divergence) })}
	}
	count := tuning.firstRuns
	if s.Reach == Thorough { // Reach is the effort of the search
		count = tuning.thoroughRuns
	}
	runs, commands := s.sampleRuns(short, count), 0
	slices.SortStableFunc(runs, s.compareLength)
	for k, i := range runs {
		if commands += len(s.Runs[i].Trace.Steps); commands > tuning.firstCommands && k > 0 {
			return runs[:k]
		}
	}
	return runs
}

func (s *Search) compareLength(a, b int) int {
	return len(s.Runs[a].Trace.Steps) - len(s.Runs[b].Trace.Steps)
}

// sampleRuns picks count runs that are spread over all stages. It splits the list of runs into count
// groups of equal size, and picks the shortest run of each group.
func (s *Search) sampleRuns(runs []int, count int) []int {
	if len(runs) <= count {
		return runs
	}
	picked := make([]int, count)
	for k := range picked {
		group := runs[k*len(runs)/count : (k+1)*len(runs)/count]
		picked[k] = slices.MinFunc(group, func(a, b int) int { return cmp.Or(s.compareLength(a, b), b-a) })
	}
	return picked
}

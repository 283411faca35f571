package diagnosis

import (
	"cmp"
	"slices"
)

// This file chooses which mutation to add to a hypothesis next. Scoring every candidate on all runs would
// be too slow, so it uses successive halving: the candidates compete in rounds, each with more runs and
// fewer candidates than the last. The first round eliminates every mutation that improves the fit of none
// of that round's runs.

// A step is the key under which successors caches its result: a hypothesis, and whether a decoy or another
// kind of mutation is to be added.
type step struct {
	identity
	pool
}

// A candidate is a hypothesis that competes in the rounds.
type candidate struct {
	Hypothesis
	loss int32 // summed over the runs of the rounds so far
}

// successors returns the best hypotheses with one more mutation. They need not be better than e.
func (s *Search) successors(e *ScoredHypothesis, from pool) []Hypothesis {
	key := step{e.identity(), from}
	if known, found := s.steps[key]; found {
		return known
	}
	s.steps[key] = s.winners(e, s.helping(e, s.further(e.Set, from), s.triesOf(e)))
	return s.steps[key]
}

// winners returns the candidates that reproduce every run, if there are any. Otherwise it returns the
// candidates that survive all rounds.
func (s *Search) winners(e *ScoredHypothesis, all []candidate) []Hypothesis {
	var best []Hypothesis
	sieve := s.sieveAround(e)
	for i := range all {
		if all[i].loss == 0 && sieve.passes(all[i].Hypothesis) {
			best = append(best, all[i].Hypothesis)
		}
	}
	if len(best) > 0 {
		return best
	}
	short, _ := s.byLength()
	for _, round := range tuning.rounds {
		if len(all) > round.kept {
			all = s.race(e, all, s.evenly(short, round.runs), round.kept)
		}
	}
	for i := range all {
		best = append(best, all[i].Hypothesis)
	}
	return best
}

// race scores the candidates on more runs, and keeps the best.
func (s *Search) race(e *ScoredHypothesis, all []candidate, runs []int, kept int) []candidate {
	effects := s.effectsOn(e, runs)
	for k := range all {
		loss, _ := s.estimate(e, all[k].Hypothesis, effects)
		all[k].loss += loss
	}
	slices.SortStableFunc(all, func(a, b candidate) int { return int(a.loss - b.loss) })
	for kept < min(len(all), tuning.maxTies) && all[kept].loss == all[0].loss {
		kept++
	}
	return all[:kept]
}

// The method helping is the first round: it keeps the hypotheses that fit one of the runs better than e does.
func (s *Search) helping(e *ScoredHypothesis, sets candidates, tries []int) []candidate {
	var all []candidate
	effects := s.effectsOn(e, tries)
	for set := range sets {
		if loss, helps := s.estimate(e, set, effects); helps {
			all = append(all, candidate{slices.Clone(set), loss})
		}
	}
	return all
}

// triesOf picks the runs for the first round from those that e does not reproduce. If only long runs are
// left, it picks the one in which the program departs from e earliest.
func (s *Search) triesOf(e *ScoredHypothesis) []int {
	short, long := s.byLength()
	short, long = slices.DeleteFunc(short, e.Explains), slices.DeleteFunc(long, e.Explains)
	if len(short) == 0 && len(long) > 0 {
		return []int{slices.MinFunc(long, func(a, b int) int { return int(e.fits[a].divergence - e.fits[b].divergence) })}
	}
	count := tuning.firstRuns
	if s.Reach == Thorough {
		count = tuning.thoroughRuns
	}
	tries, commands := s.evenly(short, count), 0
	slices.SortStableFunc(tries, s.shorter)
	for k, i := range tries {
		if commands += len(s.Runs[i].Trace.Steps); commands > tuning.firstCommands && k > 0 {
			return tries[:k]
		}
	}
	return tries
}

func (s *Search) shorter(a, b int) int {
	return len(s.Runs[a].Trace.Steps) - len(s.Runs[b].Trace.Steps)
}

// The method evenly picks count runs that are spread over all stages. It splits the list of runs into count
// groups of equal size, and picks the shortest run of each group.
func (s *Search) evenly(runs []int, count int) []int {
	if len(runs) <= count {
		return runs
	}
	picked := make([]int, count)
	for k := range picked {
		part := runs[k*len(runs)/count : (k+1)*len(runs)/count]
		picked[k] = slices.MinFunc(part, func(a, b int) int { return cmp.Or(s.shorter(a, b), b-a) })
	}
	return picked
}

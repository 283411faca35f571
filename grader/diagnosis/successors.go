package diagnosis

import (
	"cmp"
	"slices"
)

// Few of the rules that could be added to a set are worth following through all runs. They
// compete in heats, each with more runs and fewer rules than the one before.

// The first heat has so many unexplained runs at most, with so many commands in all. A rule that
// helps in none of them is out.
const tried, triedThoroughly, triedCommands = 3, 5, 130

// heats say how many further runs are followed, and how many rules are kept then.
var heats = [...]struct{ runs, kept int }{{0, 96}, {7, 12}, {23, 3}}

// mostTied is how many rules are kept at most for being as good as the first.
const mostTied = 12

// step is a set with the pool from which it gets one member more.
type step struct {
	identity
	pool
}

// candidate is a set in the heats.
type candidate struct {
	Set
	misfit int32 // in the runs so far
}

// successors gives the best sets with one member more that helps somewhere. They need not be
// better than the explanation.
func (s *Search) successors(e *Explanation, from pool) []Set {
	key := step{e.identity(), from}
	if known, found := s.steps[key]; found {
		return known
	}
	s.steps[key] = s.winners(e, s.helping(e, s.further(e.Set, from), s.triesOf(e)))
	return s.steps[key]
}

// winners gives the best of those that came through the first heat: all that explain every run,
// if any do.
func (s *Search) winners(e *Explanation, all []candidate) []Set {
	var best []Set
	sieve := s.sieveAround(e)
	for i := range all {
		if all[i].misfit == 0 && sieve.passes(all[i].Set) {
			best = append(best, all[i].Set)
		}
	}
	if len(best) > 0 {
		return best
	}
	short, _ := s.byLength()
	for _, heat := range heats {
		if len(all) > heat.kept {
			all = s.race(e, all, s.evenly(short, heat.runs), heat.kept)
		}
	}
	for i := range all {
		best = append(best, all[i].Set)
	}
	return best
}

// race keeps so many of the candidates, those that do best with these runs too.
func (s *Search) race(e *Explanation, all []candidate, runs []int, kept int) []candidate {
	effects := s.effectsOn(e, runs)
	for k := range all {
		misfit, _ := s.estimate(e, all[k].Set, effects)
		all[k].misfit += misfit
	}
	slices.SortStableFunc(all, func(a, b candidate) int { return int(a.misfit - b.misfit) })
	for kept < min(len(all), mostTied) && all[kept].misfit == all[0].misfit {
		kept++
	}
	return all[:kept]
}

// helping gives those of the sets that come nearer to one of the tries.
func (s *Search) helping(e *Explanation, sets candidates, tries []int) []candidate {
	var all []candidate
	effects := s.effectsOn(e, tries)
	for set := range sets {
		if misfit, helps := s.estimate(e, set, effects); helps {
			all = append(all, candidate{slices.Clone(set), misfit})
		}
	}
	return all
}

// triesOf picks some of the runs that are not explained; a long one only where there are
// no others, and then the one that goes wrong soonest.
func (s *Search) triesOf(e *Explanation) []int {
	short, long := s.byLength()
	short, long = slices.DeleteFunc(short, e.Explains), slices.DeleteFunc(long, e.Explains)
	if len(short) == 0 && len(long) > 0 {
		return []int{slices.MinFunc(long, func(a, b int) int { return int(e.fits[a].parting - e.fits[b].parting) })}
	}
	count := tried
	if s.Reach == Thorough {
		count = triedThoroughly
	}
	tries, commands := s.evenly(short, count), 0
	slices.SortStableFunc(tries, s.shorter)
	for k, i := range tries {
		if commands += len(s.Runs[i].Trace.Steps); commands > triedCommands && k > 0 {
			return tries[:k]
		}
	}
	return tries
}

func (s *Search) shorter(a, b int) int {
	return len(s.Runs[a].Trace.Steps) - len(s.Runs[b].Trace.Steps)
}

// evenly picks so many runs from all over the list: stages and experiments each have their
// place in it. Of each part it takes the shortest, and of these the latest.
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

package diagnosis

import (
	"cmp"
	"slices"
)

// Few of the rules that could be added to a set are worth following through all runs. They
// compete in heats, each with more runs and fewer rules than the one before.

// The first heat has so many unexplained runs at most, with so many commands in all. A rule that
// helps in none of them is out.
const tried, triedCommands = 5, 130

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

// successors gives the best sets with one member more that helps somewhere, the best first.
// They need not be better than the explanation.
func (s *Search) successors(e *Explanation, from pool) []Explanation {
	key := step{e.identity(), from}
	if known, found := s.steps[key]; found {
		return known
	}
	s.steps[key] = s.winners(e, s.further(e.Set, from), s.triesOf(e))
	return s.steps[key]
}

// winners gives the best of some sets with more members than an explanation, the best first:
// all that explain every run, if any do. The tries are the runs of the first heat.
func (s *Search) winners(e *Explanation, sets candidates, tries []int) []Explanation {
	short, _ := s.byLength()
	all := s.helping(e, sets, tries)
	var flawless []Set
	for i := range all {
		if all[i].misfit == 0 {
			flawless = append(flawless, all[i].Set)
		}
	}
	if exact := s.exactOf(e, slices.Values(flawless)); len(exact) > 0 {
		slices.SortStableFunc(exact, s.likelier)
		return exact
	}
	for _, heat := range heats {
		if len(all) > heat.kept {
			all = s.race(all, s.evenly(short, heat.runs), heat.kept)
		}
	}
	var best []Explanation
	for i := range all {
		best = append(best, s.Hold(all[i].Set))
	}
	slices.SortStableFunc(best, s.likelier)
	return best
}

// race keeps so many of the candidates, those that do best with these runs too.
func (s *Search) race(all []candidate, runs []int, kept int) []candidate {
	for k := range all {
		followed := s.followed(all[k].Set)
		for _, i := range runs {
			all[k].misfit += s.fit(followed, i).misfit * s.Runs[i].weight()
		}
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
	for set := range sets {
		program, misfit, helps := s.borrow(set), int32(0), false
		for _, i := range tries {
			fit := follow(program, &s.Runs[i])
			misfit += fit.misfit * s.Runs[i].weight()
			helps = helps || fit.nearer(e.fits[i])
		}
		if helps {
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
	tries, commands := s.evenly(short, tried), 0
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

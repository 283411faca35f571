package diagnosis

import "slices"

// A move returns hypotheses to climb from when the search is at a local minimum.
type move func(stuck *Explanation) []Explanation

// moves returns the moves that s.Reach allows, cheapest first.
func (s *Search) moves() []move {
	cheap := []move{s.exchanging(0, nonDecoys), s.exchanging(1, nonDecoys)}
	switch s.Reach {
	case Hasty:
		return append(cheap, s.anyPair)
	case WithUnlisted:
		return []move{
			s.exchanging(0, decoys), s.exchanging(1, nonDecoys), s.exchanging(1, decoys),
			s.rewritingATopic, s.widely, s.withAnotherRule, s.withRuleAndMistake,
		}
	default:
		return append(cheap, s.widely, s.completedByTwo, s.doingWithout, s.anyPair)
	}
}

// exchanging returns a move that drops the given number of mutations and adds one, even if that
// explains less at first.
func (s *Search) exchanging(members int, from pool) move {
	return func(stuck *Explanation) []Explanation { return s.successorsOfEach(stuck.thinned(members), from) }
}

// widely ranks every mistake on many more runs than a climb does. If another fault spoils most runs, a
// mistake may show in only a few.
func (s *Search) widely(stuck *Explanation) []Explanation {
	short, _ := s.byLength()
	runs := s.evenly(slices.DeleteFunc(short, stuck.Explains), tuning.wideRuns)
	return s.near(stuck, s.winners(stuck, s.helping(stuck, s.further(stuck.Set, nonDecoys), runs)))
}

// withAnotherRule replaces the decoy and a mistake that compensated for it, or the whole hypothesis,
// with a decoy.
func (s *Search) withAnotherRule(stuck *Explanation) []Explanation {
	return s.successorsOfEach(append(s.Listed(stuck.Set).thinned(1), nil), decoys)
}

// rewritingATopic replaces several mistakes of one topic by a decoy that they only resemble.
func (s *Search) rewritingATopic(stuck *Explanation) []Explanation {
	listed := s.Faults(s.Listed(stuck.Set))
	var rests []Set
	for _, member := range listed {
		rest := slices.DeleteFunc(slices.Clone(listed), func(m Made) bool { return s.Entries[m.Entry].Topic == s.Entries[member.Entry].Topic })
		if len(rest) < len(listed)-1 && !slices.ContainsFunc(rests, rest.SameEntries) {
			rests = append(rests, rest)
		}
	}
	return s.successorsOfEach(rests, decoys)
}

// withRuleAndMistake handles a decoy that fails in only a few runs. It may be approximating a mistake
// plus another decoy.
func (s *Search) withRuleAndMistake(stuck *Explanation) []Explanation {
	if 10*stuck.Explained < 9*len(s.Runs) {
		return nil
	}
	listed := s.Hold(s.Listed(stuck.Set))
	return s.successorsOfEach(slices.Concat(s.successors(&listed, nonDecoys), s.lastWithoutDecoy.thinned(2)), decoys)
}

// near scores the hypotheses that are within the margin of e. A thorough search takes all.
func (s *Search) near(e *Explanation, sets []Set) []Explanation {
	var all []Explanation
	for _, set := range sets {
		if s.Reach == Thorough || !s.trails(set, e, tuning.margin) {
			all = append(all, s.Hold(set))
		}
	}
	return all
}

func (s *Search) successorsOfEach(sets []Set, from pool) []Explanation {
	var all []Explanation
	for _, set := range sets {
		held := s.Hold(set)
		all = append(all, s.near(&held, s.successors(&held, from))...)
	}
	return all
}

// completedByTwo looks for two more mistakes that make the hypothesis exact. A thorough search
// finds them even if neither helps alone.
func (s *Search) completedByTwo(stuck *Explanation) []Explanation {
	if s.Reach == Thorough {
		return s.sieveAround(stuck).exact(s.furtherByTwo(stuck.Set, func(*Entry) bool { return true }))
	}
	var all []Explanation
	sieve := s.sieveAround(stuck)
	for _, one := range s.helping(stuck, s.further(stuck.Set, nonDecoys), s.triesOf(stuck)) {
		all = append(all, sieve.exact(s.further(one.Set, nonDecoys))...)
	}
	return all
}

// anyPair tries every two mistakes alone, so that no program with two is missed.
func (s *Search) anyPair(*Explanation) []Explanation {
	right := s.Hold(nil)
	return s.completedByTwo(&right)
}

// doingWithout bans each mutation in turn, as in tabu search. A mutation that resembles a combination
// of several mistakes would otherwise attract every climb.
func (s *Search) doingWithout(stuck *Explanation) []Explanation {
	var tops []Explanation
	for i, member := range stuck.Set {
		other := *s // it shares the losses, and ranks on its own
		other.banned, other.steps, other.lent, other.lentFor = Set{member}, map[step][]Set{}, nil, nil
		tops = append(tops, other.improve(other.climb(other.Hold(stuck.Without(i))), other.exchanging(1, nonDecoys)))
	}
	return tops
}

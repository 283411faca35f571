package diagnosis

import "slices"

// A move is a strategy for escaping from a local minimum. Given the hypothesis at which hill climbing is
// stuck, it returns other hypotheses from which to climb again.
type move func(stuck *ScoredHypothesis) []ScoredHypothesis

// moves returns the moves that s.Reach allows, cheapest first.
func (s *Search) moves() []move {
	cheap := []move{s.exchanging(0, nonDecoys), s.exchanging(1, nonDecoys)}
	switch s.Reach {
	case Quick:
		return append(cheap, s.anyPair)
	case WithDecoy:
		return []move{
			s.exchanging(0, decoys), s.exchanging(1, nonDecoys), s.exchanging(1, decoys),
			s.rewritingATopic, s.widely, s.withAnotherRule, s.withRuleAndMistake,
		}
	default:
		return append(cheap, s.widely, s.completedByTwo, s.doingWithout, s.anyPair)
	}
}

// exchanging returns a move that drops the given number of mutations and adds one, even if that fits the
// program's output worse at first.
func (s *Search) exchanging(members int, from pool) move {
	return func(stuck *ScoredHypothesis) []ScoredHypothesis {
		return s.successorsOfEach(stuck.thinned(members), from)
	}
}

// The method widely is a move that ranks the mistakes that could be added, as hill climbing does, but on many
// more runs. If another fault spoils most runs, a mistake may be visible in only a few of them.
func (s *Search) widely(stuck *ScoredHypothesis) []ScoredHypothesis {
	short, _ := s.byLength()
	runs := s.evenly(slices.DeleteFunc(short, stuck.Explains), tuning.wideRuns)
	return s.near(stuck, s.winners(stuck, s.helping(stuck, s.further(stuck.Set, nonDecoys), runs)))
}

// withAnotherRule is a move that tries another decoy (an unnamed wrong rule). The new decoy replaces either
// the whole hypothesis, or the current decoy together with one mistake, which may have been added only to
// make up for that decoy.
func (s *Search) withAnotherRule(stuck *ScoredHypothesis) []ScoredHypothesis {
	return s.successorsOfEach(append(s.WithoutDecoys(stuck.Set).thinned(1), nil), decoys)
}

// rewritingATopic is a move that replaces all the mistakes of one topic, if there are several, with one
// decoy. The program may have a single unknown fault that resembles that combination.
func (s *Search) rewritingATopic(stuck *ScoredHypothesis) []ScoredHypothesis {
	listed := s.Faults(s.WithoutDecoys(stuck.Set))
	var rests []Hypothesis
	for _, member := range listed {
		rest := slices.DeleteFunc(slices.Clone(listed), func(m Mutation) bool { return s.Entries[m.Entry].Topic == s.Entries[member.Entry].Topic })
		if len(rest) < len(listed)-1 && !slices.ContainsFunc(rests, rest.SameEntries) {
			rests = append(rests, rest)
		}
	}
	return s.successorsOfEach(rests, decoys)
}

// withRuleAndMistake is a move for a hypothesis with a decoy that reproduces at least 90% of the runs. The
// decoy may be an approximation of a mistake plus a different decoy, so the move tries such pairs.
func (s *Search) withRuleAndMistake(stuck *ScoredHypothesis) []ScoredHypothesis {
	if 10*stuck.Explained < 9*len(s.Runs) {
		return nil
	}
	listed := s.Score(s.WithoutDecoys(stuck.Set))
	return s.successorsOfEach(slices.Concat(s.successors(&listed, nonDecoys), s.lastWithoutDecoy.thinned(2)), decoys)
}

// The method near scores the given hypotheses and returns those whose loss exceeds that of e by at most
// tuning.margin. In a thorough search it returns all of them.
func (s *Search) near(e *ScoredHypothesis, sets []Hypothesis) []ScoredHypothesis {
	var all []ScoredHypothesis
	for _, set := range sets {
		if s.Reach == Thorough || !s.trails(set, e, tuning.margin) {
			all = append(all, s.Score(set))
		}
	}
	return all
}

func (s *Search) successorsOfEach(sets []Hypothesis, from pool) []ScoredHypothesis {
	var all []ScoredHypothesis
	for _, set := range sets {
		held := s.Score(set)
		all = append(all, s.near(&held, s.successors(&held, from))...)
	}
	return all
}

// completedByTwo looks for two more mistakes that make the hypothesis exact, that is, make it reproduce every
// run. A thorough search finds them even if neither helps alone.
func (s *Search) completedByTwo(stuck *ScoredHypothesis) []ScoredHypothesis {
	if s.Reach == Thorough {
		return s.sieveAround(stuck).exact(s.furtherByTwo(stuck.Set, func(*Entry) bool { return true }))
	}
	var all []ScoredHypothesis
	sieve := s.sieveAround(stuck)
	for _, one := range s.helping(stuck, s.further(stuck.Set, nonDecoys), s.triesOf(stuck)) {
		all = append(all, sieve.exact(s.further(one.Hypothesis, nonDecoys))...)
	}
	return all
}

// anyPair is a move that ignores the current hypothesis and looks for an exact one that consists of just
// two mistakes, so that programs with two mistakes are not missed.
func (s *Search) anyPair(*ScoredHypothesis) []ScoredHypothesis {
	right := s.Score(nil)
	return s.completedByTwo(&right)
}

// doingWithout is a move that bans each mutation of the hypothesis in turn and searches again, as in tabu
// search. Without the ban, hill climbing would always return to a mutation that resembles a combination of
// several mistakes.
func (s *Search) doingWithout(stuck *ScoredHypothesis) []ScoredHypothesis {
	var tops []ScoredHypothesis
	for i, member := range stuck.Set {
		other := *s // the copy shares the cached losses, but ranks the candidates anew
		other.banned, other.steps, other.lent, other.lentFor = Hypothesis{member}, map[step][]Hypothesis{}, nil, nil
		tops = append(tops, other.improve(other.climb(other.Score(stuck.Without(i))), other.exchanging(1, nonDecoys)))
	}
	return tops
}

package mistakesearch

import "slices"

// A move is a strategy for escaping from a local minimum. Given the hypothesis at which hill climbing is
// stuck, it returns other hypotheses from which to climb again.
type move func(stuck *ScoredHypothesis) []ScoredHypothesis

// dropNone and dropOne tell exchangeMove how many mutations to drop from a hypothesis before it adds one.
const dropNone, dropOne = 0, 1

// moves returns the ways to change a hypothesis on which hill climbing is stuck, cheapest first. The search's effort (s.Reach)
// decides which of them are included.
func (s *Search) moves() []move {
	cheap := []move{s.exchangeMove(dropNone, nonDecoys), s.exchangeMove(dropOne, nonDecoys)}
	switch s.Reach {
	case Quick:
		return append(cheap, s.anyPairMove)
	case WithDecoy:
		return []move{
			s.exchangeMove(dropNone, decoys), s.exchangeMove(dropOne, nonDecoys), s.exchangeMove(dropOne, decoys),
			s.replaceTopicMove, s.wideMove, s.replaceDecoyMove, s.decoyAndMistakeMove,
		}
	default:
		return append(cheap, s.wideMove, s.exactPairExtensions, s.tabuMove, s.anyPairMove)
	}
}

// exchangeMove returns a move that drops the given number of mutations and adds one, even if that fits the
// program's output worse at first.
func (s *Search) exchangeMove(dropped int, from pool) move {
	return func(stuck *ScoredHypothesis) []ScoredHypothesis {
		return s.successorsOfEach(stuck.subsetsWithout(dropped), from)
	}
}

// wideMove ranks the mistakes that could be added, as hill climbing does, but on many
// more runs. If another fault spoils most runs, a mistake may be visible in only a few of them.
func (s *Search) wideMove(stuck *ScoredHypothesis) []ScoredHypothesis {
	short, _ := s.runsByLength()
	runs := s.sampleRuns(slices.DeleteFunc(short, stuck.Explains), tuning.wideRuns)
	candidates := s.firstRound(stuck, s.extensionsFrom(stuck.Hypothesis, nonDecoys), runs)
	return s.withinMargin(stuck, s.successiveHalving(stuck, candidates))
}

// replaceDecoyMove tries another decoy. The new decoy replaces either the whole hypothesis, or the current decoy
// together with one mistake, which may have been added only to make up for that decoy.
func (s *Search) replaceDecoyMove(stuck *ScoredHypothesis) []ScoredHypothesis {
	return s.successorsOfEach(append(s.WithoutDecoys(stuck.Hypothesis).subsetsWithout(1), nil), decoys)
}

// replaceTopicMove replaces all the mistakes of one topic, if there are several, with one
// decoy. The program may have a single unknown fault that resembles that combination.
func (s *Search) replaceTopicMove(stuck *ScoredHypothesis) []ScoredHypothesis {
	withoutDecoy := s.Faults(s.WithoutDecoys(stuck.Hypothesis))
	var rests []Hypothesis
	for _, mutation := range withoutDecoy {
		rest := slices.DeleteFunc(slices.Clone(withoutDecoy), func(m Mutation) bool {
			return s.Entries[m.Entry].Topic == s.Entries[mutation.Entry].Topic
		})
		if len(rest) < len(withoutDecoy)-1 && !slices.ContainsFunc(rests, rest.SameEntries) {
			rests = append(rests, rest)
		}
	}
	return s.successorsOfEach(rests, decoys)
}

// decoyAndMistakeMove is for a hypothesis with a decoy that reproduces at least 90% of the runs. The
// decoy may be an approximation of a mistake plus a different decoy, so the move tries such pairs.
func (s *Search) decoyAndMistakeMove(stuck *ScoredHypothesis) []ScoredHypothesis {
	if 10*stuck.Explained < 9*len(s.Runs) {
		return nil
	}
	withoutDecoy := s.Score(s.WithoutDecoys(stuck.Hypothesis))
	return s.successorsOfEach(slices.Concat(s.successors(&withoutDecoy, nonDecoys), s.lastWithoutDecoy.subsetsWithout(2)), decoys)
}

// withinMargin scores the given hypotheses and returns those whose loss exceeds that of base by at most
// tuning.margin. In a thorough search it returns all of them.
func (s *Search) withinMargin(base *ScoredHypothesis, hypotheses []Hypothesis) []ScoredHypothesis {
	var all []ScoredHypothesis
	for _, h := range hypotheses {
		if s.Reach == Thorough || !s.isWorseBy(h, base, tuning.margin) {
			all = append(all, s.Score(h))
		}
	}
	return all
}

func (s *Search) successorsOfEach(hypotheses []Hypothesis, from pool) []ScoredHypothesis {
	var all []ScoredHypothesis
	for _, h := range hypotheses {
		scored := s.Score(h)
		all = append(all, s.withinMargin(&scored, s.successors(&scored, from))...)
	}
	return all
}

// exactPairExtensions looks for two more mistakes that make the hypothesis exact, that is, make it reproduce
// every run. A thorough search finds them even if neither helps alone.
func (s *Search) exactPairExtensions(stuck *ScoredHypothesis) []ScoredHypothesis {
	if s.Reach == Thorough {
		return s.sieveAround(stuck).keepExact(s.pairExtensions(stuck.Hypothesis, func(*Entry) bool { return true }))
	}
	var all []ScoredHypothesis
	sieve := s.sieveAround(stuck)
	for _, first := range s.firstRound(stuck, s.extensionsFrom(stuck.Hypothesis, nonDecoys), s.firstRoundRuns(stuck)) {
		all = append(all, sieve.keepExact(s.extensionsFrom(first.Hypothesis, nonDecoys))...)
	}
	return all
}

// anyPairMove ignores the current hypothesis and looks for an exact one that consists of just
// two mistakes, so that programs with two mistakes are not missed.
func (s *Search) anyPairMove(*ScoredHypothesis) []ScoredHypothesis {
	correct := s.Score(nil)
	return s.exactPairExtensions(&correct)
}

// tabuMove bans each mutation of the hypothesis in turn and searches again, as in tabu
// search. Without the ban, hill climbing would always return to a mutation that resembles a combination of
// several mistakes.
func (s *Search) tabuMove(stuck *ScoredHypothesis) []ScoredHypothesis {
	var results []ScoredHypothesis
	for i, mutation := range stuck.Hypothesis {
		banned := Hypothesis{mutation}
		found := s.searchWithout(stuck.Without(i), banned)
		// Other mutations with the same loss only imitate the banned one, so they are banned too.
		for len(banned) < MaxMistakes && found.loss == stuck.loss &&
			len(found.Hypothesis.Except(stuck.Hypothesis)) > 0 {
			banned = slices.Concat(banned, found.Hypothesis.Except(stuck.Hypothesis))
			found = s.searchWithout(stuck.Without(i), banned)
		}
		results = append(results, found)
	}
	return results
}

// searchWithout searches from a hypothesis, and adds none of the banned mutations.
func (s *Search) searchWithout(start, banned Hypothesis) ScoredHypothesis {
	// The copy shares the cached losses, but needs its own cache of successors, since the ban changes them.
	other := *s
	other.banned, other.successorCache = banned, map[successorKey][]Hypothesis{}
	other.shared, other.sharedFor = nil, nil
	// The wide move is needed because the mistakes that a banned one resembles may hide each other in most runs.
	return other.improve(other.climb(other.Score(start)), other.exchangeMove(dropOne, nonDecoys), other.wideMove)
}

package gen

import "slices"

// selection selects the traces of a suite by greedy set cover. The elements to cover are the pairs
// of simulated programs: the correct one, and one for each mistake. A trace covers, or separates, a
// pair if the two programs print different output on it. A trace exposes a mistake if it separates
// that mistake's program from the correct one.
type selection struct {
	numMistakes int
	traces      []*candidate // in order of selection
	partition   partition    // groups the programs that no selected trace separates
	exposures   []int        // for each mistake, the number of selected traces that expose it
}

// reset empties the selection.
func (s *selection) reset() {
	for _, c := range s.traces {
		c.selected = false
	}
	s.traces, s.partition, s.exposures = nil, newPartition(s.numMistakes), make([]int, s.numMistakes)
}

func (s *selection) add(c *candidate) {
	c.selected = true
	s.traces = append(s.traces, c)
	s.partition = s.partition.refine(c.outputs)
	for mistake := range s.exposures {
		if c.outputs.exposes(mistake) {
			s.exposures[mistake]++
		}
	}
}

// selectGreedily empties the selection, and then repeatedly adds the candidate that tells apart the most further pairs of
// programs. It stops when no candidate tells apart another pair, or when it has limit traces.
func (s *selection) selectGreedily(candidates []*candidate, limit int) {
	s.reset()
	for len(s.traces) < limit {
		best := s.best(candidates)
		if best == nil {
			return
		}
		s.add(best)
	}
}

// best returns the candidate that tells apart the most pairs of programs that the selected traces do not, or nil if there is
// none. Of equally good candidates it returns the first.
func (s *selection) best(candidates []*candidate) *candidate {
	var best *candidate
	minPairs := s.partition.unseparatedPairs()
	refined := newPartition(s.numMistakes)
	for _, c := range candidates {
		s.partition.refineInto(refined, c.outputs)
		if pairs := refined.unseparatedPairs(); pairs < minPairs {
			best, minPairs = c, pairs
		}
	}
	return best
}

// removeRedundant removes each trace without which the others still separate the same pairs,
// starting with the last.
func (s *selection) removeRedundant() {
	kept := s.traces
	for i := range slices.Backward(kept) {
		others := slices.Concat(kept[:i], kept[i+1:])
		p := newPartition(s.numMistakes)
		for _, c := range others {
			p = p.refine(c.outputs)
		}
		if p.unseparatedPairs() == s.partition.unseparatedPairs() {
			kept = others
		}
	}
	s.replace(kept)
}

// replace makes the selection consist of the given traces.
func (s *selection) replace(traces []*candidate) {
	s.reset()
	for _, c := range traces {
		s.add(c)
	}
}

// addExtra adds a candidate to a suite that has fewer traces than the user asked for. It picks a candidate that exposes the
// mistake which the fewest selected traces expose so far. It returns false if no unselected candidate exposes any mistake.
func (s *selection) addExtra(candidates []*candidate) bool {
	mistakes := indices(s.numMistakes)
	slices.SortStableFunc(mistakes, func(a, b int) int { return s.exposures[a] - s.exposures[b] })
	for _, mistake := range mistakes {
		for _, c := range candidates {
			if !c.selected && c.outputs.exposes(mistake) {
				s.add(c)
				return true
			}
		}
	}
	return false
}

// indices returns the numbers from 0 to n-1.
func indices(n int) []int {
	all := make([]int, n)
	for i := range all {
		all[i] = i
	}
	return all
}

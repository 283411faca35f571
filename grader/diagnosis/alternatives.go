package diagnosis

import "slices"

// allExact takes an exact hypothesis, one that reproduces every run, and returns it together with the
// similar hypotheses that are exact too. The most likely comes first.
func (s *Search) allExact(exact ScoredHypothesis) []ScoredHypothesis {
	all := []ScoredHypothesis{exact}
	fewer := slices.Concat(exact.thinned(1), exact.thinned(2))
	if listed := s.WithoutDecoys(exact.Set); exact.hasDecoy {
		fewer = append(fewer, listed.thinned(2)...)
		held := s.Score(listed)
		all = append(all, s.completedByTwo(&held)...)
	}
	for _, rest := range fewer {
		all = append(all, s.completed(rest, nonDecoys, decoys)...)
	}
	for _, next := range s.successorsOfEach(exact.thinned(2), nonDecoys) {
		if !next.within(exact.Set) && !next.Exact() {
			all = append(all, s.completed(next.Set, nonDecoys)...)
		}
	}
	all = append(all, s.withRewrite(exact.Set)...)
	if !s.Begun(exact.Set) && s.Written(exact.Set) > 1 {
		all = append(all, s.halfWritten(s.sieveAround(&exact), nil, 0)...)
	}
	if all = s.minimal(all); s.likelier(all[0], exact) < 0 {
		return s.allExact(all[0])
	}
	return all
}

// withRewrite returns the exact hypotheses that replace a mistake with another one of the same topic plus an
// equivalent rewrite (a correct rule that changes the output only in combination with a mistake).
func (s *Search) withRewrite(set Hypothesis) []ScoredHypothesis {
	var all []ScoredHypothesis
	for _, made := range s.Named(set) {
		rest := s.Score(set.Without(slices.Index(set, made)))
		sieve := s.sieveAround(&rest)
		rewrite := func(entry int) bool { return s.Entries[entry].Spelling && s.canAdd(set, nonDecoys) }
		other := func(entry int) bool {
			return entry != made.Entry && !s.Entries[entry].Nameless && s.Entries[entry].Topic == s.Entries[made.Entry].Topic
		}
		for rewritten := range s.extensions(rest.Set, rewrite) {
			all = append(all, sieve.exact(s.extensions(rewritten, other))...)
		}
	}
	return all
}

// commonFirst prefers common mistakes to those that have never been seen in a student's program (their
// [Entry.Often] is zero). It moves a hypothesis to the front if it has fewer never-seen mistakes than the
// current first one and needs just one more equivalent rewrite.
func (t *Track) commonFirst(all []ScoredHypothesis) []ScoredHypothesis {
	rare := func(e ScoredHypothesis) int {
		return len(slices.DeleteFunc(t.Named(e.Set), func(m Mutation) bool { return t.Entries[m.Entry].Often > 0 }))
	}
	first := all[0]
	at := slices.IndexFunc(all, func(e ScoredHypothesis) bool {
		return e.rewrites == first.rewrites+1 && e.complexity() == first.complexity()+1 && t.Begun(e.Set) && rare(e) < rare(first)
	})
	if at > 0 {
		all[0], all[at] = all[at], first
	}
	return all
}

// maxMissing limits the missing rules that halfWritten tries.
const maxMissing = 3

// halfWritten returns the exact hypotheses that consist of one mistake and some unimplemented rules. Each
// hypothesis includes the rules in the argument missing, and may include further ones from s.Entries[from:].
// A program whose first stages seem to be unimplemented prints so little that such hypotheses may fit it too.
func (s *Search) halfWritten(through sieve, missing Hypothesis, from int) []ScoredHypothesis {
	all := through.exact(s.further(missing, nonDecoys))
	for entry := from; entry < len(s.Entries) && len(missing) < maxMissing; entry++ {
		if s.Entries[entry].Unwritten != "" && s.Allows(missing, entry) {
			all = append(all, s.halfWritten(through, missing.With(Mutation{Entry: entry}), entry+1)...)
		}
	}
	return all
}

// The method completed returns the exact hypotheses that add one mutation to set. The mutation is taken from
// one of the given pools (see [pool]).
func (s *Search) completed(set Hypothesis, pools ...pool) []ScoredHypothesis {
	var all []ScoredHypothesis
	held := s.Score(set)
	sieve := s.sieveAround(&held)
	for _, from := range pools {
		all = append(all, sieve.exact(s.further(set, from))...)
	}
	return all
}

func (s sieve) exact(sets candidates) []ScoredHypothesis {
	var exact []ScoredHypothesis
	for set := range sets {
		if s.passes(set) {
			exact = append(exact, s.Score(set))
		}
	}
	return exact
}

// minimal drops needless mutations and duplicates, and sorts the most likely hypothesis first.
func (s *Search) minimal(found []ScoredHypothesis) []ScoredHypothesis {
	var kept []ScoredHypothesis
	seen := map[identity]bool{}
	for _, e := range found {
		if e = s.Smallest(e); !seen[e.identity()] {
			seen[e.identity()] = true
			kept = append(kept, e)
		}
	}
	slices.SortStableFunc(kept, s.likelier)
	return kept
}

// ExactAlternatives returns the hypotheses that add or replace one mutation of set and reproduce every short run,
// keeping only those for which the function worthwhile reports true. A missing rule may also be replaced with
// two mistakes that together make the rule almost never apply.
func (s *Search) ExactAlternatives(set Hypothesis, worthwhile func(Hypothesis) bool) []Hypothesis {
	right := s.Score(nil)
	sieve := s.sieveAround(&right)
	sieve.long = nil
	var neighbours []Hypothesis
	take := func(others candidates) {
		for other := range others {
			if !slices.Equal(other, set) && worthwhile(other) && sieve.passes(other) {
				neighbours = append(neighbours, slices.Clone(other))
			}
		}
	}
	every := func(int) bool { return true }
	take(s.extensions(set, every))
	for i, member := range set {
		take(s.extensions(set.Without(i), every))
		if s.Entries[member.Entry].Unwritten != "" {
			take(s.split(set, i))
		}
	}
	return neighbours
}

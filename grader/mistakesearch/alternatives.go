package mistakesearch

import "slices"

// Several hypotheses may be exact, that is, reproduce every run so far. This file lists the ones that are
// similar to a given exact hypothesis, so that experiments can choose among them. A [sieve] is a fast test of
// whether a hypothesis is exact.

// allExact takes an exact hypothesis, one that reproduces every run, and returns it together with the similar hypotheses
// that are exact too. The most likely comes first.
func (s *Search) allExact(exact ScoredHypothesis) []ScoredHypothesis {
	all := []ScoredHypothesis{exact}
	subsets := slices.Concat(exact.subsetsWithout(1), exact.subsetsWithout(2))
	if withoutDecoy := s.WithoutDecoys(exact.Hypothesis); exact.hasDecoy {
		subsets = append(subsets, withoutDecoy.subsetsWithout(2)...)
		scored := s.Score(withoutDecoy)
		all = append(all, s.exactPairExtensions(&scored)...)
		// A decoy may have the same output as a mistake together with an equivalent rewrite. Hill climbing misses such a pair
		// if neither improves the fit alone, so try every rewrite with every other mutation.
		sieve := s.sieveAround(&scored)
		for rewritten := range s.extensions(withoutDecoy, func(entry int) bool { return s.Entries[entry].IsRewrite }) {
			all = append(all, sieve.keepExact(s.extensionsFrom(rewritten, nonDecoys))...)
		}
	}
	for _, rest := range subsets { // drop one or two mutations and add one
		all = append(all, s.exactExtensions(rest, nonDecoys, decoys)...)
	}
	for _, next := range s.successorsOfEach(exact.subsetsWithout(2), nonDecoys) { // drop two and add two
		if !next.isSubsetOf(exact.Hypothesis) && !next.Exact() {
			all = append(all, s.exactExtensions(next.Hypothesis, nonDecoys)...)
		}
	}
	all = append(all, s.withRewrite(exact.Hypothesis)...)
	if !s.AllStagesBegun(exact.Hypothesis) && s.CountWrittenFaults(exact.Hypothesis) > 1 {
		all = append(all, s.withMissingRules(s.sieveAround(&exact), nil, 0)...)
	}
	if all = s.minimize(all); s.compareLikelihood(all[0], exact) < 0 {
		return s.allExact(all[0])
	}
	return all
}

// withRewrite returns the exact hypotheses that replace a mistake with another one of the same topic plus an
// equivalent rewrite (a correct rule that changes the output only in combination with a mistake).
func (s *Search) withRewrite(h Hypothesis) []ScoredHypothesis {
	var all []ScoredHypothesis
	for _, mutation := range s.Named(h) {
		rest := s.Score(h.Without(slices.Index(h, mutation)))
		sieve := s.sieveAround(&rest)
		rewrite := func(entry int) bool { return s.Entries[entry].IsRewrite && s.canAdd(h, nonDecoys) }
		other := func(entry int) bool {
			return entry != mutation.Entry && !s.Entries[entry].Nameless && s.Entries[entry].Topic == s.Entries[mutation.Entry].Topic
		}
		for rewritten := range s.extensions(rest.Hypothesis, rewrite) {
			all = append(all, sieve.keepExact(s.extensions(rewritten, other))...)
		}
	}
	return all
}

// commonFirst prefers common mistakes to those that have never been seen in a student's program (their
// prior, [Entry.Prior], is zero). It moves a hypothesis to the front if it has fewer never-seen mistakes than the
// current first one and needs just one more equivalent rewrite.
func (t *Track) commonFirst(all []ScoredHypothesis) []ScoredHypothesis {
	unseenMistakes := func(scored ScoredHypothesis) int {
		hasPrior := func(m Mutation) bool { return t.Entries[m.Entry].Prior > 0 }
		return len(slices.DeleteFunc(t.Named(scored.Hypothesis), hasPrior))
	}
	first := all[0]
	at := slices.IndexFunc(all, func(scored ScoredHypothesis) bool {
		return scored.rewrites == first.rewrites+1 && scored.complexity() == first.complexity()+1 &&
			t.AllStagesBegun(scored.Hypothesis) && unseenMistakes(scored) < unseenMistakes(first)
	})
	if at > 0 {
		all[0], all[at] = all[at], first
	}
	return all
}

// maxMissing is the largest number of unimplemented rules that withMissingRules puts into one hypothesis.
const maxMissing = 3

// withMissingRules returns the exact hypotheses that consist of one mistake and some unimplemented rules. Each
// hypothesis includes the given missing rules, and may include further ones from s.Entries[from:].
// A program whose first stages seem to be unimplemented prints so little that such hypotheses may fit it too.
func (s *Search) withMissingRules(sieve sieve, missing Hypothesis, from int) []ScoredHypothesis {
	all := sieve.keepExact(s.extensionsFrom(missing, nonDecoys))
	for entry := from; entry < len(s.Entries) && len(missing) < maxMissing; entry++ {
		if s.Entries[entry].isMissingRule() && s.Allows(missing, entry) {
			all = append(all, s.withMissingRules(sieve, missing.With(Mutation{Entry: entry}), entry+1)...)
		}
	}
	return all
}

// exactExtensions returns the exact hypotheses that add one mutation from one of the pools to h.
func (s *Search) exactExtensions(h Hypothesis, pools ...pool) []ScoredHypothesis {
	var all []ScoredHypothesis
	scored := s.Score(h)
	sieve := s.sieveAround(&scored)
	for _, from := range pools {
		all = append(all, sieve.keepExact(s.extensionsFrom(h, from))...)
	}
	return all
}

// keepExact returns those of the hypotheses that reproduce every run, with their scores.
func (s sieve) keepExact(hypotheses candidates) []ScoredHypothesis {
	var exact []ScoredHypothesis
	for h := range hypotheses {
		if s.isExact(h) {
			exact = append(exact, s.Score(h))
		}
	}
	return exact
}

// minimize drops needless mutations and duplicates, and sorts the most likely hypothesis first.
func (s *Search) minimize(found []ScoredHypothesis) []ScoredHypothesis {
	var kept []ScoredHypothesis
	seen := map[identity]bool{}
	for _, scored := range found {
		if scored = s.Smallest(scored); !seen[scored.identity()] {
			seen[scored.identity()] = true
			kept = append(kept, scored)
		}
	}
	slices.SortStableFunc(kept, s.compareLikelihood)
	return kept
}

// ExactAlternatives returns the hypotheses that add or replace one mutation of h and reproduce every short
// run, keeping only those for which include reports true. A missing rule may also be replaced with two
// mistakes that together make the rule almost never apply.
func (s *Search) ExactAlternatives(h Hypothesis, include func(Hypothesis) bool) []Hypothesis {
	sieve := s.newSieve()
	sieve.long = nil // skip the long runs
	var alternatives []Hypothesis
	collect := func(others candidates) {
		for other := range others {
			if !slices.Equal(other, h) && include(other) && sieve.isExact(other) {
				alternatives = append(alternatives, slices.Clone(other))
			}
		}
	}
	anyEntry := func(int) bool { return true }
	collect(s.extensions(h, anyEntry))
	for i, mutation := range h {
		collect(s.extensions(h.Without(i), anyEntry))
		if s.Entries[mutation.Entry].isMissingRule() {
			collect(s.pairReplacements(h, i))
		}
	}
	return alternatives
}

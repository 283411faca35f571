package diagnosis

import "slices"

// readings gives the minimal sets that explain every run as an explanation does, with one or
// two of its members exchanged, the likeliest first.
func (s *Search) readings(exact Explanation) []Explanation {
	all := []Explanation{exact}
	fewer := slices.Concat(exact.thinned(1), exact.thinned(2))
	if listed := s.Listed(exact.Set); exact.unlisted {
		fewer = append(fewer, listed.thinned(2)...)
		held := s.Hold(listed)
		all = append(all, s.completedByTwo(&held)...)
	}
	for _, rest := range fewer {
		all = append(all, s.completed(rest, listedRules, unlistedRules)...)
	}
	for _, next := range s.successorsOfEach(exact.thinned(2), listedRules) {
		if !next.within(exact.Set) && !next.Exact() {
			all = append(all, s.completed(next.Set, listedRules)...)
		}
	}
	if !s.Begun(exact.Set) && s.Written(exact.Set) > 1 {
		all = append(all, s.exactOf(&exact, s.halfWritten(nil, 0))...)
	}
	if all = s.minimal(all); s.likelier(all[0], exact) < 0 {
		return s.readings(all[0])
	}
	return all
}

// mostUnwritten is how many rules are missing at most in the sets of halfWritten.
const mostUnwritten = 3

// halfWritten gives the sets of some more missing rules, from an entry on, and one mistake. Where a
// first stage seems not begun so little is printed that such a set may print the same, and have no
// member in common with what was found.
func (s *Search) halfWritten(missing Set, from int) []Set {
	all := s.further(missing, listedRules)
	for entry := from; entry < len(s.Entries) && len(missing) < mostUnwritten; entry++ {
		if s.Entries[entry].Unwritten != "" && s.Allows(missing, entry) {
			all = append(all, s.halfWritten(missing.With(Made{Entry: entry}), entry+1)...)
		}
	}
	return all
}

// completed gives the sets with one member more that explain every run.
func (s *Search) completed(set Set, pools ...pool) []Explanation {
	held := s.Hold(set)
	var sets []Set
	for _, from := range pools {
		sets = append(sets, s.further(set, from)...)
	}
	return s.exactOf(&held, sets)
}

// exactOf gives those of the sets, which are near an explanation, that explain every run.
func (s *Search) exactOf(e *Explanation, sets []Set) []Explanation {
	var exact []Explanation
	sieve := s.sieveAround(e)
	for _, set := range sets {
		if sieve.passes(set) {
			exact = append(exact, s.Hold(set))
		}
	}
	return exact
}

// minimal drops from each explanation the mistakes without which as much is explained, and
// explanations that come to the same. The likeliest stands first.
func (s *Search) minimal(found []Explanation) []Explanation {
	var kept []Explanation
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

// Neighbours gives those of the sets that differ in one rule, listed or not, that explain
// every short run as well: it stands in the place of a member, or beside all. Sets that are not
// worthwhile are left out.
func (s *Search) Neighbours(set Set, worthwhile func(Set) bool) []Set {
	neighbours := s.extensions(set)
	for i, member := range set {
		for _, other := range s.extensions(set.Without(i)) {
			if !slices.Contains(other, member) {
				neighbours = append(neighbours, other)
			}
		}
	}
	right := s.Hold(nil)
	sieve := s.sieveAround(&right)
	sieve.long = nil
	return slices.DeleteFunc(neighbours, func(other Set) bool { return !worthwhile(other) || !sieve.passes(other) })
}

// extensions gives the sets with one member more.
func (s *Search) extensions(set Set) []Set {
	var all []Set
	for entry := range s.Entries {
		if !s.Allows(set, entry) {
			continue
		}
		for way := range s.Entries[entry].Ways {
			all = append(all, set.With(Made{entry, way}))
		}
	}
	return all
}

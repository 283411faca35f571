package mistakesearch

import (
	"iter"
	"slices"
)

// candidates is a sequence of hypotheses. They share one buffer, so a caller must clone a hypothesis in
// order to keep it.
type candidates = iter.Seq[Hypothesis]

// A pool selects which mutations may be added to a hypothesis: either the decoys or all the other mutations.
type pool bool

const nonDecoys, decoys pool = false, true

// canAdd reports whether a hypothesis can take one more mutation from a pool.
func (s *Search) canAdd(h Hypothesis, from pool) bool {
	if from == decoys {
		return s.Reach == WithDecoy && !s.HasDecoy(h) // Reach is the effort of the search
	}
	return len(s.WithoutDecoys(h)) < MaxMistakes
}

// extensionsFrom returns the hypotheses that add one mutation from a pool to h.
func (s *Search) extensionsFrom(h Hypothesis, from pool) candidates {
	allowed := s.canAdd(h, from)
	return s.extensions(h, func(entry int) bool {
		return allowed && !s.banned.Has(entry) && pool(s.Entries[entry].IsDecoy) == from
	})
}

// extensions returns the hypotheses that add one mutation to h. It tries every variant of every [Entry]
// that is compatible with h and for which wanted reports true.
func (t *Track) extensions(h Hypothesis, wanted func(entry int) bool) candidates {
	return func(yield func(Hypothesis) bool) {
		longer := make(Hypothesis, 0, len(h)+1)
		for entry := range t.Entries {
			if !wanted(entry) || !t.Allows(h, entry) {
				continue
			}
			at, _ := slices.BinarySearchFunc(h, Mutation{Entry: entry}, compareMutations)
			longer = slices.Insert(append(longer[:0], h...), at, Mutation{Entry: entry})
			for longer[at].Variant = range t.Entries[entry].Variants { // each variant
				if !yield(longer) {
					return
				}
			}
		}
	}
}

// pairExtensions is like [Track.extensions], but adds two mutations, neither of which is a decoy.
func (t *Track) pairExtensions(h Hypothesis, wanted func(*Entry) bool) candidates {
	eligible := func(entry int) bool {
		return len(h)+2 <= MaxMistakes && !t.Entries[entry].IsDecoy && wanted(&t.Entries[entry])
	}
	return func(yield func(Hypothesis) bool) {
		for withFirst := range t.extensions(h, eligible) {
			first := withFirst.FirstNotIn(h).Entry
			for withBoth := range t.extensions(withFirst, func(entry int) bool { return entry > first && eligible(entry) }) {
				if !yield(withBoth) {
					return
				}
			}
		}
	}
}

// pairReplacements returns the hypotheses that replace mutation i with two other mistakes of the same topic.
func (t *Track) pairReplacements(h Hypothesis, i int) candidates {
	replaced := &t.Entries[h[i].Entry]
	return t.pairExtensions(h.Without(i), func(other *Entry) bool { return other != replaced && other.Topic == replaced.Topic })
}

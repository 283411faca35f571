package diagnosis

import (
	"iter"
	"slices"
)

// candidates is a sequence of hypotheses. They share one buffer, so a caller must clone a hypothesis in
// order to keep it.
type candidates = iter.Seq[Hypothesis]

// A pool selects which mutations may be added to a hypothesis: either the decoys (wrong rules without a
// name) or all the other mutations.
type pool bool

const nonDecoys, decoys pool = false, true

// canAdd reports whether a hypothesis can take one more mutation from a pool.
func (s *Search) canAdd(set Hypothesis, from pool) bool {
	if from == decoys {
		return s.Reach == WithDecoy && !s.HasDecoy(set)
	}
	return len(s.WithoutDecoys(set)) < MaxMistakes
}

// The method further returns the hypotheses that add one mutation from a pool to set.
func (s *Search) further(set Hypothesis, from pool) candidates {
	allowed := s.canAdd(set, from)
	return s.extensions(set, func(entry int) bool {
		return allowed && !s.banned.Has(entry) && pool(s.Entries[entry].Unlisted) == from
	})
}

// extensions returns the hypotheses that add one mutation to set. It tries every variant of every [Entry]
// that is compatible with set and for which the function wanted reports true.
func (t *Track) extensions(set Hypothesis, wanted func(entry int) bool) candidates {
	return func(yield func(Hypothesis) bool) {
		longer := make(Hypothesis, 0, len(set)+1)
		for entry := range t.Entries {
			if !wanted(entry) || !t.Allows(set, entry) {
				continue
			}
			at, _ := slices.BinarySearchFunc(set, Mutation{Entry: entry}, Mutation.compare)
			longer = slices.Insert(append(longer[:0], set...), at, Mutation{Entry: entry})
			for longer[at].Way = range t.Entries[entry].Ways {
				if !yield(longer) {
					return
				}
			}
		}
	}
}

// furtherByTwo is like [Track.extensions], but adds two mutations, neither of which is a decoy.
func (t *Track) furtherByTwo(set Hypothesis, wanted func(*Entry) bool) candidates {
	may := func(entry int) bool {
		return len(set)+2 <= MaxMistakes && !t.Entries[entry].Unlisted && wanted(&t.Entries[entry])
	}
	return func(yield func(Hypothesis) bool) {
		for one := range t.extensions(set, may) {
			first := one.Beyond(set).Entry
			for two := range t.extensions(one, func(entry int) bool { return entry > first && may(entry) }) {
				if !yield(two) {
					return
				}
			}
		}
	}
}

// split returns the hypotheses that replace mutation i with two other mistakes of the same topic.
func (t *Track) split(set Hypothesis, i int) candidates {
	member := &t.Entries[set[i].Entry]
	return t.furtherByTwo(set.Without(i), func(other *Entry) bool { return other != member && other.Topic == member.Topic })
}

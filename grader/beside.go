package grader

import (
	"slices"

	"isrgrade/grader/diagnosis"
)

// Sets that explain everything together with one rule that nobody is known to write are not
// certain, since there are more such rules than are known.

// readings names what the sets have in common or, where they are two ways to read the
// program, with as many mistakes each, the first with the second as what prints the same.
func (q *inquiry) readings(sets []diagnosis.Set) findings {
	var listed []diagnosis.Set
	for _, set := range sets {
		if one := q.nameable(set); !slices.ContainsFunc(listed, one.SameEntries) {
			listed = append(listed, one)
		}
	}
	if len(listed) == 2 && len(listed[0]) == len(listed[1]) {
		return findings{named: q.spelledAs(sets[0], listed[0]), same: listed[1:]}
	}
	return findings{named: q.spelledAs(sets[0], q.common(sets))}
}

// nameable gives the members of which a student could be told.
func (q *inquiry) nameable(set diagnosis.Set) diagnosis.Set {
	return q.search.Faults(q.search.Listed(set))
}

// spelledAs gives some mistakes of a set with its spellings, which mean nothing without any.
func (q *inquiry) spelledAs(set, mistakes diagnosis.Set) diagnosis.Set {
	if len(mistakes) == 0 {
		return nil
	}
	return without(set, without(q.search.Faults(set), mistakes))
}

// common gives the mistakes that are in all of the sets.
func (q *inquiry) common(sets []diagnosis.Set) diagnosis.Set {
	return slices.DeleteFunc(q.nameable(sets[0]), func(made diagnosis.Made) bool {
		return slices.ContainsFunc(sets, func(set diagnosis.Set) bool { return !set.Has(made.Entry) })
	})
}

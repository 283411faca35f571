package diagnosis

import "slices"

// Verdict is the result of a diagnosis.
type Verdict struct {
	// Named holds the program's mistakes. It also holds any equivalent rewrites, which are correct ways to
	// write a rule that change the output only in combination with those mistakes.
	Named Hypothesis
	// Certain reports that Named reproduces the program's output in every run.
	Certain bool
	// Same lists other hypotheses (sets of changes to the correct rules) that no experiment could distinguish
	// from Named.
	Same []Hypothesis
	// Likeness is the best hypothesis found. It is set only if that hypothesis does not reproduce every
	// run.
	Likeness Hypothesis
}

// withOtherNames returns the hypotheses in sets[1:] that contain no decoy (an unnamed wrong rule) and whose
// mistakes differ from those of sets[0]. If several hypotheses have the same mistakes, it returns only the
// first of them.
func (t *Track) withOtherNames(sets []Hypothesis) []Hypothesis {
	var others []Hypothesis
	for _, set := range sets[1:] {
		known := func(other Hypothesis) bool { return t.Faults(other).SameEntries(t.Faults(set)) }
		if !known(sets[0]) && !t.HasDecoy(set) && !slices.ContainsFunc(others, known) {
			others = append(others, set)
		}
	}
	return others
}

// besideDecoy returns the verdict for hypotheses that reproduce every run, but only with the help of a decoy
// (an unnamed wrong rule). The verdict is never certain, because the program's real fault may be a wrong rule
// that no decoy models. Normally the verdict names only the mistakes that all the hypotheses share. There is
// one exception: if the hypotheses offer just two sets of mistakes, of equal size, the student can easily
// check both. The verdict then names the first set and lists the second in [Verdict.Same].
func (t *Track) besideDecoy(sets []Hypothesis) Verdict {
	var distinct []Hypothesis
	for _, set := range sets {
		if one := t.nameable(set); !slices.ContainsFunc(distinct, one.SameEntries) {
			distinct = append(distinct, one)
		}
	}
	if len(distinct) == 2 && len(distinct[0]) == len(distinct[1]) {
		return Verdict{Named: t.withRewrites(sets[0], distinct[0]), Same: distinct[1:]}
	}
	common := slices.DeleteFunc(t.nameable(sets[0]), func(made Mutation) bool {
		return slices.ContainsFunc(sets, func(set Hypothesis) bool { return !set.Has(made.Entry) })
	})
	return Verdict{Named: t.withRewrites(sets[0], common)}
}

// nameable returns set without its decoys and equivalent rewrites.
func (t *Track) nameable(set Hypothesis) Hypothesis { return t.Faults(t.WithoutDecoys(set)) }

// withRewrites returns the given mistakes, which must be a subset of the hypothesis set, together with the
// equivalent rewrites in that hypothesis. It returns nil if no mistakes are given.
func (t *Track) withRewrites(set, mistakes Hypothesis) Hypothesis {
	if len(mistakes) == 0 {
		return nil
	}
	return set.Except(t.Faults(set).Except(mistakes))
}

// Except returns a copy of s without the mutations that also occur in the given set. Different variants of
// one [Entry] count as the same mutation.
func (s Hypothesis) Except(other Hypothesis) Hypothesis {
	return slices.DeleteFunc(slices.Clone(s), func(m Mutation) bool { return other.Has(m.Entry) })
}

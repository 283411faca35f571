package mistakesearch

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

// withOtherMistakes returns the hypotheses in hypotheses[1:] that contain no decoy and whose mistakes differ from those
// of hypotheses[0]. If several hypotheses have the same mistakes, it returns only the first of them.
func (t *Track) withOtherMistakes(hypotheses []Hypothesis) []Hypothesis {
	var others []Hypothesis
	for _, h := range hypotheses[1:] {
		known := func(other Hypothesis) bool { return t.Faults(other).SameEntries(t.Faults(h)) }
		if !known(hypotheses[0]) && !t.HasDecoy(h) && !slices.ContainsFunc(others, known) {
			others = append(others, h)
		}
	}
	return others
}

// verdictWithDecoy returns the verdict for hypotheses that reproduce every run, but only with the help of a decoy. The
// verdict is never certain, because the program's real fault may be a wrong rule that no decoy models. Normally the
// verdict names only the mistakes that all the hypotheses share. There is one exception: if the hypotheses offer just
// two sets of mistakes, of equal size, the student can easily check both. The verdict then names the first set and
// lists the second in [Verdict.Same].
func (t *Track) verdictWithDecoy(hypotheses []Hypothesis) Verdict {
	var distinct []Hypothesis
	for _, h := range hypotheses {
		if mistakes := t.nameable(h); !slices.ContainsFunc(distinct, mistakes.SameEntries) {
			distinct = append(distinct, mistakes)
		}
	}
	if len(distinct) == 2 && len(distinct[0]) == len(distinct[1]) {
		return Verdict{Named: t.withRewrites(hypotheses[0], distinct[0]), Same: distinct[1:]}
	}
	common := slices.DeleteFunc(t.nameable(hypotheses[0]), func(mutation Mutation) bool {
		return slices.ContainsFunc(hypotheses, func(h Hypothesis) bool { return !h.Has(mutation.Entry) })
	})
	return Verdict{Named: t.withRewrites(hypotheses[0], common)}
}

// nameable returns h without its decoys and equivalent rewrites.
func (t *Track) nameable(h Hypothesis) Hypothesis { return t.Faults(t.WithoutDecoys(h)) }

// withRewrites returns the given mistakes, which must be a subset of h, together with the
// equivalent rewrites in h. It returns nil if no mistakes are given.
func (t *Track) withRewrites(h, mistakes Hypothesis) Hypothesis {
	if len(mistakes) == 0 {
		return nil
	}
	return h.Except(t.Faults(h).Except(mistakes))
}

// Except returns a copy of h without the mutations that also occur in other. Different variants of
// one [Entry] count as the same mutation.
func (h Hypothesis) Except(other Hypothesis) Hypothesis {
	return slices.DeleteFunc(slices.Clone(h), func(m Mutation) bool { return other.Has(m.Entry) })
}

package mistakesearch

// Similar hypotheses have the same output in most runs, and one more mutation usually affects them in the
// same way. When the search ranks the mutations that it could add, it therefore reuses a mutation's effect on
// one hypothesis as an estimate for similar hypotheses. Only the best-ranked mutations are then scored
// exactly.

// An effectsKey is the key under which effects are cached. It consists of a run and the output of a
// hypothesis on that run's trace, so hypotheses with the same output share their estimates. A thorough search
// looks for mistakes that mask each other, which shared estimates would hide, so its key is the hypothesis
// itself instead of the output.
type effectsKey struct {
	run        int
	output     outputHash // a hash of the hypothesis's output; 0 if it matches the program's
	hypothesis *fitCache  // the hypothesis; set only in a thorough search
}

// effects caches, for one run and one hypothesis, how well the run would be reproduced if a mutation were added to the
// hypothesis. It has an element for each possible mutation.
type effects struct {
	run  int
	fits []fit // one for each mutation, indexed by mutationIndex
}

// effectsOn returns the cached effects of mutations on base in each of the given runs, creating empty ones
// as needed.
func (s *Search) effectsOn(base *ScoredHypothesis, runs []int) []*effects {
	all := make([]*effects, len(runs))
	for k, run := range runs {
		key := effectsKey{run: run}
		if s.Reach == Thorough { // Reach is the effort of the search
			key.hypothesis = s.fitCacheOf(base.Hypothesis)
		} else if !base.Explains(run) {
			key.output = hashOutput(s.sharedProgram(base.Hypothesis), s.Runs[run].Trace)
		}
		if s.effects[key] == nil {
			s.effects[key] = &effects{run: run}
		}
		all[k] = s.effects[key]
	}
	return all
}

// estimate returns the estimated loss of h, which adds mutations to base. The loss is summed over the runs
// whose cached effects are given. It also reports whether h fits any of those runs better than base does.
func (s *Search) estimate(base *ScoredHypothesis, h Hypothesis, cached []*effects) (loss int32, helps bool) {
	added := s.mutationIndex(h.FirstNotIn(base.Hypothesis))
	addsOneMutation := len(h) == len(base.Hypothesis)+1 && base.isSubsetOf(h)
	for _, onRun := range cached {
		result := &fit{divergence: notScored}
		if addsOneMutation {
			result = onRun.fitWith(added)
		}
		if result.divergence == notScored {
			*result = computeFit(s.sharedProgram(h), &s.Runs[onRun.run])
		}
		loss += result.loss
		helps = helps || result.improvesOn(base.fits[onRun.run])
	}
	return loss, helps
}

// fitWith returns the cached fit for the mutation with the given index. The caller fills it in if it is
// not scored yet.
func (e *effects) fitWith(mutation int) *fit {
	if mutation >= len(e.fits) {
		const ahead = 128 // grow by more than needed, since mutations are requested in ascending order
		e.fits = padNotScored(e.fits, mutation+ahead)
	}
	return &e.fits[mutation]
}

// mutationIndex returns the index of a mutation in a list that holds every variant of every [Entry], in order.
func (s *Search) mutationIndex(mutation Mutation) int {
	for variants := 0; len(s.firstIndex) < len(s.Entries); variants += s.Entries[len(s.firstIndex)-1].Variants {
		s.firstIndex = append(s.firstIndex, variants)
	}
	return s.firstIndex[mutation.Entry] + mutation.Variant
}

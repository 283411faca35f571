package diagnosis

// Similar hypotheses have the same output in most runs, and one more mutation usually affects them in the
// same way. When the search ranks the mutations that it could add, it therefore reuses a mutation's effect on
// one hypothesis as an estimate for similar hypotheses. Only the best-ranked mutations are then scored
// exactly.

// A symptom is the key under which effects are cached. It consists of a run and the output of a hypothesis on
// that run's trace, so hypotheses with the same output share their estimates. A thorough search looks for
// mistakes that mask each other, which shared estimates would hide, so its key is the hypothesis itself
// instead of the output.
type symptom struct {
	run     int
	printed answer    // a hash of the hypothesis's output; 0 if it matches the program's
	of      *followed // the hypothesis; set only in a thorough search
}

// effects records how well one run is reproduced after each possible mutation is added to a hypothesis.
type effects struct {
	run  int
	fits []fit // one for each mutation, indexed by placeOf
}

// effectsOn returns the cached effects for hypothesis e on each of the given runs, creating empty ones as
// needed.
func (s *Search) effectsOn(e *ScoredHypothesis, runs []int) []*effects {
	all := make([]*effects, len(runs))
	for k, run := range runs {
		key := symptom{run: run}
		if s.Reach == Thorough {
			key.of = s.followed(e.Set)
		} else if !e.Explains(run) {
			key.printed = answerOf(s.borrow(e.Set), s.Runs[run].Trace)
		}
		if s.effects[key] == nil {
			s.effects[key] = &effects{run: run}
		}
		all[k] = s.effects[key]
	}
	return all
}

// estimate returns the estimated loss of the hypothesis set, which adds mutations to e. The loss is summed
// over the runs whose cached effects are given. It also reports whether set fits any of those runs better
// than e does.
func (s *Search) estimate(e *ScoredHypothesis, set Hypothesis, in []*effects) (loss int32, helps bool) {
	rule, oneMore := s.placeOf(set.Beyond(e.Set)), len(set) == len(e.Set)+1 && e.within(set)
	for _, one := range in {
		known := &fit{divergence: unknown}
		if oneMore {
			known = one.of(rule)
		}
		if known.divergence == unknown {
			*known = follow(s.borrow(set), &s.Runs[one.run])
		}
		loss += known.loss
		helps = helps || known.nearer(e.fits[one.run])
	}
	return loss, helps
}

func (e *effects) of(rule int) *fit {
	if rule >= len(e.fits) {
		const ahead = 128 // rules are requested in ascending order
		e.fits = padUnknown(e.fits, rule+ahead)
	}
	return &e.fits[rule]
}

// placeOf returns the index of a mutation in a list that holds every variant of every [Entry], in order.
func (s *Search) placeOf(rule Mutation) int {
	for ways := 0; len(s.places) < len(s.Entries); ways += s.Entries[len(s.places)-1].Ways {
		s.places = append(s.places, ways)
	}
	return s.places[rule.Entry] + rule.Way
}

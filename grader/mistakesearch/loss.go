package mistakesearch

import (
	"cmp"
	"slices"
)

// A fit measures how well a hypothesis predicts the program's output in one run. Its loss is a penalty based
// on the first line that is predicted wrongly. The loss is higher if that line comes earlier in the output,
// and if more of its words are wrong.
type fit struct {
	// divergence is the index of the first line that is predicted wrongly.
	divergence int32
	loss       int32 // 0 if the hypothesis reproduces the whole run
}

// Special values of fit.divergence: the run is fully reproduced, or has not been scored yet.
const noDivergence, notScored = -1, -2

// computeFit simulates a hypothesis on the run's trace until its output first differs from the run's output,
// and returns the resulting fit.
func computeFit(program Program, run *Observation) fit {
	program.Begin(run.Trace)
	for at := 0; ; at++ {
		line, ended := program.Next(), at == len(run.Printed)
		if ended && (line == nil || run.Cut) { // a run that was cut short may lack lines
			return fit{divergence: noDivergence}
		}
		wrong := tuning.maxWrongWords
		if line != nil && !ended {
			wrong = run.wrongWords(at, line)
		}
		if wrong > 0 {
			// The penalty rest grows with the share of the output that remains from the wrong line on.
			rest := tuning.restLoss * (len(run.Printed) + 1 - at) / (len(run.Printed) + 1)
			return fit{int32(at), int32(tuning.runLoss + wrong*tuning.wordLoss + rest)}
		}
	}
}

// improvesOn reports whether f has a lower loss than the given fit, or diverges at a later line.
func (f fit) improvesOn(other fit) bool {
	return f.loss < other.loss || f.divergence > other.divergence
}

// A fitCache holds the fits that [computeFit] has computed for one hypothesis.
type fitCache struct {
	hypothesis Hypothesis
	fits       []fit // indexed like Search.Runs
}

func (s *Search) fitCacheOf(h Hypothesis) *fitCache {
	if s.fitCaches == nil {
		s.fitCaches, s.effects = map[identity]*fitCache{}, map[effectsKey]*effects{}
	}
	key := h.identity()
	cache := s.fitCaches[key]
	if cache == nil {
		cache = &fitCache{hypothesis: slices.Clone(h)}
		s.fitCaches[key] = cache
	}
	cache.fits = padNotScored(cache.fits, len(s.Runs))
	return cache
}

// padNotScored appends fits that are marked as not yet scored until the slice has count elements.
func padNotScored(fits []fit, count int) []fit {
	fits = slices.Grow(fits, count-len(fits))
	for len(fits) < count {
		fits = append(fits, fit{divergence: notScored})
	}
	return fits
}

func (s *Search) fitOf(cache *fitCache, run int) fit {
	if cache.fits[run].divergence == notScored {
		cache.fits[run] = computeFit(s.sharedProgram(cache.hypothesis), &s.Runs[run])
	}
	return cache.fits[run]
}

// sharedProgram returns a simulator for a hypothesis. The simulator is reused, so it is valid only until the
// next call.
func (s *Search) sharedProgram(h Hypothesis) Program {
	switch {
	case s.shared != nil && slices.Equal(h, s.sharedFor):
		return s.shared
	case s.shared != nil && s.Reuse != nil:
		s.Reuse(s.shared, h)
	default:
		s.shared = s.Program(h)
	}
	s.sharedFor = append(s.sharedFor[:0], h...)
	return s.shared
}

// runsByLength returns the indices of the short runs and those of the long runs. A run is long if its trace has
// at least tuning.longRun commands.
func (s *Search) runsByLength() (short, long []int) {
	for i := range s.Runs {
		if len(s.Runs[i].Trace.Steps) < tuning.longRun {
			short = append(short, i)
		} else {
			long = append(long, i)
		}
	}
	return short, long
}

// A sieve quickly finds, among many hypotheses, the few that reproduce every run. It does so by first
// trying the runs that are most likely to refute a hypothesis.
type sieve struct {
	*Search
	short, long []int // run indices, in the order in which they are tried
}

// newSieve returns a sieve that first tries the runs that differ most from a correct program's.
func (s *Search) newSieve() sieve {
	correct := s.Score(nil)
	return s.sieveAround(&correct)
}

// sieveAround returns a sieve for hypotheses that are similar to base. The sieve tries first the runs that
// base fits worst.
func (s *Search) sieveAround(base *ScoredHypothesis) sieve {
	short, long := s.runsByLength()
	for _, order := range [][]int{short, long} {
		slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(base.fits[b].loss, base.fits[a].loss) })
	}
	return sieve{s, short, long}
}

// runsBeforeCaching is the number of runs that a hypothesis must reproduce before a sieve starts to cache
// the hypothesis's fits. Most hypotheses are refuted sooner and are not worth caching.
const runsBeforeCaching = 4

// isExact reports whether the hypothesis reproduces every run.
func (s sieve) isExact(h Hypothesis) bool {
	var cache *fitCache
	tried := 0
	fitOf := func(run int) fit {
		if tried++; tried <= runsBeforeCaching {
			return computeFit(s.sharedProgram(h), &s.Runs[run])
		}
		if cache == nil {
			cache = s.fitCacheOf(h)
		}
		return s.fitOf(cache, run)
	}
	return allReproduced(s.short, fitOf) && allReproduced(s.long, fitOf)
}

// allReproduced reports whether a hypothesis, whose fits are given by fitOf, reproduces all the runs whose
// indices are in the slice order. If a run refutes the hypothesis, allReproduced moves that run to the front
// of the slice, since a run that refutes one hypothesis often refutes the next.
func allReproduced(order []int, fitOf func(run int) fit) bool {
	refuted := slices.IndexFunc(order, func(i int) bool { return fitOf(i).divergence != noDivergence })
	if refuted > 0 {
		first := order[refuted]
		copy(order[1:], order[:refuted])
		order[0] = first
	}
	return refuted < 0
}

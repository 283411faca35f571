package mistakesearch

import (
	"cmp"
	"math/bits"
	"slices"

	"isrgrade/cases"
)

// An Observation is what a program printed for a trace.
type Observation struct {
	Trace   *cases.Trace
	Printed []string
	// Cut reports that the program ended abnormally, so its output may be incomplete.
	Cut bool
	// Noisy reports that the run has a problem other than a wrong rule, such as a crash or debug output. No
	// verdict is certain if any run is noisy.
	Noisy bool

	compared [][]comparedLine // caches the results of wrongWords for each printed line
	text     []byte           // buffer for one line
}

// ScoredHypothesis is a hypothesis together with its loss, which measures how far the output that it predicts
// is from the program's output in the runs.
type ScoredHypothesis struct {
	Hypothesis
	// Explained counts the runs that the hypothesis reproduces completely.
	Explained int
	loss      int   // summed over all runs
	hasDecoy  bool  // the hypothesis includes a decoy
	rewrites  int   // number of equivalent rewrites
	fits      []fit // how well each run is reproduced
}

// Explains reports whether the hypothesis reproduces run i completely.
func (h *ScoredHypothesis) Explains(i int) bool { return h.fits[i].divergence == noDivergence }

// Exact reports whether the hypothesis reproduces every run.
func (h *ScoredHypothesis) Exact() bool { return h.Explained == len(h.fits) }

// penalty returns the loss that is added for each unit of a hypothesis's complexity, so that simpler hypotheses are preferred.
func penalty() int { return tuning.wordLoss / 2 }

// compareLoss compares two hypotheses and returns a negative number if a is preferred. An exact
// hypothesis is preferred to an inexact one. Otherwise the lower sum of loss and complexity penalty wins.
func compareLoss(a, b *ScoredHypothesis) int {
	exactFirst := min(a.loss, 1) - min(b.loss, 1) // only an exact hypothesis has a loss of 0
	return cmp.Or(exactFirst, a.loss-b.loss+penalty()*(a.complexity()-b.complexity()))
}

// compareLikelihood compares two hypotheses as [compareLoss] does, and breaks ties in favor of the more
// plausible one.
func (t *Track) compareLikelihood(a, b ScoredHypothesis) int {
	return cmp.Or(
		compareLoss(&a, &b),
		t.CountWrittenFaults(a.Hypothesis)-t.CountWrittenFaults(b.Hypothesis),
		t.unwrittenStageRank(a.Hypothesis)-t.unwrittenStageRank(b.Hypothesis),
		t.Prior(b.Hypothesis)-t.Prior(a.Hypothesis),
		t.countLaterVariants(a.Hypothesis)-t.countLaterVariants(b.Hypothesis),
		slices.CompareFunc(a.Hypothesis, b.Hypothesis, compareMutations),
	)
}

// complexity counts two units for a mistake, one for an equivalent rewrite and five for a decoy. A decoy
// often produces the same output as a combination of mistakes. With these weights, two mistakes are
// preferred to such a decoy, but the decoy is preferred to three mistakes.
func (h *ScoredHypothesis) complexity() int {
	if h.hasDecoy {
		return 2*(len(h.Hypothesis)-1) - h.rewrites + decoyComplexity
	}
	return 2*len(h.Hypothesis) - h.rewrites
}

// MaxMistakes is the maximum number of mistakes in a hypothesis.
const MaxMistakes = 8

// Effort selects how extensive a search is.
type Effort int

const (
	// Thorough tries even the expensive ways to escape from a local minimum, but no decoys.
	Thorough Effort = iota
	// Quick omits the expensive ways to escape from a local minimum, which few programs need.
	Quick
	// WithDecoy lets a hypothesis have one decoy.
	WithDecoy
)

// Search looks for the hypotheses that reproduce the runs best. Between two calls of Best, Reach may
// change and Runs may grow.
type Search struct {
	*Track
	Runs  []Observation
	Reach Effort // how extensive the search is

	lastWithoutDecoy, lastWithDecoy Hypothesis // the latest results without a decoy, and with one
	banned                          Hypothesis // mutations that may not be added; see tabuMove

	fitCaches          map[identity]*fitCache
	effects            map[effectsKey]*effects
	successorCache     map[successorKey][]Hypothesis // caches the results of successors
	successorCacheRuns int                           // len(Runs) when successorCache was computed
	scattered          []int                         // caches the result of scatteredRuns
	firstIndex         []int                         // for each entry, the mutationIndex of its first variant

	shared    Program    // the simulator that sharedProgram reuses
	sharedFor Hypothesis // the hypothesis that shared simulates
}

// Score scores a hypothesis on all runs.
func (s *Search) Score(h Hypothesis) ScoredHypothesis {
	cache := s.fitCacheOf(h)
	scored := ScoredHypothesis{
		Hypothesis: cache.hypothesis, hasDecoy: s.HasDecoy(h), rewrites: len(h) - len(s.Faults(h)), fits: cache.fits,
	}
	for i := range s.Runs {
		scored.loss += int(s.fitOf(cache, i).loss)
		if scored.Explains(i) {
			scored.Explained++
		}
	}
	return scored
}

// ExplainsAll reports whether the hypothesis reproduces every run.
func (s *Search) ExplainsAll(h Hypothesis) bool {
	short, long := s.runsByLength()
	cache := s.fitCacheOf(h)
	return allReproduced(append(short, long...), func(run int) fit { return s.fitOf(cache, run) })
}

// isWorseBy reports whether the loss of h exceeds that of base by more than the allowance. To save time,
// it first scores the runs that base does not reproduce, where h could do better, and stops as soon as h
// is too far behind.
func (s *Search) isWorseBy(h Hypothesis, base *ScoredHypothesis, allowance int) bool {
	cache := s.fitCacheOf(h)
	// deficit is how far h is behind so far, and maxGain how much it could still make up in the other runs.
	deficit, maxGain := -allowance-decoyComplexity*penalty(), base.loss
	for _, explained := range []bool{false, true} {
		for _, i := range s.scatteredRuns() {
			if base.Explains(i) != explained {
				continue
			}
			baseLoss := int(base.fits[i].loss)
			deficit += int(s.fitOf(cache, i).loss) - baseLoss
			if maxGain -= baseLoss; deficit > min(maxGain, tuning.margin) {
				return true
			}
		}
	}
	return false
}

// decoyComplexity is the complexity of a decoy, the most complex mutation.
const decoyComplexity = 5

// scatteredRuns returns the indices of the runs, shuffled so that the first few are spread evenly over all the
// short runs. The long runs come last.
func (s *Search) scatteredRuns() []int {
	if len(s.scattered) != len(s.Runs) {
		short, long := s.runsByLength()
		// This is the bit-reversal permutation, which orders 0 to 7 as 0, 4, 2, 6, 1, 5, 3, 7.
		slices.SortFunc(short, func(a, b int) int { return cmp.Compare(bits.Reverse(uint(a)), bits.Reverse(uint(b))) })
		s.scattered = append(short, long...)
	}
	return s.scattered
}

// Smallest drops mutations from a hypothesis, one at a time, for as long as that gives a better hypothesis.
func (s *Search) Smallest(scored ScoredHypothesis) ScoredHypothesis {
	for _, rest := range scored.subsetsWithout(1) {
		if s.isWorseBy(rest, &scored, 0 /* allowance */) {
			continue
		}
		if without := s.Score(rest); compareLoss(&without, &scored) < 0 {
			return s.Smallest(without)
		}
	}
	return scored
}

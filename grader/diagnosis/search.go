package diagnosis

import (
	"cmp"
	"math/bits"
	"slices"

	"isrgrade/cases"
)

// Run is what a program printed for a trace.
type Run struct {
	Trace   *cases.Trace
	Printed []string
	// Cut reports that the program ended abnormally, so its output may be incomplete.
	Cut bool
	// Noisy reports that the run has a problem other than a wrong rule, such as a crash or debug output. No
	// verdict is certain if any run is noisy.
	Noisy bool

	compared [][]comparedLine // caches the results of Run.wrongWords for each printed line
	text     []byte           // buffer for one line
}

// ScoredHypothesis is a hypothesis together with its loss, which measures how far the output that it predicts is
// from the program's output in the runs.
type ScoredHypothesis struct {
	Set
	// Explained counts the runs that the hypothesis reproduces completely.
	Explained int
	loss      int   // summed over all runs
	hasDecoy  bool  // the hypothesis includes a decoy (an unnamed wrong rule)
	rewrites  int   // number of equivalent rewrites
	fits      []fit // the fit of each run
}

// Explains reports whether the hypothesis reproduces run i completely.
func (e *ScoredHypothesis) Explains(i int) bool { return e.fits[i].divergence == noDivergence }

// Exact reports whether the hypothesis reproduces every run.
func (e *ScoredHypothesis) Exact() bool { return e.Explained == len(e.fits) }

// penalty is the loss that one unit of complexity costs.
func penalty() int { return tuning.wordLoss / 2 }

// The function better compares two hypotheses and returns a negative number if a is preferred. An exact
// hypothesis is preferred to an inexact one. Otherwise the lower sum of loss and complexity penalty wins.
func better(a, b *ScoredHypothesis) int {
	return cmp.Or(min(a.loss, 1)-min(b.loss, 1), a.loss-b.loss+penalty()*(a.complexity()-b.complexity()))
}

// likelier compares two hypotheses as [better] does, and breaks ties in favor of the more plausible one.
func (t *Track) likelier(a, b ScoredHypothesis) int {
	return cmp.Or(better(&a, &b), t.Written(a.Set)-t.Written(b.Set), t.unbegun(a.Set)-t.unbegun(b.Set),
		t.Prior(b.Set)-t.Prior(a.Set), t.otherVariants(a.Set)-t.otherVariants(b.Set), slices.CompareFunc(a.Set, b.Set, Mutation.compare))
}

// complexity counts two units for a mistake, one for an equivalent rewrite and five for a decoy. A decoy
// often produces the same output as a combination of mistakes. With these weights, two mistakes are
// preferred to such a decoy, but the decoy is preferred to three mistakes.
func (e *ScoredHypothesis) complexity() int {
	if e.hasDecoy {
		return 2*len(e.Set) - e.rewrites + 3
	}
	return 2*len(e.Set) - e.rewrites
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
	Runs  []Run
	Reach Effort

	lastWithoutDecoy, lastWithDecoy Hypothesis // the latest results without a decoy, and with one
	banned                          Hypothesis // see doingWithout

	memory  map[identity]*followed
	effects map[symptom]*effects
	steps   map[step][]Hypothesis // see successors
	stepsAt int                   // len(Runs) when steps was computed
	order   []int                 // see scattered
	places  []int                 // see placeOf

	lent    Program    // see borrow
	lentFor Hypothesis // the hypothesis that the borrowed simulator simulates
}

// Score scores a hypothesis on all runs.
func (s *Search) Score(set Hypothesis) ScoredHypothesis {
	followed := s.followed(set)
	e := ScoredHypothesis{Set: followed.set, hasDecoy: s.HasDecoy(set), rewrites: len(set) - len(s.Faults(set)), fits: followed.known}
	for i := range s.Runs {
		e.loss += int(s.fit(followed, i).loss)
		if e.Explains(i) {
			e.Explained++
		}
	}
	return e
}

// ExplainsAll reports whether the hypothesis reproduces every run.
func (s *Search) ExplainsAll(set Hypothesis) bool {
	short, long := s.byLength()
	followed := s.followed(set)
	return allReproduced(append(short, long...), func(run int) fit { return s.fit(followed, run) })
}

// trails reports whether the hypothesis set is clearly worse than e, that is, whether its loss is higher by
// more than the allowance given in the last argument. To save time, it first scores the runs that e does
// not reproduce, where set could do better, and stops as soon as set is too far behind.
func (s *Search) trails(set Hypothesis, e *ScoredHypothesis, by int) bool {
	followed := s.followed(set)
	lag, toGain := -by-maxComplexity*penalty(), e.loss
	for _, explained := range []bool{false, true} {
		for _, i := range s.scattered() {
			if e.Explains(i) != explained {
				continue
			}
			own := int(e.fits[i].loss)
			lag += int(s.fit(followed, i).loss) - own
			if toGain -= own; lag > min(toGain, tuning.margin) {
				return true
			}
		}
	}
	return false
}

// maxComplexity is the complexity of a decoy, the most complex mutation.
const maxComplexity = 5

// scattered returns the indices of the runs, shuffled so that the first few are spread evenly over all the
// short runs. The long runs come last.
func (s *Search) scattered() []int {
	if len(s.order) != len(s.Runs) {
		short, long := s.byLength()
		slices.SortFunc(short, func(a, b int) int { return cmp.Compare(bits.Reverse(uint(a)), bits.Reverse(uint(b))) })
		s.order = append(short, long...)
	}
	return s.order
}

// Smallest drops mutations from e, one at a time, for as long as that gives a better hypothesis.
func (s *Search) Smallest(e ScoredHypothesis) ScoredHypothesis {
	for _, rest := range e.thinned(1) {
		if s.trails(rest, &e, 0) {
			continue
		}
		if without := s.Score(rest); better(&without, &e) < 0 {
			return s.Smallest(without)
		}
	}
	return e
}

package mistakesearch

import (
	"slices"

	"isrgrade/cases"
)

// An experiment tests one mutation of a hypothesis, called the candidate. A mutation "shows" on a trace if
// it changes the output there. These constants determine the score by which traces are chosen as
// experiments.
const (
	// Once maxSeparations chosen traces distinguish an alternative hypothesis, further traces earn no points for
	// distinguishing it.
	maxSeparations = 2
	// A trace loses interferenceCost points for each other mutation of the hypothesis that changes the output at or before
	// the line that tests the candidate.
	interferenceCost = 3
	// One point is deducted for every commandsPerPoint commands in a trace.
	commandsPerPoint = 6
	// After the first fullyScored traces, a trace is considered only if the candidate changes the output on it. That saves
	// simulating the alternatives on the other traces.
	fullyScored = 100
	// A trace earns points for each alternative that it distinguishes from the hypothesis: firstSeparationPoints if no
	// chosen trace does so yet, and furtherSeparationPoints otherwise.
	firstSeparationPoints, furtherSeparationPoints = 4, 2
	// The chosen traces should alternate between those on which the candidate changes the output and those on which it does
	// not. A trace of the kind that is due next earns turnPoints, which outweighs all other points.
	turnPoints = 1000
)

// Experiments chooses up to count of the traces to test mutation i of a hypothesis. It alternates between
// traces that expose the mutation and traces that only distinguish it from alternative mistakes. It prefers
// traces that the hypothesis's other mutations hardly affect.
func (t *Track) Experiments(h Hypothesis, i int, traces []*cases.Trace, count int) []*cases.Trace {
	alternatives := t.alternativesTo(h, i)
	simulators := t.simulatorsFor(h, i, alternatives)
	var possible []experiment
	exposing := 0
	for k, trace := range traces {
		if x := simulators.experiment(trace, k < fullyScored); x.shows || len(x.separates) > 0 {
			possible = append(possible, x)
			if x.shows {
				exposing++
			}
		}
		if k >= fullyScored && exposing >= count {
			break
		}
	}
	return chooseExperiments(possible, len(alternatives), count)
}

// alternativesTo returns the alternative hypotheses in which mutation i is replaced with another mistake of
// the same topic, or with a variant that has other constants.
func (t *Track) alternativesTo(h Hypothesis, i int) []Hypothesis {
	tested, rest := h[i], h.Without(i)
	var alternatives []Hypothesis
	for entry := range t.Entries {
		other := &t.Entries[entry]
		if other.Topic != t.Entries[tested.Entry].Topic || other.IsDecoy || !t.Allows(rest, entry) {
			continue
		}
		variants, withOtherConstants := other.Variants, other.Altered
		if entry == tested.Entry {
			variants += withOtherConstants
		}
		for variant := range variants {
			if mutation := (Mutation{Entry: entry, Variant: variant}); mutation != tested {
				alternatives = append(alternatives, rest.With(mutation))
			}
		}
	}
	return alternatives
}

// simulators holds the simulated programs that are needed to score an experiment.
type simulators struct {
	full             Program   // the hypothesis
	withoutCandidate Program   // the hypothesis without the candidate
	alternatives     []Program // the hypothesis with another mistake in the candidate's place
	withoutOther     []Program // the hypothesis without each of its other mutations
}

func (t *Track) simulatorsFor(h Hypothesis, i int, alternatives []Hypothesis) *simulators {
	p := &simulators{full: t.Program(h), withoutCandidate: t.Program(h.Without(i))}
	for _, alternative := range alternatives {
		p.alternatives = append(p.alternatives, t.Program(alternative))
	}
	for k := range h {
		if k != i {
			p.withoutOther = append(p.withoutOther, t.Program(h.Without(k)))
		}
	}
	return p
}

// An experiment is a trace and what running it could reveal.
type experiment struct {
	trace     *cases.Trace
	shows     bool  // the candidate changes the output on the trace
	separates []int // indices of the alternatives that the trace distinguishes from the hypothesis
	// interfering counts the hypothesis's other mutations that show at or before the last output line
	// that the experiment depends on.
	interfering int
}

// experiment simulates the hypotheses on a trace, and returns what running the program on it could reveal. If the candidate
// (the mutation under test) does not change the output there, it skips the other simulations unless scoreFully is set.
func (p *simulators) experiment(trace *cases.Trace, scoreFully bool) experiment {
	x := experiment{trace: trace}
	lines := linesOf(p.full, trace)
	last := 0
	at, _ := divergence(p.withoutCandidate, trace, lines)
	if x.shows = at != noDivergence; x.shows {
		last = at
	} else if !scoreFully {
		return x
	}
	for k, alternative := range p.alternatives {
		if at, _ := divergence(alternative, trace, lines); at != noDivergence {
			x.separates = append(x.separates, k)
			last = max(last, at)
		}
	}
	for _, other := range p.withoutOther {
		if at, _ := divergence(other, trace, lines); at != noDivergence && at <= last {
			x.interfering++
		}
	}
	return x
}

// chooseExperiments greedily picks the experiments with the highest score.
func chooseExperiments(possible []experiment, alternatives, count int) []*cases.Trace {
	separated := make([]int, alternatives)
	var chosen []*cases.Trace
	for len(chosen) < count && len(possible) > 0 {
		best, maxScore := -1, 0
		for k := range possible {
			if score := possible[k].score(separated, len(chosen)%2 == 0); best < 0 || score > maxScore {
				best, maxScore = k, score
			}
		}
		for _, alternative := range possible[best].separates {
			separated[alternative]++
		}
		chosen = append(chosen, possible[best].trace)
		possible = slices.Delete(possible, best, best+1)
	}
	return chosen
}

// score rates how useful the experiment would be; higher is better. The slice separated counts, for each alternative
// hypothesis, the traces already chosen that distinguish it. The argument mustShow reports whether it is the turn of a trace on
// which the mutation under test changes the output, or of one on which it does not.
func (x *experiment) score(separated []int, mustShow bool) int {
	score := -interferenceCost*x.interfering - len(x.trace.Steps)/commandsPerPoint
	if x.shows == mustShow {
		score += turnPoints
	}
	for _, alternative := range x.separates {
		switch {
		case separated[alternative] == 0:
			score += firstSeparationPoints
		case separated[alternative] < maxSeparations:
			score += furtherSeparationPoints
		}
	}
	return score
}

package diagnosis

import (
	"slices"

	"isrgrade/cases"
)

// An experiment tests one mutation of a hypothesis, called the candidate. A mutation "shows" on a trace if
// it changes the output there. These constants determine the score by which traces are chosen as
// experiments.
const (
	// Once splitsEach chosen traces distinguish an alternative hypothesis, further traces earn no points for
	// distinguishing it.
	splitsEach = 2
	// costOfOther points are deducted for each other mutation that shows on a trace no later than the line
	// that tests the candidate.
	costOfOther = 3
	// One point is deducted for every commandsPerPoint commands in a trace.
	commandsPerPoint = 6
	// After the first fullyScored traces, a trace is considered only if the candidate shows on it.
	fullyScored = 100
)

// Experiments chooses up to count of the traces to test mutation i of a hypothesis. It alternates between
// traces that expose the mutation and traces that only distinguish it from alternative mistakes. It prefers
// traces that the hypothesis's other mutations hardly affect.
func (t *Track) Experiments(set Hypothesis, i int, traces []*cases.Trace, count int) []*cases.Trace {
	rivals := t.rivals(set, i)
	programs := t.programs(set, i, rivals)
	var possible []experiment
	showing := 0
	for k, trace := range traces {
		if x := programs.experiment(trace, k < fullyScored); x.shows || len(x.rivals) > 0 {
			possible = append(possible, x)
			if x.shows {
				showing++
			}
		}
		if k >= fullyScored && showing >= count {
			break
		}
	}
	return choose(possible, len(rivals), count)
}

// rivals returns the alternative hypotheses in which mutation i is replaced with another mistake of
// the same topic, or with a variant that has other constants.
func (t *Track) rivals(set Hypothesis, i int) []Hypothesis {
	tested, rest := set[i], set.Without(i)
	var rivals []Hypothesis
	for entry := range t.Entries {
		one := &t.Entries[entry]
		if one.Topic != t.Entries[tested.Entry].Topic || one.Unlisted || !t.Allows(rest, entry) {
			continue
		}
		ways := one.Ways
		if entry == tested.Entry {
			ways += one.Altered
		}
		for way := range ways {
			if made := (Mutation{entry, way}); made != tested {
				rivals = append(rivals, rest.With(made))
			}
		}
	}
	return rivals
}

// The type programs holds the simulators that are needed to score an experiment.
type programs struct {
	whole, without Program
	rivals, others []Program
}

func (t *Track) programs(set Hypothesis, i int, rivals []Hypothesis) *programs {
	p := &programs{whole: t.Program(set), without: t.Program(set.Without(i))}
	for _, rival := range rivals {
		p.rivals = append(p.rivals, t.Program(rival))
	}
	for k := range set {
		if k != i {
			p.others = append(p.others, t.Program(set.Without(k)))
		}
	}
	return p
}

// An experiment is a trace and what running it could reveal.
type experiment struct {
	trace  *cases.Trace
	shows  bool  // the candidate changes the output on the trace
	rivals []int // indices of the alternatives that the trace distinguishes from the hypothesis
	// The field others counts the hypothesis's other mutations that show at or before the last output line
	// that the experiment depends on.
	others int
}

func (p *programs) experiment(trace *cases.Trace, forRivals bool) experiment {
	x := experiment{trace: trace}
	lines := linesOf(p.whole, trace)
	last := 0
	at, _ := divergence(p.without, trace, lines)
	if x.shows = at != noDivergence; x.shows {
		last = at
	} else if !forRivals {
		return x
	}
	for k, rival := range p.rivals {
		if at, _ := divergence(rival, trace, lines); at != noDivergence {
			x.rivals = append(x.rivals, k)
			last = max(last, at)
		}
	}
	for _, other := range p.others {
		if at, _ := divergence(other, trace, lines); at != noDivergence && at <= last {
			x.others++
		}
	}
	return x
}

// choose greedily picks the experiments with the highest score.
func choose(possible []experiment, rivals, count int) []*cases.Trace {
	asked := make([]int, rivals)
	var chosen []*cases.Trace
	for len(chosen) < count && len(possible) > 0 {
		best, maxWorth := -1, 0
		for k := range possible {
			if worth := possible[k].worth(asked, len(chosen)%2 == 0); best < 0 || worth > maxWorth {
				best, maxWorth = k, worth
			}
		}
		for _, rival := range possible[best].rivals {
			asked[rival]++
		}
		chosen = append(chosen, possible[best].trace)
		possible = slices.Delete(possible, best, best+1)
	}
	return chosen
}

func (x *experiment) worth(asked []int, mustShow bool) int {
	worth := -costOfOther*x.others - len(x.trace.Steps)/commandsPerPoint
	if x.shows == mustShow {
		worth += 1000
	}
	for _, rival := range x.rivals {
		switch {
		case asked[rival] == 0:
			worth += 4
		case asked[rival] < splitsEach:
			worth += 2
		}
	}
	return worth
}

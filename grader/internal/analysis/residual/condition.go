package residual

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
)

// A condition is a property of a trace, such as "a broker id is above 127". This file looks for one
// that a trace must meet for the program to fail on it. Every failing trace rules out the conditions that it
// does not meet. The narrowest of the others is then tested by a controlled experiment: the program must fail
// on several new traces that meet it (the trials), and on none that do not (the controls).

// The limits of the search for a condition.
const (
	// poolSeed and poolSize define the pool of random traces on which a condition is tested. Those that meet the condition
	// serve as trials, and the others as controls.
	poolSeed, poolSize = 46, 800
	// A condition that holds for more than maxPercent of the pool's traces is too general to be useful. One that holds for
	// more than broadPercent is reported only if the program fails at least minBroadFailPercent of the trials.
	maxPercent, broadPercent, minBroadFailPercent = 85, 70, 75
	// The program is run at most maxRuns times, batchSize traces at a time.
	maxRuns, batchSize = 150, 4

	// To confirm a condition, the program is run on minTrials to maxTrials traces that meet it, and must fail at least
	// minFailures.
	minTrials, maxTrials, minFailures = 8, 32, 4
	// The program must also pass at least minControls controls, which are traces that do not meet the condition. There must be
	// so many controls that minExpected of them would fail if they failed as often as the traces that do meet it.
	minControls, minExpected = 24, 6
	// The first controls, at most maxNearby, are made from failing traces by up to maxChanges small changes, after which they
	// no longer meet the condition. Each failing trace yields at most nearbyPerFailure controls.
	maxNearby, nearbyPerFailure, maxChanges = 32, 3, 6
)

// Values for the parameter holds: select the traces that meet a condition, or those that do not.
const meetingIt, notMeetingIt = true, false

// Search finds the narrowest condition that every failing trace meets, and confirms it by experiment.
type Search struct {
	Exercise     *gen.Exercise
	Experimenter trial.Experimenter
	RunsLeft     int // how many runs are left in the budget
	// FailingPrefix returns the shortest prefix of a run's trace that is known to fail, or nil if the run passed.
	FailingPrefix func(*trial.Run) *cases.Trace
	Allowed       func(*cases.Trace) bool // reports whether a trace may be run

	pool       []*cases.Trace
	candidates []*gen.Condition // the conditions that every failing trace so far meets, the narrowest first
	failing    []*cases.Trace   // the short failing traces that do not derive from a hidden case
	failed     map[string]bool  // for each input that the search has run, whether the program failed
}

// Confirmed is a condition with its evidence.
type Confirmed struct {
	*gen.Condition
	Failed, Trials int // the program was run on Trials traces that meet the condition, and failed Failed of them
	Controls       int // the number of traces without the condition that were run; all passed
}

// Find returns a condition that experiments confirm, or nil. The program's earlier runs serve to rule out conditions, but do
// not count as evidence for one.
func (s Search) Find(ctx context.Context, earlier []trial.Run) (*Confirmed, error) {
	s.RunsLeft, s.failed = min(s.RunsLeft, maxRuns), map[string]bool{}
	for i := range s.Exercise.Conditions {
		s.candidates = append(s.candidates, &s.Exercise.Conditions[i])
	}
	anyFailed := false
	for i := range earlier {
		anyFailed = s.record(&earlier[i]) || anyFailed
	}
	if !anyFailed || len(s.candidates) == 0 || s.RunsLeft < minTrials+minControls {
		return nil, nil
	}
	s.pool = gen.PlainTraces(s.Exercise, poolSeed, poolSize)
	s.rank()
	for len(s.candidates) > 0 {
		narrowest := s.candidates[0]
		if found, err := s.confirm(ctx, narrowest); found != nil || err != nil {
			return found, err
		}
		s.candidates = slices.DeleteFunc(s.candidates, func(c *gen.Condition) bool { return c == narrowest })
	}
	return nil, nil
}

// record reports whether a run failed, and if so rules out the conditions that its trace does not meet.
func (s *Search) record(run *trial.Run) bool {
	trace := s.FailingPrefix(run)
	if trace == nil {
		return false
	}
	s.candidates = slices.DeleteFunc(s.candidates, func(c *gen.Condition) bool { return !c.Holds(trace) })
	if !run.Hidden && len(trace.Steps) <= 2*gen.PlainCommands { // at most twice as long as a trace of the pool
		s.failing = append(s.failing, trace)
	}
	return true
}

// rank sorts the candidate conditions by how many traces of the random pool meet them, the narrowest first. It drops a
// condition that nearly all of those traces meet.
func (s *Search) rank() {
	met := map[*gen.Condition]int{}
	for _, c := range s.candidates {
		met[c] = len(filterByCondition(s.pool, c, meetingIt))
	}
	s.candidates = slices.DeleteFunc(s.candidates, func(c *gen.Condition) bool { return 100*met[c] > maxPercent*len(s.pool) })
	slices.SortStableFunc(s.candidates, func(a, b *gen.Condition) int { return met[a] - met[b] })
}

// filterByCondition returns the traces that meet a condition, or those that do not.
func filterByCondition(traces []*cases.Trace, c *gen.Condition, holds bool) []*cases.Trace {
	return slices.DeleteFunc(slices.Clone(traces), func(trace *cases.Trace) bool { return c.Holds(trace) != holds })
}

// confirm returns the evidence for a condition, or nil if it is refuted or the evidence is too weak.
func (s *Search) confirm(ctx context.Context, c *gen.Condition) (*Confirmed, error) {
	meeting := s.poolBySimilarity(c, meetingIt)
	broad := 100*len(meeting) > broadPercent*len(s.pool)
	trials, failed, err := s.try(ctx, c, meeting, func(tried, failed int) bool {
		return tried >= maxTrials || tried >= minTrials && (broad || failed >= minFailures)
	})
	if err != nil || failed < minFailures || broad && 100*failed < minBroadFailPercent*trials {
		return nil, err
	}
	nearby := s.nearbyControls(c)
	nearby = nearby[:min(len(nearby), s.RunsLeft/2)]
	needed := max(minControls, len(nearby)+minExpected*trials/failed)
	controls, _, err := s.try(ctx, c, append(nearby, s.poolBySimilarity(c, notMeetingIt)...), func(tried, _ int) bool { return tried >= needed })
	if err != nil || controls < needed || !slices.Contains(s.candidates, c) {
		return nil, err
	}
	return &Confirmed{Condition: c, Failed: failed, Trials: trials, Controls: controls}, nil
}

// try runs the program on traces until the function enough reports true, a failure rules out the condition c, or the budget
// ends. It returns how many traces were tried and how many of them failed. A trace that the search has already run is counted
// without another run.
func (s *Search) try(ctx context.Context, c *gen.Condition, traces []*cases.Trace, enough func(tried, failed int) bool) (tried, failed int, err error) {
	seen := map[string]bool{}
	for len(traces) > 0 && !enough(tried, failed) && slices.Contains(s.candidates, c) && s.RunsLeft > 0 && !s.Experimenter.Spent() {
		var batch []*cases.Trace
		var inputs []string
		for ; len(traces) > 0 && len(inputs) < min(batchSize, s.RunsLeft); traces = traces[1:] {
			if input := string(traces[0].Input()); !seen[input] && s.Allowed(traces[0]) {
				if _, known := s.failed[input]; !known {
					batch = append(batch, traces[0])
				}
				inputs, seen[input] = append(inputs, input), true
			}
		}
		runs, err := s.Experimenter.Try(ctx, trial.Visible, batch...)
		if err != nil {
			return 0, 0, err
		}
		s.RunsLeft -= len(batch)
		for i := range runs {
			s.failed[string(runs[i].Input)] = s.record(&runs[i])
		}
		for _, input := range inputs {
			if tried++; s.failed[input] {
				failed++
			}
		}
	}
	return tried, failed, nil
}

// poolBySimilarity returns the traces of the pool that meet a condition, or those that do not. Those that
// meet the most candidates come first, because they are the most like the failing traces.
func (s *Search) poolBySimilarity(c *gen.Condition, holds bool) []*cases.Trace {
	traces, met := filterByCondition(s.pool, c, holds), map[*cases.Trace]int{}
	for _, other := range s.candidates {
		for _, trace := range filterByCondition(traces, other, meetingIt) {
			met[trace]++
		}
	}
	slices.SortStableFunc(traces, func(a, b *cases.Trace) int { return met[b] - met[a] })
	return traces
}

// nearbyControls returns traces that differ little from a failing one but do not meet the condition. If the failing traces meet
// the condition only by coincidence, the program is far likelier to fail on such a trace than on a random one, and that failure
// refutes the condition.
func (s *Search) nearbyControls(c *gen.Condition) []*cases.Trace {
	var all []*cases.Trace
	random := gen.NewRand(poolSeed, 0)
	gen.Shuffle(random, s.failing)
	for _, trace := range s.failing[:min(len(s.failing), maxNearby)] {
		var near []*cases.Trace
		for range maxChanges {
			variations := s.variations(trace)
			gen.Shuffle(random, variations)
			if near = filterByCondition(variations, c, notMeetingIt); len(near) > 0 || len(variations) == 0 {
				break
			}
			trace = variations[0]
		}
		all = append(all, near[:min(len(near), nearbyPerFailure)]...)
	}
	return all[:min(len(all), maxNearby)]
}

// variations returns the traces that differ from the given one in one small change: another number, one
// command or broker fewer, or other broker ids.
func (s *Search) variations(trace *cases.Trace) []*cases.Trace {
	all := reduce.Variations(trace)
	for i := range len(trace.Steps) - 1 {
		all = append(all, reduce.WithoutCommands(trace, i, i+1))
	}
	for i := 1; i < len(trace.Config.Brokers); i++ {
		all = append(all, reduce.WithoutBroker(trace, i))
	}
	for _, other := range s.pool[:poolSize/10] { // borrow the broker ids of some other traces
		if config := trace.Config; len(other.Config.Brokers) == len(config.Brokers) {
			config.Brokers = other.Config.Brokers
			all = append(all, cases.NewTrace(trace.Model, config, trace.Commands()))
		}
	}
	return slices.DeleteFunc(all, func(variation *cases.Trace) bool { return variation == nil })
}

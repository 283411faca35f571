package grader

import (
	"context"
	"iter"
	"maps"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
)

// maxCandidates limits the traces on which the program is run to show one fault.
const maxCandidates = 3

// A traceFinder looks for traces that show the diagnosed faults of one program one at a time. It chooses
// them by simulation and confirms them by running the program. It uses nothing that derives from a hidden
// case, so students may see its traces.
type traceFinder struct {
	*Suite
	experimenter *experimenter
	named        diagnosis.Hypothesis
	exact        bool        // named reproduces every run
	wrong        []trial.Run // the wrong answers so far
	probed       []trial.Run // the runs on the short cases and the probes
}

func (s *Suite) newTraceFinder(experimenter *experimenter, named diagnosis.Hypothesis, exact bool, probed []trial.Run) traceFinder {
	runs := slices.Clone(probed)
	if !s.hasHiddenCases() { // the diagnosis derives experiments from the cases
		for _, input := range slices.Sorted(maps.Keys(experimenter.made)) {
			runs = append(runs, *experimenter.made[input])
		}
	}
	runs = slices.DeleteFunc(runs, func(r trial.Run) bool { return r.Hidden || r.Verdict != trial.WrongAnswer })
	return traceFinder{s, experimenter, named, exact, runs, probed}
}

func (s *Suite) hasHiddenCases() bool {
	return slices.ContainsFunc(s.cases, func(one trial.Case) bool { return one.Hidden })
}

// isolate returns the test for a trace on which one of the named mutations acts alone. The others must be
// silent there. Otherwise mistakes that cancel each other could pass for one that the program does not make.
func (f traceFinder) isolate(made diagnosis.Mutation) diagnosis.Isolation {
	others := slices.DeleteFunc(f.engine().InParts(f.engine().Faults(f.named)), func(m diagnosis.Mutation) bool { return m == made })
	return f.engine().Isolate(diagnosis.Hypothesis{made}, f.named, others)
}

func (f traceFinder) madeOf(claim Claim) diagnosis.Mutation {
	return diagnosis.Mutation{Entry: f.engine().Find(claim.ID), Way: claim.Way}
}

// showClaims sets Shown and Counterexample of each claim, and moves the shown claims to the front.
func (f traceFinder) showClaims(ctx context.Context, claims []Claim) error {
	var shown, others []Claim
	for _, claim := range claims {
		example, err := f.engine().Example(ctx, f.madeOf(claim))
		if err != nil {
			return err
		}
		trace, err := f.find(ctx, f.isolate(f.madeOf(claim)), example)
		if err != nil {
			return err
		}
		if trace != nil && !f.exact {
			if trace, err = f.unlessCoincidence(ctx, f.madeOf(claim), trace); err != nil {
				return err
			}
		}
		if claim.setTrace(trace); trace != nil {
			shown = append(shown, claim)
		} else {
			others = append(others, claim)
		}
	}
	copy(claims, append(shown, others...))
	return nil
}

// unlessCoincidence returns the example of a mistake, or nil if an unknown fault only happens to print the
// same there. It runs the program on similar traces that have the same right replies and do not trigger the
// mistake. If the program's replies stay the same on all of them, the mistake is not their cause.
func (f traceFinder) unlessCoincidence(ctx context.Context, made diagnosis.Mutation, example *Counterexample) (*Counterexample, error) {
	one, err := f.CounterexampleCase(example)
	if err != nil {
		return nil, err
	}
	alone := diagnosis.Hypothesis{made}
	right, wrong := withoutTimes(f.engine().Lines(nil, one.Trace)), withoutTimes(f.engine().Lines(alone, one.Trace))
	controls := slices.DeleteFunc(reduce.Variations(one.Trace), func(trace *cases.Trace) bool {
		return f.engine().Shows(alone, trace) || withoutTimes(f.engine().Lines(nil, trace)) != right || !f.exercise.Open.Fair(trace)
	})
	if len(controls) == 0 || f.experimenter.Spent() {
		return example, nil
	}
	for _, trace := range controls[:min(len(controls), maxCandidates)] {
		if run, err := f.experimenter.once(ctx, trace); err != nil || withoutTimes(run.Replies) != wrong {
			return example, err
		}
	}
	return nil, nil
}

// withoutTimes joins replies without their first word, which is the time.
func withoutTimes(replies []string) (text string) {
	for _, reply := range replies {
		_, rest, _ := strings.Cut(reply, " ")
		text += rest + "\n"
	}
	return text
}

func (c *Claim) setTrace(trace *Counterexample) {
	shown := trace != nil
	if c.Shown, c.Counterexample = &shown, trace; shown {
		trace.Mistake = c.ID
	}
}

// showBehaviors sets the Counterexample of each behavior, which the edit of the same index causes. If the
// edit never acts alone, the trace is one on which it at least changes the output.
func (f traceFinder) showBehaviors(ctx context.Context, behaviors []Behavior, edits diagnosis.Hypothesis) error {
	for i, edit := range edits {
		trace, err := f.find(ctx, f.isolate(edit), diagnosis.Example{})
		if trace == nil && err == nil {
			trace, err = f.find(ctx, f.engine().Contribution(edit, f.named), diagnosis.Example{})
		}
		if err != nil {
			return err
		}
		behaviors[i].Counterexample = trace
	}
	return nil
}

// find returns a small trace that passes the test and on which the program prints what the test predicts,
// or nil.
func (f traceFinder) find(ctx context.Context, test diagnosis.Isolation, example diagnosis.Example) (*Counterexample, error) {
	allowed := func(trace *cases.Trace) bool { return test.Holds(trace) && f.exercise.Open.Fair(trace) }
	tried := 0
	for candidate := range f.candidates(test, example.Trace) {
		if !allowed(candidate) {
			continue
		}
		small := reduce.While(f.exercise, candidate, allowed)
		if candidate == example.Trace && len(small.Steps) == len(candidate.Steps) {
			small = candidate // `isrgrade mistakes` shows the same trace
		}
		// If the program has a fault without a name, that fault may spoil only the smaller trace.
		for _, trace := range slices.Compact([]*cases.Trace{small, candidate}) {
			run, err := f.experimenter.once(ctx, trace)
			switch {
			case err != nil:
				return nil, err
			case !printsAs(test, &run):
			case trace != example.Trace:
				return f.reduce(ctx, f.experimenter, &run, allowed, func(r *trial.Run) bool { return printsAs(test, r) })
			case example.Shortest:
				return newCounterexample(&run, Shortest), nil
			default:
				return newCounterexample(&run, Reduced), nil
			}
		}
		if tried++; tried == maxCandidates || f.experimenter.Spent() {
			break
		}
	}
	return nil, nil
}

func printsAs(test diagnosis.Isolation, run *trial.Run) bool {
	return run.Verdict == trial.WrongAnswer && slices.Equal(run.Replies, test.Lines(run.Trace))
}

// candidates yields traces that may pass the test, the most promising first: the example, the beginnings of
// runs that went as the test predicts, and then traces that were not run.
func (f traceFinder) candidates(test diagnosis.Isolation, example *cases.Trace) iter.Seq[*cases.Trace] {
	return func(yield func(*cases.Trace) bool) {
		if example != nil && !yield(example) {
			return
		}
		var seen, failed []*cases.Trace
		for _, run := range f.wrong {
			failed = append(failed, run.Trace)
			if start := test.Beginning(run.Trace); start != nil {
				if lines := test.Lines(start); slices.Equal(lines, run.Replies[:min(len(lines), len(run.Replies))]) {
					seen = append(seen, start)
				}
			}
		}
		slices.SortStableFunc(seen, func(a, b *cases.Trace) int { return len(a.Input()) - len(b.Input()) })
		for _, trace := range seen {
			if !yield(trace) {
				return
			}
		}
		test.Search(example, failed, f.exact)(yield)
	}
}

package grader

import (
	"context"
	"iter"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
)

// maxCandidateTraces limits the traces on which the program is run to show one fault.
const maxCandidateTraces = 3

// A traceFinder looks, for each diagnosed fault of a program, for a small trace that shows that fault alone.
// A fault is a mutation of the reference: a named mistake (a [Claim]), or an edit, the unnamed change to a rule
// that a [Behavior] describes. The finder picks candidate traces by simulating the mutations, confirms them by
// running the program, and reduces them. It uses nothing that derives from a hidden case, so students may see
// its traces. They are also fair: they depend on nothing that the exercise leaves unspecified.
type traceFinder struct {
	*Suite
	experimenter *experimenter
	named        diagnosis.Hypothesis // the diagnosed mutations
	exact        bool                 // named reproduces every run
	wrongRuns    []trial.Run          // the wrong answers so far
	probeRuns    []trial.Run          // the runs with which the diagnosis began
}

func (s *Suite) newTraceFinder(experimenter *experimenter, named diagnosis.Hypothesis, exact bool, probeRuns []trial.Run) traceFinder {
	runs := probeRuns
	if !s.hasHiddenCases() { // otherwise an experiment might derive from a hidden case
		runs = slices.Concat(runs, experimenter.visibleRuns())
	}
	wrongRuns := filter(runs, func(r trial.Run) bool { return !r.Hidden && r.Verdict == trial.WrongAnswer })
	return traceFinder{s, experimenter, named, exact, wrongRuns, probeRuns}
}

func (s *Suite) hasHiddenCases() bool {
	return slices.ContainsFunc(s.cases, func(c trial.Case) bool { return c.Hidden })
}

// isolate returns the condition for a trace to trigger one of the diagnosed mutations and none of the others.
// Without it, two mistakes that cancel each other could pass for one that the program does not make.
func (f traceFinder) isolate(mutation diagnosis.Mutation) diagnosis.Isolation {
	others := slices.DeleteFunc(f.engine().SplitCompounds(f.engine().Faults(f.named)), func(m diagnosis.Mutation) bool { return m == mutation })
	return f.engine().Isolate(diagnosis.Hypothesis{mutation}, f.named, others)
}

func (f traceFinder) mutationOf(claim Claim) diagnosis.Mutation {
	return diagnosis.Mutation{Entry: f.engine().Find(claim.ID), Way: claim.Way}
}

// addClaimTraces looks for a trace for each claim, and moves the claims that get one to the front.
func (f traceFinder) addClaimTraces(ctx context.Context, claims []Claim) error {
	var shown, others []Claim
	for _, claim := range claims {
		example, err := f.engine().Example(ctx, f.mutationOf(claim))
		if err != nil {
			return err
		}
		claim.Fields = strings.Join(f.wrongFields(f.mutationOf(claim), example.Trace), ",")
		trace, err := f.find(ctx, f.isolate(f.mutationOf(claim)), example)
		if err != nil {
			return err
		}
		if trace != nil && !f.exact {
			if trace, err = f.confirmCause(ctx, f.mutationOf(claim), trace); err != nil {
				return err
			}
		}
		claim.setTrace(trace)
		if trace != nil {
			shown = append(shown, claim)
		} else {
			others = append(others, claim)
		}
	}
	copy(claims, append(shown, others...))
	return nil
}

// wrongFields returns the fields of the first reply that a mutation changes, as the dialect names them.
func (f traceFinder) wrongFields(mutation diagnosis.Mutation, trace *cases.Trace) []string {
	if trace == nil {
		return nil
	}
	right, wrong := f.engine().Lines(nil, trace), f.engine().Lines(diagnosis.Hypothesis{mutation}, trace)
	for i := range min(len(right), len(wrong)) {
		if right[i] != wrong[i] {
			return trial.DifferingFields(f.exercise.InDialect(right[i]), f.exercise.InDialect(wrong[i]))
		}
	}
	return nil
}

// confirmCause returns the example of a mistake, or nil if an unknown fault only happens to print the same
// there. As a control, it runs the program on similar traces that have the same right replies and do not
// trigger the mistake. If the program gives the same wrong replies on all of them, the mistake is not the cause.
func (f traceFinder) confirmCause(ctx context.Context, mutation diagnosis.Mutation, example *Counterexample) (*Counterexample, error) {
	c, err := f.CounterexampleCase(example)
	if err != nil {
		return nil, err
	}
	alone := diagnosis.Hypothesis{mutation}
	var correct diagnosis.Hypothesis // no mutations
	right, wrong := withoutTimes(f.engine().Lines(correct, c.Trace)), withoutTimes(f.engine().Lines(alone, c.Trace))
	controls := slices.DeleteFunc(reduce.Variations(c.Trace), func(trace *cases.Trace) bool {
		return f.engine().Shows(alone, trace) || withoutTimes(f.engine().Lines(correct, trace)) != right || !f.exercise.Open.Fair(trace)
	})
	if len(controls) == 0 || f.experimenter.Spent() {
		return example, nil
	}
	for _, trace := range controls[:min(len(controls), maxCandidateTraces)] {
		if run, err := f.experimenter.runCached(ctx, trace); err != nil || withoutTimes(run.Replies) != wrong {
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
	c.Shown, c.Counterexample = &shown, trace
	if shown {
		trace.Mistake = c.ID
	}
}

// addBehaviorTraces sets the Counterexample of each behavior, which the edit of the same index causes. If the
// edit never acts alone, the trace is one on which it at least changes the output.
func (f traceFinder) addBehaviorTraces(ctx context.Context, behaviors []Behavior, edits diagnosis.Hypothesis) error {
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

// find returns a small trace that meets the isolation's condition and on which the program prints what the
// isolation predicts, or nil. It tries the catalogue's example of the mistake first, if there is one.
func (f traceFinder) find(ctx context.Context, isolation diagnosis.Isolation, example diagnosis.Example) (*Counterexample, error) {
	allowed := func(trace *cases.Trace) bool { return isolation.Holds(trace) && f.exercise.Open.Fair(trace) }
	tried := 0
	for candidate := range f.candidates(isolation, example.Trace) {
		if !allowed(candidate) {
			continue
		}
		small := reduce.ShrinkWhile(f.exercise, candidate, allowed)
		if candidate == example.Trace && len(small.Steps) == len(candidate.Steps) {
			small = candidate // `isrgrade mistakes` shows the same trace
		}
		// If the program has a fault without a name, that fault may spoil only the smaller trace.
		for _, trace := range slices.Compact([]*cases.Trace{small, candidate}) {
			run, err := f.experimenter.runCached(ctx, trace)
			switch {
			case err != nil:
				return nil, err
			case !matchesPrediction(isolation, &run):
				continue
			case trace != example.Trace:
				return f.reduce(ctx, f.experimenter, &run, allowed, func(r *trial.Run) bool { return matchesPrediction(isolation, r) })
			case example.Shortest:
				return newCounterexample(&run, Shortest), nil
			default:
				return newCounterexample(&run, Reduced), nil
			}
		}
		if tried++; tried == maxCandidateTraces || f.experimenter.Spent() {
			break
		}
	}
	return nil, nil
}

func matchesPrediction(isolation diagnosis.Isolation, run *trial.Run) bool {
	return run.Verdict == trial.WrongAnswer && slices.Equal(run.Replies, isolation.Lines(run.Trace))
}

// candidates yields traces that may meet the isolation's condition, the most promising first: the example,
// the prefixes of runs that went as predicted, and then traces that were not run.
func (f traceFinder) candidates(isolation diagnosis.Isolation, example *cases.Trace) iter.Seq[*cases.Trace] {
	return func(yield func(*cases.Trace) bool) {
		if example != nil && !yield(example) {
			return
		}
		var confirmed, failed []*cases.Trace
		for _, run := range f.wrongRuns {
			failed = append(failed, run.Trace)
			if prefix := isolation.PrefixShowingFault(run.Trace); prefix != nil {
				if lines := isolation.Lines(prefix); slices.Equal(lines, run.Replies[:min(len(lines), len(run.Replies))]) {
					confirmed = append(confirmed, prefix)
				}
			}
		}
		slices.SortStableFunc(confirmed, func(a, b *cases.Trace) int { return len(a.Input()) - len(b.Input()) })
		for _, trace := range confirmed {
			if !yield(trace) {
				return
			}
		}
		isolation.Search(example, failed, f.exact)(yield)
	}
}

package diagnosis

import (
	"context"
	"iter"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
)

// addFaultTraces adds a small example trace to each named fault. It picks candidate traces by simulating the
// faults, confirms them by running the program, and reduces them. It uses nothing that derives from a hidden case, so
// students may see its traces. They are also fair: they depend on nothing that the exercise leaves unspecified.
func (s *subject) addFaultTraces(ctx context.Context, d *Diagnosis) (err error) {
	if len(d.Mistakes)+len(d.edits) == 0 || !s.begin(ctx, "traces of faults") {
		return nil
	}
	s.Tell("looking for the smallest trace")
	if d.Mistakes, err = s.claimsWithTraces(ctx, d); err != nil {
		return err
	}
	d.Behavior, err = s.behaviorsWithTraces(ctx, d)
	return err
}

// maxCandidateTraces limits the traces on which the program is run to show one fault.
const maxCandidateTraces = 3

// isolate returns the condition that an example trace for the given mutation must meet: it triggers that mutation, and none of
// the other diagnosed ones. Without this condition, two mistakes that cancel each other could be taken for a mistake that the
// program does not make.
func (s *subject) isolate(named mistakesearch.Hypothesis, mutation mistakesearch.Mutation) mistakesearch.Isolation {
	all := s.Engine().SplitCompounds(s.Engine().Faults(named))
	others := slices.DeleteFunc(all, func(m mistakesearch.Mutation) bool { return m == mutation })
	return s.Engine().Isolate(mistakesearch.Hypothesis{mutation}, named, others)
}

func (x *Exercise) mutationOf(claim result.Claim) mistakesearch.Mutation {
	return mistakesearch.Mutation{Entry: x.Engine().Find(claim.ID), Variant: claim.Variant}
}

// claimsWithTraces looks for a trace that shows each of d.Mistakes in the program. It returns the claims, those with a
// trace first.
func (s *subject) claimsWithTraces(ctx context.Context, d *Diagnosis) ([]result.Claim, error) {
	var shown, others []result.Claim
	for _, claim := range d.Mistakes {
		example, err := s.Engine().Example(ctx, s.mutationOf(claim))
		if err != nil {
			return d.Mistakes, err
		}
		claim.Fields = strings.Join(s.wrongFields(s.mutationOf(claim), example.Trace), ",")
		trace, err := s.find(ctx, d, s.isolate(d.named, s.mutationOf(claim)), example)
		if err != nil {
			return d.Mistakes, err
		}
		if trace != nil && !d.coverage.isExact() {
			if trace, err = s.confirmCause(ctx, s.mutationOf(claim), trace); err != nil {
				return d.Mistakes, err
			}
		}
		setTrace(&claim, trace)
		if trace != nil {
			shown = append(shown, claim)
		} else {
			others = append(others, claim)
		}
	}
	return append(shown, others...), nil
}

// wrongFields returns the fields of the first reply that a mutation changes, as the dialect names them.
func (s *subject) wrongFields(mutation mistakesearch.Mutation, trace *cases.Trace) []string {
	if trace == nil {
		return nil
	}
	right, wrong := s.Engine().Lines(nil, trace), s.Engine().Lines(mistakesearch.Hypothesis{mutation}, trace)
	for i := range min(len(right), len(wrong)) {
		if right[i] != wrong[i] {
			return trial.DifferingFields(s.exercise.InDialect(right[i]), s.exercise.InDialect(wrong[i]))
		}
	}
	return nil
}

// confirmCause returns the example of a mistake, or nil if an unknown fault only happens to print the same
// there. As a control, it runs the program on similar traces that have the same right replies and do not
// trigger the mistake. If the program gives the same wrong replies on all of them, the mistake is not the cause.
func (s *subject) confirmCause(
	ctx context.Context, mutation mistakesearch.Mutation, example *result.Counterexample,
) (*result.Counterexample, error) {
	c, err := s.CounterexampleCase(example)
	if err != nil {
		return nil, err
	}
	alone := mistakesearch.Hypothesis{mutation}
	var correct mistakesearch.Hypothesis // no mutations
	right, wrong := withoutTimes(s.Engine().Lines(correct, c.Trace)), withoutTimes(s.Engine().Lines(alone, c.Trace))
	controls := slices.DeleteFunc(reduce.Variations(c.Trace), func(trace *cases.Trace) bool {
		return s.Engine().Shows(alone, trace) || withoutTimes(s.Engine().Lines(correct, trace)) != right || !s.exercise.Open.Fair(trace)
	})
	if len(controls) == 0 || s.Spent() {
		return example, nil
	}
	for _, trace := range controls[:min(len(controls), maxCandidateTraces)] {
		if run, err := s.runCached(ctx, trace); err != nil || withoutTimes(run.Replies) != wrong {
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

func setTrace(c *result.Claim, trace *result.Counterexample) {
	shown := trace != nil
	c.Shown, c.Counterexample = &shown, trace
	if shown {
		trace.Mistake = c.ID
	}
}

// behaviorsWithTraces returns d.Behavior, each with a Counterexample. It prefers a trace that triggers the behavior's
// edit and no other named fault. If it finds none, it takes one on which the edit at least changes the output.
func (s *subject) behaviorsWithTraces(ctx context.Context, d *Diagnosis) ([]result.Behavior, error) {
	behaviors := slices.Clone(d.Behavior)
	for i, edit := range d.edits {
		trace, err := s.find(ctx, d, s.isolate(d.named, edit), mistakesearch.Example{})
		if trace == nil && err == nil {
			trace, err = s.find(ctx, d, s.Engine().Contribution(edit, d.named), mistakesearch.Example{})
		}
		if err != nil {
			return behaviors, err
		}
		behaviors[i].Counterexample = trace
	}
	return behaviors, nil
}

// find returns a small trace that shows one fault of the program, or nil. The trace must satisfy isolation, which tests by
// simulation that it triggers that fault, and the program must print on it what isolation predicts. find tries the catalogue's
// example of the mistake first, if there is one.
func (s *subject) find(
	ctx context.Context, d *Diagnosis, isolation mistakesearch.Isolation, example mistakesearch.Example,
) (*result.Counterexample, error) {
	allowed := func(trace *cases.Trace) bool { return isolation.Holds(trace) && s.exercise.Open.Fair(trace) }
	tried := 0
	for candidate := range d.candidates(isolation, example.Trace) {
		if !allowed(candidate) {
			continue
		}
		small := reduce.ShrinkWhile(s.exercise, candidate, allowed)
		if candidate == example.Trace && len(small.Steps) == len(candidate.Steps) {
			// Shrinking saved no command, so keep the catalogue's example, which the student also sees in `isrgrade mistakes`.
			small = candidate
		}
		// Try the shrunk trace first, and then the original. A further, unknown fault of the program may change its output on
		// the shrunk trace only.
		for _, trace := range slices.Compact([]*cases.Trace{small, candidate}) {
			run, err := s.runCached(ctx, trace)
			switch {
			case err != nil:
				return nil, err
			case !matchesPrediction(isolation, &run):
				continue
			case trace != example.Trace:
				return s.reduce(ctx, &run, allowed, func(r *trial.Run) bool { return matchesPrediction(isolation, r) })
			case example.Shortest:
				return newCounterexample(&run, result.Shortest), nil
			default:
				return newCounterexample(&run, result.Reduced), nil
			}
		}
		if tried++; tried == maxCandidateTraces || s.Spent() {
			break
		}
	}
	return nil, nil
}

func matchesPrediction(isolation mistakesearch.Isolation, run *trial.Run) bool {
	return run.Verdict == result.WrongAnswer && slices.Equal(run.Replies, isolation.Lines(run.Trace))
}

// candidates yields traces that may meet the isolation's condition, the most promising first: the example,
// the prefixes of runs that went as predicted, and then traces that were not run.
func (d *Diagnosis) candidates(isolation mistakesearch.Isolation, example *cases.Trace) iter.Seq[*cases.Trace] {
	return func(yield func(*cases.Trace) bool) {
		if example != nil && !yield(example) {
			return
		}
		var confirmed, failed []*cases.Trace
		for _, run := range d.wrongRuns {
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
		isolation.Search(example, failed, d.coverage.isExact())(yield)
	}
}

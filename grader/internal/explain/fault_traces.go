package explain

import (
	"context"
	"iter"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// tracesOfFaults finds an example trace for each fault, which here means a mutation of the reference: a named mistake, or an
// edit of a rule. It picks candidate traces by simulating the mutations, confirms them by running the program, and reduces
// them. It uses nothing that derives from a hidden case, so students may see its traces. They are also fair: they depend on
// nothing that the exercise leaves unspecified.
var tracesOfFaults = &analysis{
	name: "traces of faults",
	doc:  "finds for each named mistake and each edit a small trace that shows it alone",
	when: func(p *pass) bool { return len(p.Mistakes)+len(p.edits) > 0 },
	run: func(ctx context.Context, p *pass) error {
		p.Tell("looking for the smallest trace")
		if err := p.addClaimTraces(ctx, p.Mistakes); err != nil {
			return err
		}
		return p.addBehaviorTraces(ctx, p.Behavior, p.edits)
	},
}

// maxCandidateTraces limits the traces on which the program is run to show one fault.
const maxCandidateTraces = 3

// isolate returns the condition that an example trace for the given mutation must meet: it triggers that mutation, and none of
// the other diagnosed ones. Without this condition, two mistakes that cancel each other could be taken for a mistake that the
// program does not make.
func (p *pass) isolate(mutation diagnosis.Mutation) diagnosis.Isolation {
	others := slices.DeleteFunc(p.Engine().SplitCompounds(p.Engine().Faults(p.named)), func(m diagnosis.Mutation) bool { return m == mutation })
	return p.Engine().Isolate(diagnosis.Hypothesis{mutation}, p.named, others)
}

func (p *pass) mutationOf(claim result.Claim) diagnosis.Mutation {
	return diagnosis.Mutation{Entry: p.Engine().Find(claim.ID), Way: claim.Way}
}

// addClaimTraces looks for a trace that shows each named mistake (claim) in the program. It moves the claims for which it
// finds one to the front of the slice.
func (p *pass) addClaimTraces(ctx context.Context, claims []result.Claim) error {
	var shown, others []result.Claim
	for _, claim := range claims {
		example, err := p.Engine().Example(ctx, p.mutationOf(claim))
		if err != nil {
			return err
		}
		claim.Fields = strings.Join(p.wrongFields(p.mutationOf(claim), example.Trace), ",")
		trace, err := p.find(ctx, p.isolate(p.mutationOf(claim)), example)
		if err != nil {
			return err
		}
		if trace != nil && !p.exact {
			if trace, err = p.confirmCause(ctx, p.mutationOf(claim), trace); err != nil {
				return err
			}
		}
		setTrace(&claim, trace)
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
func (p *pass) wrongFields(mutation diagnosis.Mutation, trace *cases.Trace) []string {
	if trace == nil {
		return nil
	}
	right, wrong := p.Engine().Lines(nil, trace), p.Engine().Lines(diagnosis.Hypothesis{mutation}, trace)
	for i := range min(len(right), len(wrong)) {
		if right[i] != wrong[i] {
			return trial.DifferingFields(p.exercise.InDialect(right[i]), p.exercise.InDialect(wrong[i]))
		}
	}
	return nil
}

// confirmCause returns the example of a mistake, or nil if an unknown fault only happens to print the same
// there. As a control, it runs the program on similar traces that have the same right replies and do not
// trigger the mistake. If the program gives the same wrong replies on all of them, the mistake is not the cause.
func (p *pass) confirmCause(ctx context.Context, mutation diagnosis.Mutation, example *result.Counterexample) (*result.Counterexample, error) {
	c, err := p.CounterexampleCase(example)
	if err != nil {
		return nil, err
	}
	alone := diagnosis.Hypothesis{mutation}
	var correct diagnosis.Hypothesis // no mutations
	right, wrong := withoutTimes(p.Engine().Lines(correct, c.Trace)), withoutTimes(p.Engine().Lines(alone, c.Trace))
	controls := slices.DeleteFunc(reduce.Variations(c.Trace), func(trace *cases.Trace) bool {
		return p.Engine().Shows(alone, trace) || withoutTimes(p.Engine().Lines(correct, trace)) != right || !p.exercise.Open.Fair(trace)
	})
	if len(controls) == 0 || p.Spent() {
		return example, nil
	}
	for _, trace := range controls[:min(len(controls), maxCandidateTraces)] {
		if run, err := p.runCached(ctx, trace); err != nil || withoutTimes(run.Replies) != wrong {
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

// addBehaviorTraces sets the Counterexample of each behavior; behaviors[i] is the report's description of edits[i]. It prefers
// a trace that triggers the edit and no other diagnosed mutation. If it finds none, it takes one on which the edit at least
// changes the output.
func (p *pass) addBehaviorTraces(ctx context.Context, behaviors []result.Behavior, edits diagnosis.Hypothesis) error {
	for i, edit := range edits {
		trace, err := p.find(ctx, p.isolate(edit), diagnosis.Example{})
		if trace == nil && err == nil {
			trace, err = p.find(ctx, p.Engine().Contribution(edit, p.named), diagnosis.Example{})
		}
		if err != nil {
			return err
		}
		behaviors[i].Counterexample = trace
	}
	return nil
}

// find returns a small trace that shows one fault of the program, or nil. The trace must satisfy isolation, which tests by
// simulation that it triggers that fault, and the program must print on it what isolation predicts. find tries the catalogue's
// example of the mistake first, if there is one.
func (p *pass) find(ctx context.Context, isolation diagnosis.Isolation, example diagnosis.Example) (*result.Counterexample, error) {
	allowed := func(trace *cases.Trace) bool { return isolation.Holds(trace) && p.exercise.Open.Fair(trace) }
	tried := 0
	for candidate := range p.candidates(isolation, example.Trace) {
		if !allowed(candidate) {
			continue
		}
		small := reduce.ShrinkWhile(p.exercise, candidate, allowed)
		if candidate == example.Trace && len(small.Steps) == len(candidate.Steps) {
			// Shrinking saved no command, so keep the catalogue's example, which the student also sees in `isrgrade mistakes`.
			small = candidate
		}
		// Try the shrunk trace first, and then the original. A further, unknown fault of the program may change its output on
		// the shrunk trace only.
		for _, trace := range slices.Compact([]*cases.Trace{small, candidate}) {
			run, err := p.runCached(ctx, trace)
			switch {
			case err != nil:
				return nil, err
			case !matchesPrediction(isolation, &run):
				continue
			case trace != example.Trace:
				return p.reduce(ctx, &run, allowed, func(r *trial.Run) bool { return matchesPrediction(isolation, r) })
			case example.Shortest:
				return newCounterexample(&run, result.Shortest), nil
			default:
				return newCounterexample(&run, result.Reduced), nil
			}
		}
		if tried++; tried == maxCandidateTraces || p.Spent() {
			break
		}
	}
	return nil, nil
}

func matchesPrediction(isolation diagnosis.Isolation, run *trial.Run) bool {
	return run.Verdict == result.WrongAnswer && slices.Equal(run.Replies, isolation.Lines(run.Trace))
}

// candidates yields traces that may meet the isolation's condition, the most promising first: the example,
// the prefixes of runs that went as predicted, and then traces that were not run.
func (p *pass) candidates(isolation diagnosis.Isolation, example *cases.Trace) iter.Seq[*cases.Trace] {
	return func(yield func(*cases.Trace) bool) {
		if example != nil && !yield(example) {
			return
		}
		var confirmed, failed []*cases.Trace
		for _, run := range p.wrongRuns {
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
		isolation.Search(example, failed, p.exact)(yield)
	}
}

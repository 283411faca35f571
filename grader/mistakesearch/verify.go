package mistakesearch

import (
	"context"
	"slices"

	"isrgrade/cases"
)

// verify tries to refute hypotheses that reproduce every run so far, and returns the survivors. It runs the
// program on the example trace of each mutation in hypotheses[0], then on the stored long traces, and finally
// on traces that distinguish the remaining hypotheses.
func (s *Session) verify(ctx context.Context, hypotheses []Hypothesis) ([]Hypothesis, error) {
	var traces []*cases.Trace
	for _, mutation := range hypotheses[0] {
		example, err := s.engine.storedExample(ctx, mutation)
		if err != nil {
			return nil, err
		}
		if example != nil {
			traces = append(traces, example)
		}
	}
	long, err := s.engine.long()
	if err != nil {
		return nil, err
	}
	if hypotheses, err = s.survivors(ctx, hypotheses, append(traces, long...)...); err != nil || len(hypotheses) == 0 {
		return nil, err
	}
	if len(hypotheses) > 1 {
		if hypotheses, err = s.distinguish(ctx, hypotheses, s.nextRandomBatch()); err != nil || len(hypotheses) == 0 {
			return nil, err
		}
	}
	return s.refuteAlternatives(ctx, hypotheses)
}

// distinguish runs the program on the trace that splits the hypotheses best, until one is left,
// no trace splits them, or the budget ends.
func (s *Session) distinguish(ctx context.Context, hypotheses []Hypothesis, traces []*cases.Trace) ([]Hypothesis, error) {
	answers := s.engine.simulate(hypotheses, traces)
	for n := 0; len(hypotheses) > 1 && n < tuning.experiments && !s.subject.Spent(); n++ {
		trace := answers.MostDiscriminating(hypotheses)
		if trace == nil {
			break
		}
		var err error
		if hypotheses, err = s.survivors(ctx, hypotheses, trace); err != nil {
			return nil, err
		}
	}
	return hypotheses, nil
}

// refuteAlternatives tests hypotheses[0] against the hypotheses that differ from it in one mutation and
// reproduce the runs equally well. It takes its experiments from stored.Rare, a pool of short traces that
// were chosen to separate such pairs. It returns the hypotheses that survive.
func (s *Session) refuteAlternatives(ctx context.Context, hypotheses []Hypothesis) ([]Hypothesis, error) {
	others := s.search.Alternatives(hypotheses[0])
	if len(others) == 0 {
		return hypotheses, nil
	}
	traces, err := s.engine.rare()
	if err != nil {
		return nil, err
	}
	answers := s.engine.simulate(slices.Concat(hypotheses, others), traces)
	others = slices.DeleteFunc(others, func(other Hypothesis) bool {
		return answers.Refuting(hypotheses[0], []Hypothesis{other}) == nil || !s.search.ExplainsAll(other)
	})
	for n := 0; n < tuning.experiments && len(hypotheses) > 0 && len(others) > 0 && !s.subject.Spent(); n++ {
		trace := answers.Refuting(hypotheses[0], others)
		if trace == nil {
			break
		}
		survivors, err := s.survivors(ctx, slices.Concat(hypotheses, others), trace)
		if err != nil {
			return nil, err
		}
		refuted := func(h Hypothesis) bool {
			return !slices.ContainsFunc(survivors, func(other Hypothesis) bool { return slices.Equal(other, h) })
		}
		hypotheses, others = slices.DeleteFunc(hypotheses, refuted), slices.DeleteFunc(others, refuted)
	}
	return hypotheses, nil
}

// Alternatives returns the hypotheses from [Search.ExactAlternatives] whose verdict would name other mistakes
// than the verdict for h.
func (s *Search) Alternatives(h Hypothesis) []Hypothesis {
	return s.ExactAlternatives(h, func(other Hypothesis) bool {
		added := s.Entries[other.FirstNotIn(h).Entry]
		// Rewrites and decoys are never named, so adding one changes the named mistakes only if it takes the place of another
		// mutation.
		switch {
		case added.IsRewrite:
			return len(other) == len(h)
		case !added.IsDecoy:
			return true
		case s.HasDecoy(h) || len(other) > len(h):
			return false
		default: // a decoy must belong to the topic of the mutation that it replaces, or to none
			return added.Topic == "" || s.Entries[h.FirstNotIn(other).Entry].Topic == added.Topic
		}
	})
}

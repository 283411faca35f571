package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
)

// verify tries to refute hypotheses that reproduce every run so far, and returns the survivors. It runs the
// program on the example trace of each mutation in sets[0], then on the stored long traces, and finally on
// traces that distinguish the remaining hypotheses.
func (s *Session) verify(ctx context.Context, sets []Hypothesis) ([]Hypothesis, error) {
	var traces []*cases.Trace
	for _, made := range sets[0] {
		example, err := s.engine.storedExample(ctx, made)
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
	if sets, err = s.surviving(ctx, sets, append(traces, long...)...); err != nil || len(sets) == 0 {
		return nil, err
	}
	if len(sets) > 1 {
		if sets, err = s.distinguish(ctx, sets, s.nextRandom()); err != nil || len(sets) == 0 {
			return nil, err
		}
	}
	return s.refuteAlternatives(ctx, sets)
}

// distinguish runs the program on the trace that splits the hypotheses best, until one is left,
// no trace splits them, or the budget ends.
func (s *Session) distinguish(ctx context.Context, sets []Hypothesis, traces []*cases.Trace) ([]Hypothesis, error) {
	answers := s.engine.Answers(&s.engine.answers, sets, traces)
	for n := 0; len(sets) > 1 && n < tuning.experiments && !s.subject.Spent(); n++ {
		trace := answers.Divisive(sets)
		if trace == nil {
			break
		}
		var err error
		if sets, err = s.surviving(ctx, sets, trace); err != nil {
			return nil, err
		}
	}
	return sets, nil
}

// refuteAlternatives tests sets[0] against the hypotheses that differ from it in one mutation and reproduce
// the runs equally well. It takes its experiments from stored.Rare, a pool of short traces that were chosen
// to separate such pairs. It returns the members of sets that survive.
func (s *Session) refuteAlternatives(ctx context.Context, sets []Hypothesis) ([]Hypothesis, error) {
	others := s.search.Alternatives(sets[0])
	if len(others) == 0 {
		return sets, nil
	}
	traces, err := s.engine.rare()
	if err != nil {
		return nil, err
	}
	answers := s.engine.Answers(&s.engine.answers, slices.Concat(sets, others), traces)
	others = slices.DeleteFunc(others, func(other Hypothesis) bool {
		return answers.Refuting(sets[0], []Hypothesis{other}) == nil || !s.search.ExplainsAll(other)
	})
	for n := 0; n < tuning.experiments && len(sets) > 0 && len(others) > 0 && !s.subject.Spent(); n++ {
		trace := answers.Refuting(sets[0], others)
		if trace == nil {
			break
		}
		left, err := s.surviving(ctx, slices.Concat(sets, others), trace)
		if err != nil {
			return nil, err
		}
		refuted := func(set Hypothesis) bool {
			return !slices.ContainsFunc(left, func(other Hypothesis) bool { return slices.Equal(other, set) })
		}
		sets, others = slices.DeleteFunc(sets, refuted), slices.DeleteFunc(others, refuted)
	}
	return sets, nil
}

// Alternatives returns the hypotheses from [Search.Neighbours] whose verdict would name other mistakes than
// the verdict for set.
func (s *Search) Alternatives(set Hypothesis) []Hypothesis {
	return s.ExactAlternatives(set, func(other Hypothesis) bool {
		added := s.Entries[other.Beyond(set).Entry]
		switch {
		case added.Spelling:
			return len(other) == len(set)
		case !added.Unlisted:
			return true
		case s.HasDecoy(set) || len(other) > len(set):
			return false
		default:
			return added.Topic == "" || s.Entries[set.Beyond(other).Entry].Topic == added.Topic
		}
	})
}

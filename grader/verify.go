package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
)

// verify keeps those of the sets that print what the program prints on further traces:
// one for each mistake of the first, on which it shows, the long ones that tell the most
// sets from their neighbours, and some that tell apart what is left. None are left when the
// program prints what none of them does; what it printed is evidence then.
func (q *inquiry) verify(ctx context.Context, sets []diagnosis.Set) ([]diagnosis.Set, error) {
	asked, err := q.shownShortest(sets[0])
	if err != nil {
		return nil, err
	}
	telling, err := q.known.telling()
	if err != nil {
		return nil, err
	}
	if sets, err = q.keepRight(ctx, sets, slices.Concat(asked, telling)); err != nil || len(sets) == 0 {
		return nil, err
	}
	if len(sets) > 1 {
		if sets, err = q.tellApart(ctx, sets, q.nextWindow()); err != nil || len(sets) == 0 {
			return nil, err
		}
	}
	return q.withstand(ctx, sets)
}

// shownShortest gives the kept shortest traces of a set's members: experiments as good
// as others, one of which is the counterexample afterwards.
func (q *inquiry) shownShortest(set diagnosis.Set) ([]*cases.Trace, error) {
	var traces []*cases.Trace
	for _, made := range set {
		trace, err := q.known.keptShortest(made)
		if err != nil {
			return nil, err
		}
		if trace != nil {
			traces = append(traces, trace)
		}
	}
	return traces, nil
}

// withstand keeps those of the sets that hold against their neighbours too: sets with
// another rule in the place of a member, or with one mistake more. The program is asked where
// those that explain all so far print otherwise.
func (q *inquiry) withstand(ctx context.Context, sets []diagnosis.Set) ([]diagnosis.Set, error) {
	neighbours := q.rivalsOf(sets[0])
	if len(neighbours) == 0 {
		return sets, nil
	}
	traces, err := q.known.rareFor(sets[0])
	if err != nil {
		return nil, err
	}
	answers := q.search.Answers(&q.known.answers, append(slices.Clone(sets), neighbours...), traces)
	neighbours = slices.DeleteFunc(neighbours, func(other diagnosis.Set) bool {
		return answers.Refuting(sets[0], []diagnosis.Set{other}) == nil || !q.search.ExplainsAll(other)
	})
	for asked := 0; asked < mostAsked && len(sets) > 0 && len(neighbours) > 0 && !q.experimenter.spent(); asked++ {
		trace := answers.Refuting(sets[0], neighbours)
		if trace == nil {
			break
		}
		all, err := q.keepRight(ctx, append(slices.Clone(sets), neighbours...), []*cases.Trace{trace})
		if err != nil {
			return nil, err
		}
		fell := func(set diagnosis.Set) bool {
			return !slices.ContainsFunc(all, func(other diagnosis.Set) bool { return other.Key() == set.Key() })
		}
		sets, neighbours = slices.DeleteFunc(sets, fell), slices.DeleteFunc(neighbours, fell)
	}
	return sets, nil
}

// rivalsOf gives the neighbours with other names that explain the short runs as well.
func (q *inquiry) rivalsOf(set diagnosis.Set) []diagnosis.Set {
	return q.search.Neighbours(set, func(other diagnosis.Set) bool { return changesAName(q.search.Track, set, other) })
}

// changesAName says that something else would be named if the program were the neighbour and not
// the set: what is new in it is a mistake, or stands in the place of one: a spelling, or an unlisted
// rule, of the mistake's topic if it has one.
func changesAName(track *diagnosis.Track, set, neighbour diagnosis.Set) bool {
	added := track.Entries[neighbour.Beyond(set).Entry]
	if added.Spelling {
		return len(neighbour) == len(set)
	}
	if !added.Unlisted {
		return true
	}
	if track.HasUnlisted(set) || len(neighbour) > len(set) {
		return false
	}
	return added.Topic == "" || track.Entries[set.Beyond(neighbour).Entry].Topic == added.Topic
}

// tellApart asks the program on traces on which some of the sets differ, until one is
// left, or no trace tells the others apart, or enough was asked.
func (q *inquiry) tellApart(ctx context.Context, sets []diagnosis.Set, traces []*cases.Trace) ([]diagnosis.Set, error) {
	answers := q.search.Answers(&q.known.answers, sets, traces)
	for asked := 0; len(sets) > 1 && asked < mostAsked && !q.experimenter.spent(); asked++ {
		trace, err := q.between(ctx, sets, answers)
		if trace == nil || err != nil {
			return sets, err
		}
		if sets, err = q.keepRight(ctx, sets, []*cases.Trace{trace}); err != nil {
			return nil, err
		}
	}
	return sets, nil
}

// mostStates ends the search of the small worlds for two sets. Most have a third of that; those that
// keep the age of each record have five times as many, which takes seconds.
const mostStates = 6_000

// between gives a trace that tells the most of the sets apart, or nil: of those that
// were played or, if none of these does, the shortest one of the small worlds.
func (q *inquiry) between(ctx context.Context, sets []diagnosis.Set, answers *diagnosis.Answers) (*cases.Trace, error) {
	if trace := answers.Divisive(sets); trace != nil {
		return trace, nil
	}
	if q.search.HasUnlisted(sets[0]) {
		return nil, nil // there are too many such rules to search a small world for each
	}
	for _, other := range q.otherwise(sets) {
		if trace, err := q.known.between(ctx, q.known.exercise.Quickly(), sets[0], other, mostStates); trace != nil || err != nil {
			return trace, err
		}
	}
	return nil, nil
}

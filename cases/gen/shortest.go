package gen

import (
	"context"
	"math"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Found is the answer of a search for the shortest trace.
type Found struct {
	// Trace is a shortest trace that distinguishes the two programs, with the first one's
	// replies. Its last command shows the difference. It is nil if no trace within the
	// exercise's bounds does.
	Trace *cases.Trace
	// States counts the pairs of states that were visited, over all models.
	States int
}

// Exists reports whether a trace was found.
func (f *Found) Exists() bool { return f.Trace != nil }

// Shortest finds a shortest trace, within the exercise's bounds, on which a program with
// these mistakes prints wrong output. It fails only if the context ends.
func Shortest(ctx context.Context, exercise *Exercise, made ...reference.Made) (Found, error) {
	return ShortestBetween(ctx, exercise, nil, made)
}

// ShortestBetween finds a shortest trace, within the exercise's bounds, on which the
// output of two programs differs. Ties go to the earlier model, then to smaller times and
// numbers. It fails only if the context ends.
//
// The search is exact provided that the track declares the kinds of its state fields
// correctly; see layout.
func ShortestBetween(ctx context.Context, exercise *Exercise, a, b []reference.Made) (Found, error) {
	return ShortestWithin(ctx, exercise, a, b, math.MaxInt)
}

// ShortestWithin is like ShortestBetween, but tries no longer traces after visiting the
// given number of states. If Found.States reaches that limit, a trace may exist although
// none was found.
func ShortestWithin(ctx context.Context, exercise *Exercise, a, b []reference.Made, states int) (Found, error) {
	var searches []*search
	for i := range exercise.Search {
		searches = append(searches, newSearch(exercise.Model, &exercise.Search[i], a, b))
	}
	first, commands, err := firstToShow(ctx, searches, states)
	if err != nil {
		return Found{}, err
	}
	var found Found
	if commands != nil {
		found.Trace = cases.NewTrace(exercise.Model, first.Config, commands).WithRepliesOf(exercise.NewPlayer(a...))
	}
	for _, s := range searches {
		found.States += len(s.nodes)
	}
	return found, nil
}

// firstToShow advances all searches in lockstep, by trace length, until one finds a
// difference, all are exhausted, or the state limit is reached.
func firstToShow(ctx context.Context, searches []*search, states int) (*search, []reference.Command, error) {
	for len(searches) > 0 {
		for _, s := range searches {
			commands, err := s.show(ctx)
			if err != nil || commands != nil {
				return s, commands, err
			}
			states -= len(s.nodes) - s.grown
		}
		if states <= 0 {
			break
		}
		var growing []*search
		for _, s := range searches {
			grew, err := s.grow(ctx)
			if err != nil {
				return nil, nil, err
			}
			if grew {
				growing = append(growing, s)
			}
		}
		searches = growing
	}
	return nil, nil, nil
}

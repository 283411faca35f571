package gen

import (
	"context"
	"math"

	"isrgrade/cases"
	"isrgrade/reference"
)

// Found is the result of a search for a shortest trace.
type Found struct {
	// Trace is a shortest trace on which the two programs print different output. They differ at
	// its last command, and its replies are those of the first program. Trace is nil if there is no
	// such trace within the limits of the models in Exercise.Search.
	Trace *cases.Trace
	// States counts the pairs of states that were visited, over all models.
	States int
}

// Exists reports whether a trace was found.
func (f *Found) Exists() bool { return f.Trace != nil }

// Shortest finds a shortest trace on which a program with these mistakes prints wrong output. It
// searches the models in exercise.Search, which are versions of the exercise with small numbers. It
// fails only if the context ends.
func Shortest(ctx context.Context, exercise *Exercise, mutations ...reference.Mutation) (Found, error) {
	return ShortestBetween(ctx, exercise, nil, mutations)
}

// ShortestBetween finds a shortest trace on which two programs print different output. The slices a
// and b list the mistakes of the first and the second program. It searches the models in
// exercise.Search. Among equally short traces it prefers the earlier model, and then smaller times
// and numbers. It fails only if the context ends.
//
// The search misses no trace within those models, provided that the track declares correctly which
// fields of its state are times, deadlines and ids. The search relies on this to merge equivalent
// states.
func ShortestBetween(ctx context.Context, exercise *Exercise, a, b []reference.Mutation) (Found, error) {
	var searches []*search
	for i := range exercise.Search {
		searches = append(searches, newSearch(exercise.Model, &exercise.Search[i], a, b, stageLimits{}))
	}
	winner, commands, err := runSearches(ctx, searches, math.MaxInt, math.MaxInt)
	if err != nil {
		return Found{}, err
	}
	var found Found
	if commands != nil {
		simulator := exercise.NewSimulator(a...)
		found.Trace = cases.NewTrace(exercise.Model, winner.model.Config, commands).WithRepliesOf(simulator)
	}
	for _, s := range searches {
		found.States += len(s.nodes)
	}
	return found, nil
}

// runSearches advances all searches in lockstep, by trace length, until one finds a difference, all
// are exhausted, or a limit is reached. It returns the successful search and its trace, if any.
func runSearches(ctx context.Context, searches []*search, maxStates, maxCommands int) (*search, []reference.Command, error) {
	visited := 0
	for length := 1; ; length++ {
		visitedBefore := visited
		for _, s := range searches {
			if commands, err := s.findDifference(ctx); err != nil || commands != nil {
				return s, commands, err
			}
			visited += s.frontierSize()
		}
		if visited == visitedBefore || visited >= maxStates || length >= maxCommands {
			return nil, nil, nil
		}
		for _, s := range searches {
			if err := s.expandFrontier(ctx); err != nil {
				return nil, nil, err
			}
		}
	}
}

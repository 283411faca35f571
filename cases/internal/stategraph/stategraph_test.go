package stategraph

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"testing"
)

// counter counts from 1 to at most 6. Move 0 doubles it and move 1 adds one.
func counter(maxStates int) Model[int, int] {
	return Model[int, int]{
		Start:      1,
		Key:        func(n int) (int, bool) { return n, n <= 6 },
		Successors: func(n int) []int { return []int{2 * n, n + 1} },
		MaxStates:  maxStates,
	}
}

func explore(t *testing.T) *Graph[int, int] {
	t.Helper()
	g, err := Explore(t.Context(), counter(6))
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func TestExploreNumbersStatesBreadthFirst(t *testing.T) {
	g := explore(t)
	if want := []int{1, 2, 4, 3, 5, 6}; !slices.Equal(g.Nodes, want) {
		t.Errorf("nodes are %v, want %v", g.Nodes, want)
	}
	if want := [][]int32{{1, 1}, {2, 3}, {None, 4}, {5, 2}, {None, 5}, {None, None}}; !reflect.DeepEqual(g.Edges, want) {
		t.Errorf("edges are %v, want %v", g.Edges, want)
	}
	if got := g.CountEdges(); got != 8 {
		t.Errorf("%d edges, want 8", got)
	}
	for state, want := range map[int]int32{4: 2, 0: None, 7: None} {
		if got := g.Find(state); got != want {
			t.Errorf("Find(%d) = %d, want %d", state, got, want)
		}
	}
}

func TestExploreStops(t *testing.T) {
	if _, err := Explore(t.Context(), counter(5)); !errors.Is(err, ErrTooLarge) {
		t.Errorf("six states with a limit of five: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Explore(ctx, counter(NoLimit)); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled context: %v", err)
	}
}

func TestShortestPathPrefersEarlierMoves(t *testing.T) {
	g := explore(t)
	for _, test := range []struct {
		from, to int
		want     []int
		found    bool
	}{
		{1, 6, []int{0, 1, 0}, true},
		{3, 5, []int{1, 1}, true},
		{2, 2, nil, true},
		{4, 3, nil, false},
	} {
		got, found := g.ShortestPath(g.Find(test.from), func(state int32) bool { return g.Nodes[state] == test.to })
		if !slices.Equal(got, test.want) || found != test.found {
			t.Errorf("from %d to %d: got %v, %v; want %v, %v", test.from, test.to, got, found, test.want, test.found)
		}
	}
}

func TestCoverageCountsAnEdgeUntilItWasTakenOftenEnough(t *testing.T) {
	g := &Graph[int, int]{Edges: [][]int32{{1, None}, {0}}}
	c := g.NewCoverage(func(to int32) int { return int(to) + 1 }) // twice into 1, once into 0
	if c.IsUncovered(0, 1) || c.Untaken() != 2 {
		t.Fatalf("at the start: IsUncovered(0, 1) = %v, Untaken = %d; want false, 2", c.IsUncovered(0, 1), c.Untaken())
	}
	for i, step := range []struct {
		state           int32
		before, untaken int
		uncovered, done bool
	}{{0, 0, 1, true, false}, {1, 0, 0, false, false}, {1, 1, 0, false, false}, {0, 1, 0, false, true}} {
		before := c.Take(step.state, 0)
		if before != step.before || c.Untaken() != step.untaken || c.Done() != step.done ||
			c.IsUncovered(step.state, 0) != step.uncovered || c.HasUncovered(step.state) != step.uncovered {
			t.Errorf("step %d: Take = %d, coverage %+v; want %+v", i, before, *c, step)
		}
	}
}

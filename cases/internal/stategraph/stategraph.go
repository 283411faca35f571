// Package stategraph enumerates the reachable states of a finite state machine and finds shortest
// paths between them. The exam of each track is a tour of such graphs: a set of traces that takes
// every edge. The inputs that are possible in a state are called its moves, and are numbered from
// 0.
//
// Explore and ShortestPath both search breadth-first and try the moves in order. Changing that
// order would change the traces of every exam.
package stategraph

import (
	"context"
	"errors"
	"math"
	"slices"
)

// None is the index of a state that is not in the graph.
const None int32 = -1

// NoLimit is the MaxStates of a model that is known to be small.
const NoLimit = math.MaxInt32

// ErrTooLarge reports that a model has more than MaxStates states.
var ErrTooLarge = errors.New("the model has too many states")

// Model describes a state machine with states of type S.
type Model[S any, K comparable] struct {
	Start S
	// Key returns a key that is the same for equivalent states. It returns false for a state that
	// is outside the model's bounds.
	Key func(state S) (key K, inside bool)
	// Successors returns the state after each move. It must not modify its argument.
	Successors func(state S) []S
	MaxStates  int
}

// Graph is the reachable part of a Model. States are numbered in order of discovery,
// so the start is 0.
type Graph[S any, K comparable] struct {
	// Nodes holds the first state that was found with each key.
	Nodes []S
	// Edges[state][move] is the next state, or None if the move leaves the model.
	Edges [][]int32

	key     func(S) (K, bool)
	numbers map[K]int32

	// A tour calls ShortestPath thousands of times, and most searches go only a few edges deep. To
	// avoid clearing the visits slice each time, the searches are numbered, and each entry records
	// which search wrote it.
	visits   []visit
	searches int
}

// visit records the edge by which a search first reached a state.
type visit struct {
	search int
	from   int32
	move   int
}

// Explore builds the graph of a model. The error is either ErrTooLarge or ctx.Err().
func Explore[S any, K comparable](ctx context.Context, model Model[S, K]) (*Graph[S, K], error) {
	g := &Graph[S, K]{key: model.Key, numbers: map[K]int32{}}
	g.add(model.Start)
	for from := 0; from < len(g.Nodes); from++ {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		successors := model.Successors(g.Nodes[from])
		edges := make([]int32, len(successors))
		for move, state := range successors {
			edges[move] = g.add(state)
		}
		g.Edges = append(g.Edges, edges)
		if len(g.Nodes) > model.MaxStates {
			return nil, ErrTooLarge
		}
	}
	g.visits = make([]visit, len(g.Nodes))
	return g, nil
}

// add returns the index of a state in g.Nodes, adding the state if it is new.
func (g *Graph[S, K]) add(state S) int32 {
	key, inside := g.key(state)
	if !inside {
		return None
	}
	number, known := g.numbers[key]
	if !known {
		number = int32(len(g.Nodes))
		g.numbers[key] = number
		g.Nodes = append(g.Nodes, state)
	}
	return number
}

// Find returns the index of a state in g.Nodes, or None if the graph does not contain it.
func (g *Graph[S, K]) Find(state S) int32 {
	key, inside := g.key(state)
	if number, known := g.numbers[key]; inside && known {
		return number
	}
	return None
}

// Degree counts the moves from a state that stay inside the model.
func (g *Graph[S, K]) Degree(state int32) int {
	count := 0
	for _, to := range g.Edges[state] {
		if to != None {
			count++
		}
	}
	return count
}

// CountEdges counts the moves from all states that stay inside the model.
func (g *Graph[S, K]) CountEdges() int {
	count := 0
	for state := range g.Edges {
		count += g.Degree(int32(state))
	}
	return count
}

// ShortestPath returns the moves that lead from start to the nearest state for which goal returns
// true. The path is empty if start is such a state. ShortestPath is not safe for concurrent use.
func (g *Graph[S, K]) ShortestPath(start int32, goal func(state int32) bool) (moves []int, found bool) {
	if goal(start) {
		return nil, true
	}
	g.searches++
	g.visits[start] = visit{search: g.searches, from: None}
	for queue := []int32{start}; len(queue) > 0; queue = queue[1:] {
		for move, to := range g.Edges[queue[0]] {
			if to == None || g.visits[to].search == g.searches {
				continue
			}
			g.visits[to] = visit{g.searches, queue[0], move}
			if goal(to) {
				return g.pathTo(to), true
			}
			queue = append(queue, to)
		}
	}
	return nil, false
}

func (g *Graph[S, K]) pathTo(state int32) (moves []int) {
	for v := g.visits[state]; v.from != None; v = g.visits[v.from] {
		moves = append(moves, v.move)
	}
	slices.Reverse(moves)
	return moves
}

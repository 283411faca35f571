package gen

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"isrgrade/cases/internal/stategraph"
)

// graph is the state graph of a bounded model. Its edges are steps: a step is a wait
// followed by a move.
type graph struct {
	*boundedModel
	*stategraph.Graph[stateID, stateID]
	// stateAt[state*Waits+wait] is the state after the wait, in which the program
	// gets the move. moment numbers the distinct ones from 0 to moments-1.
	stateAt []stateID
	moment  []int32
	moments int
	// returns[state] reports whether the start can be reached from the state.
	returns []bool
}

// absent marks a missing state, edge or difference.
const absent = stategraph.None

// newGraph explores the model. It fails if the model is too large.
func newGraph(ctx context.Context, w *boundedModel) (*graph, error) {
	explored, err := stategraph.Explore(ctx, stategraph.Model[stateID, stateID]{
		Start:      w.start(),
		Key:        func(s stateID) (stateID, bool) { return s, s != outside },
		Successors: w.successors,
		MaxStates:  w.MostStates,
	})
	if errors.Is(err, stategraph.ErrTooLarge) {
		return nil, fmt.Errorf("the exam's world %s has more than %d states", w.Name, w.MostStates)
	}
	if err != nil {
		return nil, err
	}
	g := &graph{boundedModel: w, Graph: explored}
	g.numberMoments()
	g.findReturns()
	return g, nil
}

// successors returns the state after each step from s.
func (w *boundedModel) successors(s stateID) []stateID {
	next := make([]stateID, 0, w.steps())
	for wait := range w.Waits {
		s = w.after(s, wait)
		for m := range w.Moves {
			next = append(next, w.then(s, m))
		}
	}
	return next
}

// steps is the number of steps from each state, including impossible ones.
func (w *boundedModel) steps() int { return len(w.Waits) * len(w.Moves) }

func (g *graph) waitOf(step int) int { return step / len(g.Moves) }

func (g *graph) moveOf(step int) int { return step % len(g.Moves) }

func (g *graph) numberMoments() {
	number := map[stateID]int32{}
	for _, s := range g.Nodes {
		for wait := range g.Waits {
			s = g.after(s, wait)
			if number[s] == 0 {
				g.moments++
				number[s] = int32(g.moments)
			}
			g.moment = append(g.moment, number[s]-1)
			g.stateAt = append(g.stateAt, s)
		}
	}
}

// event numbers a step by its moment and move. A program cannot tell apart two steps
// with the same event.
func (g *graph) event(state int32, step int) int32 {
	return g.moment[int(state)*len(g.Waits)+g.waitOf(step)]*int32(len(g.Moves)) + int32(g.moveOf(step))
}

func (g *graph) events() int { return g.moments * len(g.Moves) }

// growth is how far a step moves the anchor.
func (g *graph) growth(state int32, step int) int64 {
	s := g.stateAt[int(state)*len(g.Waits)+g.waitOf(step)]
	return int64(g.grown[int(s)*len(g.Moves)+g.moveOf(step)])
}

// findReturns computes returns by iterating to a fixed point.
func (g *graph) findReturns() {
	g.returns = make([]bool, len(g.Nodes))
	g.returns[0] = true
	for added := true; added; {
		added = false
		for state, edges := range slices.Backward(g.Edges) {
			if !g.returns[state] && slices.ContainsFunc(edges, g.returnsTo) {
				g.returns[state], added = true, true
			}
		}
	}
}

func (g *graph) returnsTo(state int32) bool { return state != absent && g.returns[state] }

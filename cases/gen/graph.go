package gen

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"isrgrade/cases/internal/stategraph"
)

// graph is the state graph of a bounded model, a version of the exercise with finitely many states.
// Each edge is a step: time advances by one of the durations in Waits, and then the program
// receives one of the commands in Moves. A step has the number wait*len(Moves)+move, where wait and
// move are indices into those two lists.
type graph struct {
	*boundedModel
	*stategraph.Graph[stateID, stateID]
	// stateAt[state*len(Waits)+wait] is the state that is reached by waiting, just before the
	// command arrives. Different pairs of a state and a wait can lead to the same result. Each
	// distinct result is called a moment, and the moments are numbered from 0. g.moment is indexed
	// like g.stateAt and holds these numbers, and g.moments counts them.
	stateAt []stateID
	moment  []int32
	moments int
	// returns[state] reports whether some path leads from that state back to the start state.
	returns []bool
}

// absent is the value of a table entry that has no state, edge or pair of states to refer to.
const absent = stategraph.None

// newGraph builds the graph of all reachable states. It fails if there are more than w.MostStates.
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

// steps returns the number of steps from each state, including steps that are invalid there.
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

// event returns a number that identifies what the program experiences in a step: the state that it
// is in once the wait is over, and the command that it then receives. Steps from different states
// can be the same event, and a program cannot tell such steps apart.
func (g *graph) event(state int32, step int) int32 {
	return g.moment[int(state)*len(g.Waits)+g.waitOf(step)]*int32(len(g.Moves)) + int32(g.moveOf(step))
}

func (g *graph) events() int { return g.moments * len(g.Moves) }

// growth returns the number of records by which a step lengthens the log, as measured by the field
// that ExamModel.Anchor selects.
func (g *graph) growth(state int32, step int) int64 {
	s := g.stateAt[int(state)*len(g.Waits)+g.waitOf(step)]
	return int64(g.grown[int(s)*len(g.Moves)+g.moveOf(step)])
}

// findReturns fills in g.returns. It marks states that have an edge to a marked state until no more
// can be marked.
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

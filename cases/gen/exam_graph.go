package gen

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"isrgrade/cases/internal/stategraph"
	"isrgrade/reference"
)

// examGraph is the graph of the states of a [boundedModel] that the correct program can reach.
//
// A node is an index into Nodes, which holds the node's stateID. An edge is a step: time advances
// by one of the durations in Waits, and then the program receives one of the commands in Moves. A
// step has the number wait*len(Moves)+move, where wait and move are indices into those two lists.
// Waits[0] is 0 ms, so for i < len(Moves), step number i is Moves[i] without a wait.
type examGraph struct {
	*boundedModel
	*stategraph.Graph[stateID, stateID]
	// arrivals[node*len(Waits)+wait] is the state that a node is in after Waits[wait] ms.
	arrivals    []arrival
	numArrivals int // the number of distinct arrivals
	// reachesStart reports for each node whether some path leads from it back to startNode.
	reachesStart []bool
}

// arrival is the state in which a command arrives, once the wait before it is over. Waits from
// different nodes can end in the same state.
type arrival struct {
	state  stateID
	number int32 // distinct arrivals are numbered from 0
}

const (
	startNode int32 = 0
	// none stands for a node, a pair of states or an index that does not exist.
	none = stategraph.None
)

// newExamGraph explores a model. It fails if the model exceeds MaxStates, its maximum number of states.
func newExamGraph(ctx context.Context, track *reference.Model, bounds *ExamModel) (*examGraph, error) {
	m, err := newBoundedModel(track, bounds)
	if err != nil {
		return nil, err
	}
	g := &examGraph{boundedModel: m}
	g.Graph, err = stategraph.Explore(ctx, stategraph.Model[stateID, stateID]{
		Start:      m.start(),
		Key:        func(s stateID) (stateID, bool) { return s, s != outOfBounds },
		Successors: g.successors,
		MaxStates:  m.MaxStates,
	})
	if errors.Is(err, stategraph.ErrTooLarge) {
		return nil, fmt.Errorf("the exam's world %s has more than %d states", m.Name, m.MaxStates)
	}
	if err != nil {
		return nil, err
	}
	g.numberArrivals()
	g.markNodesThatReachStart()
	return g, nil
}

// numSteps returns the number of steps from each node, including steps that are invalid there.
func (g *examGraph) numSteps() int { return len(g.Waits) * len(g.Moves) }

func (g *examGraph) waitOf(step int) int { return step / len(g.Moves) }

func (g *examGraph) moveOf(step int) int { return step % len(g.Moves) }

// successors returns the state after each step from s.
func (g *examGraph) successors(s stateID) []stateID {
	next := make([]stateID, 0, g.numSteps())
	for wait := range g.Waits {
		waited := g.afterWait(s, wait)
		for move := range g.Moves {
			next = append(next, g.applyMove(waited, move).next)
		}
	}
	return next
}

func (g *examGraph) numberArrivals() {
	numbers := map[stateID]int32{}
	for _, s := range g.Nodes {
		for wait := range g.Waits {
			waited := g.afterWait(s, wait)
			if _, known := numbers[waited]; !known {
				numbers[waited] = int32(len(numbers))
			}
			g.arrivals = append(g.arrivals, arrival{waited, numbers[waited]})
		}
	}
	g.numArrivals = len(numbers)
}

func (g *examGraph) arrivalOf(node int32, step int) arrival {
	return g.arrivals[int(node)*len(g.Waits)+g.waitOf(step)]
}

// transition returns a number that identifies a step's command and the state after the step's wait. Two steps get the same
// number if both of these are equal, because a program cannot tell such steps apart.
func (g *examGraph) transition(node int32, step int) int32 {
	return g.arrivalOf(node, step).number*int32(len(g.Moves)) + int32(g.moveOf(step))
}

func (g *examGraph) numTransitions() int { return g.numArrivals * len(g.Moves) }

// growth returns the number of records that a step appends to the log.
func (g *examGraph) growth(node int32, step int) int64 {
	return int64(g.applyMove(g.arrivalOf(node, step).state, g.moveOf(step)).growth)
}

// markNodesThatReachStart fills in g.reachesStart by fixed-point iteration.
func (g *examGraph) markNodesThatReachStart() {
	g.reachesStart = make([]bool, len(g.Nodes))
	g.reachesStart[startNode] = true
	for changed := true; changed; {
		changed = false
		for node, successors := range slices.Backward(g.Edges) {
			if !g.reachesStart[node] && slices.ContainsFunc(successors, g.canReachStart) {
				g.reachesStart[node], changed = true, true
			}
		}
	}
}

func (g *examGraph) canReachStart(node int32) bool { return node != none && g.reachesStart[node] }

// commands converts a path from startNode into commands with absolute times and offsets.
func (g *examGraph) commands(steps []int) []reference.Command {
	commands := make([]reference.Command, len(steps))
	var now, logEnd int64
	node := startNode
	for i, step := range steps {
		now += g.Waits[g.waitOf(step)]
		commands[i] = g.command(g.moveOf(step), now, logEnd)
		if g.Allowed != nil { // Allowed may change the command's arguments
			g.load(g.arrivalOf(node, step).state)
			g.Allowed(g.validator, &commands[i])
		}
		logEnd += g.growth(node, step)
		node = g.Edges[node][step]
	}
	numberRequests(g.verbs, commands)
	return commands
}

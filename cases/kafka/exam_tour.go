package kafka

import (
	"context"

	"isrgrade/cases/gen"
	"isrgrade/cases/internal/stategraph"
	"isrgrade/reference/kafka" // the track's rules
)

// This file generates the exam's traces as a transition tour with state verification. The tour makes
// every move (a command, identified by its index in [examModel.moves]) in every state of a model's
// graph. After each it sends a walk: a stored sequence of further moves whose replies would reveal a
// wrong internal state. A state can have several walks, and a move is tested once with each walk of
// the state that it leads to. The tour is greedy: it always goes to the nearest untested move.

// commandsPerTrace is the number of commands after which the exam starts a new trace. The limit
// keeps each run of a program short. It also keeps the leader's log small enough for the tests that
// replay these traces on Apache Kafka's own classes.
const commandsPerTrace = 5_000

// startNode is the index of the start state in the graph.
const startNode = 0

// tour holds the traces of one model while they are generated.
type tour struct {
	gen.OwnTour[kafka.Command] // the result: the traces and their statistics

	model  *examModel
	config *kafka.Config
	graph  *graph
	// walks holds, for each state of the graph, the short sequences of commands that check whether a program is in that
	// state.
	walks    [][]walk
	coverage *stategraph.Coverage
	rand     gen.Rand

	node    int32      // the index of the current state in the graph
	current timedState // the same state, with the actual times, offsets and epochs of the trace
}

func (m *examModel) tour(ctx context.Context) (*tour, error) {
	g, err := m.explore(ctx)
	if err != nil {
		return nil, err
	}
	walks, err := m.loadWalks(g)
	if err != nil {
		return nil, err
	}
	t := &tour{model: m, config: m.config(), graph: g, walks: walks, rand: gen.NewRand(0, 0)} // a fixed seed
	// Each move must be tested once for each walk of the state that it leads to.
	t.coverage = g.NewCoverage(func(to int32) int { return len(walks[to]) })
	for !t.coverage.Done() {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if n := len(t.Traces); n == 0 || len(t.Traces[n-1]) >= commandsPerTrace {
			t.beginTrace()
		}
		path, found := g.ShortestPath(t.node, t.coverage.HasUncovered)
		if !found {
			t.reset()
			continue
		}
		for _, move := range path {
			t.makeMove(move)
		}
		t.testMove(t.pickMove())
	}
	t.States, t.Transitions, t.Untaken = len(g.Nodes), g.CountEdges(), t.coverage.Untaken()
	return t, nil
}

func (t *tour) beginTrace() {
	t.Traces = append(t.Traces, []kafka.Command{t.model.firstCommand()})
	t.node, t.current = startNode, t.model.startState()
}

// reset returns to the start state without ending the trace.
func (t *tour) reset() {
	for _, command := range t.model.resetCommands(&t.current.state) {
		t.emit(command)
	}
	t.node = startNode
}

// emit executes a command on t.current and appends it to the trace.
func (t *tour) emit(move kafka.Command) {
	command, _ := t.current.step(t.config, move)
	last := len(t.Traces) - 1
	t.Traces[last] = append(t.Traces[last], command)
}

// makeMove makes a move from the current state, without counting it as tested.
func (t *tour) makeMove(move int) {
	t.emit(t.model.moves(&t.current.state)[move])
	t.node = t.graph.Edges[t.node][move]
}

// testMove appends a move (one command) to the trace, followed by a walk: commands whose replies show whether the program has
// reached the right state. A state has several walks, so the nth test of a move uses the nth walk of the state that it leads to.
func (t *tour) testMove(move int) {
	timesTested := t.coverage.Take(t.node, move)
	t.makeMove(move)
	t.sendWalk(t.walks[t.node][timesTested])
}

// sendWalk appends the commands of a walk to the trace. It skips a move whose index is beyond the current state's list of
// moves. If the walk ends in a state outside the graph, the tour returns to the start state.
func (t *tour) sendWalk(w walk) {
	for _, move := range w {
		if moves := t.model.moves(&t.current.state); move < len(moves) {
			t.emit(moves[move])
		}
	}
	if t.node = t.graph.Find(t.current); t.node == stategraph.None {
		t.reset()
	}
}

// pickMove returns a random move from the current state that still has to be tested. It prefers a
// move that leads to a state in which there are also moves left to test.
func (t *tour) pickMove() int {
	var untested, preferred []int
	for move, to := range t.graph.Edges[t.node] {
		if !t.coverage.IsUncovered(t.node, move) {
			continue
		}
		untested = append(untested, move)
		if t.coverage.HasUncovered(to) {
			preferred = append(preferred, move)
		}
	}
	if len(preferred) > 0 {
		return t.rand.Pick(preferred)
	}
	return t.rand.Pick(untested)
}

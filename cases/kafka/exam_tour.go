package kafka

import (
	"context"

	"isrgrade/cases/gen"
	"isrgrade/cases/internal/stategraph"
	rules "isrgrade/reference/kafka"
)

// commandsPerTrace is the length at which an exam trace ends. It is small enough that a program
// answers quickly, and that the log stays within the size supported by the tests that compare the
// reference with Kafka's own classes.
const commandsPerTrace = 5_000

// graph is the state graph of one [examModel]. Its edges are called moves: each is one of the
// commands that examModel.moves lists for a state.
type graph struct {
	*stategraph.Graph[moment, string]
	world *examModel
}

// moment is the leader's state together with the current time.
type moment struct {
	state rules.State
	now   int64
}

func (w *examModel) explore(ctx context.Context) (*graph, error) {
	g, err := stategraph.Explore(ctx, stategraph.Model[moment, string]{
		Start:      w.begin(),
		Key:        func(m moment) (string, bool) { return w.stateKey(&m.state, m.now) },
		Successors: w.successors,
		MaxStates:  stategraph.NoLimit,
	})
	if err != nil {
		return nil, err
	}
	return &graph{g, w}, nil
}

func (w *examModel) begin() moment {
	right := rules.Right()
	begin := moment{state: right.Begin(w.config())}
	begin.take(w.config(), w.first())
	return begin
}

func (w *examModel) successors(from moment) []moment {
	moves := w.moves(&from.state)
	next := make([]moment, len(moves))
	for i, move := range moves {
		next[i] = moment{from.state.Clone(), from.now}
		next[i].take(w.config(), move)
	}
	return next
}

// take executes a command whose Time is the delay since the previous command. It returns the
// command with its absolute time.
func (m *moment) take(c *rules.Config, move rules.Command) rules.Command {
	right := rules.Right()
	m.now += move.Time
	move.Time = m.now
	right.Step(c, &m.state, move, &rules.Reply{})
	return move
}

// tour writes exam traces that take every transition of the graph. To check that a transition left
// the program in the right state, the tour follows it with a walk, a precomputed sequence of
// commands whose replies would reveal a wrong state. A state can have several walks, so each
// transition is taken once for each walk of the state that it leads to.
type tour struct {
	*graph
	gen.OwnTour[rules.Command]
	walks    [][]walk // the walks of each state, from exam_walks.txt
	config   *rules.Config
	random   gen.Chance
	coverage *stategraph.Coverage

	at      int32  // the current state in the graph
	current moment // the same state, with the actual times, offsets and epochs of the trace
}

func (w *examModel) tour(ctx context.Context) (*tour, error) {
	g, err := w.explore(ctx)
	if err != nil {
		return nil, err
	}
	walks, err := w.walksOf(g)
	if err != nil {
		return nil, err
	}
	t := &tour{graph: g, walks: walks, config: w.config(), random: gen.NewChance(0, 0)}
	t.coverage = g.NewCoverage(func(to int32) int { return len(walks[to]) })
	for !t.coverage.Done() {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if n := len(t.Traces); n == 0 || len(t.Traces[n-1]) >= commandsPerTrace {
			t.beginTrace()
		}
		path, found := t.ShortestPath(t.at, t.coverage.HasDue)
		if !found {
			t.reset()
			continue
		}
		for _, move := range path {
			t.take(move)
		}
		t.cover(t.pickMove())
	}
	t.States, t.Transitions, t.Untaken = len(g.Nodes), g.CountEdges(), t.coverage.Untaken()
	return t, nil
}

func (t *tour) beginTrace() {
	t.Traces = append(t.Traces, []rules.Command{t.world.first()})
	t.at, t.current = 0, t.world.begin()
}

// reset returns to the start state without ending the trace.
func (t *tour) reset() {
	for _, command := range t.world.resetCommands(&t.current.state) {
		t.emit(command)
	}
	t.at = 0
}

// emit applies a move and appends it to the trace.
func (t *tour) emit(move rules.Command) {
	last := len(t.Traces) - 1
	t.Traces[last] = append(t.Traces[last], t.current.take(t.config, move))
}

// take follows an edge of the graph.
func (t *tour) take(move int) {
	t.emit(t.world.moves(&t.current.state)[move])
	t.at = t.Edges[t.at][move]
}

// cover takes a transition and follows it with the next walk that has not been used after this
// transition.
func (t *tour) cover(move int) {
	times := t.coverage.Take(t.at, move)
	t.take(move)
	t.follow(t.walks[t.at][times])
}

// follow appends the moves of a walk to the trace, skipping any that do not exist in the state
// reached. If the walk ends outside the graph, follow returns to the start state.
func (t *tour) follow(moves walk) {
	for _, move := range moves {
		if possible := t.world.moves(&t.current.state); move < len(possible) {
			t.emit(possible[move])
		}
	}
	if t.at = t.Find(t.current); t.at == stategraph.None {
		t.reset()
	}
}

// pickMove picks at random a transition from the current state that must still be taken. It prefers
// transitions that lead to a state where more remain to be taken.
func (t *tour) pickMove() int {
	var all, preferred []int
	for move, to := range t.Edges[t.at] {
		if !t.coverage.Due(t.at, move) {
			continue
		}
		all = append(all, move)
		if t.coverage.HasDue(to) {
			preferred = append(preferred, move)
		}
	}
	if len(preferred) > 0 {
		return gen.Pick(t.random, preferred)
	}
	return gen.Pick(t.random, all)
}

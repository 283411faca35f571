package kafka

import (
	"context"

	"isrgrade/cases/gen"
	"isrgrade/cases/internal/stategraph"
	rules "isrgrade/reference/kafka"
)

// commandsPerTrace is the number of commands after which the exam starts a new trace. The limit
// keeps each run of a program short. It also keeps the leader's log small enough for the tests that
// replay these traces on Apache Kafka's own classes.
const commandsPerTrace = 5_000

// graph is the state graph of one [examModel], a version of the exercise with finitely many states.
// A move is one of the commands that [examModel.moves] lists for a state, and is identified by its
// index in that list. Each move is one edge of the graph.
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

// tour writes exam traces that make every move in every state of the graph. To check that a move
// left the program in the right state, the tour then sends a walk: a precomputed sequence of
// further moves whose replies would reveal a wrong state. One walk may not reveal every kind of
// wrong state, so a state can have several walks. Each move is therefore tested once with each walk
// of the state that it leads to.
type tour struct {
	*graph
	gen.OwnTour[rules.Command]
	walks    [][]walk // the walks of each state, from exam_walks.txt
	config   *rules.Config
	random   gen.Rand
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
	t := &tour{graph: g, walks: walks, config: w.config(), random: gen.NewRand(0, 0)}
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

// emit executes a command on t.current and appends the command to the trace.
func (t *tour) emit(move rules.Command) {
	last := len(t.Traces) - 1
	t.Traces[last] = append(t.Traces[last], t.current.take(t.config, move))
}

// take makes a move from the current state, without counting the move as tested.
func (t *tour) take(move int) {
	t.emit(t.world.moves(&t.current.state)[move])
	t.at = t.Edges[t.at][move]
}

// cover tests a move. It makes the move, and then sends the first walk of the resulting state that
// has not yet been sent after this move.
func (t *tour) cover(move int) {
	times := t.coverage.Take(t.at, move)
	t.take(move)
	t.follow(t.walks[t.at][times])
}

// follow appends the moves of a walk to the trace. It skips a move whose index is out of range for
// the current state. If the walk ends in a state that is not in the graph, the method also appends
// commands that lead back to the start state.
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

// pickMove returns a random move from the current state that still has to be tested. It prefers a
// move that leads to a state in which there are also moves left to test.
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

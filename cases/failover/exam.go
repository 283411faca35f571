package failover

import (
	"context"

	"isrgrade/cases/gen"
	"isrgrade/cases/internal/stategraph"
	"isrgrade/reference"
	"isrgrade/reference/failover" // the track's rules
)

// The exam is a transition tour: its traces take every transition of a few bounded models, versions
// of the exercise with finitely many states. Records and epochs only grow, so no transition leads back
// to the start state. A trace therefore consists of rounds. Each round walks from the start state
// through transitions that have not been taken yet. It then reveals the state that STATUS does not
// print, and resets the partition (see exam_round.go).
//
// After a reset, the partition differs from the start state only in its epoch, the names of its
// records and its list of lost records. None of these affects a decision in a later round, so the
// next round can treat the partition as being in the start state.
//
// The exam cannot find bugs that need more records, epochs or brokers than these models have, or
// two bugs that hide each other.

// roundsPerTrace limits the rounds in one exam trace. A round takes some transitions from the start state and then returns
// to it. Each round adds to the list of lost records, and every STATUS prints the whole list.
const roundsPerTrace = 100

// exam returns the exam models in the form that package gen takes.
func exam() []gen.ExamModel {
	toGeneric := func(s step) reference.Command { return failover.ToGeneric(s.command) }
	var models []gen.ExamModel
	for _, m := range examModels() {
		generate := func(ctx context.Context) (gen.TourStats, [][]reference.Command, error) {
			t, err := m.tour(ctx)
			if err != nil {
				return gen.TourStats{}, nil, err
			}
			return t.Stats(m.name), t.Commands(toGeneric), nil
		}
		models = append(models, gen.ExamModel{
			Name: m.name, Config: failover.Header(m.config), Intro: "the world " + m.name, Tour: generate,
		})
	}
	return models
}

// node is a vertex of the state graph. It holds a state of the partition and the number of records
// that were produced to reach that state.
type node struct {
	state    failover.State
	produced int
}

// explore builds the model's state graph. A state has one edge for each command that m.moves allows in it.
func (m *boundedModel) explore(ctx context.Context) (*stategraph.Graph[node, string], error) {
	correct := failover.CorrectRules()
	successors := func(from node) []node {
		moves := m.moves(&from.state, from.produced)
		next := make([]node, len(moves))
		for i, command := range moves {
			next[i] = node{from.state.Clone(), from.produced}
			if command.Kind == failover.Produce {
				next[i].produced++
			}
			correct.Step(&m.config, &next[i].state, command, &reference.Reply{})
		}
		return next
	}
	key := func(n node) (key string, inBounds bool) {
		return failover.Key(&m.config, &n.state) + string(rune(n.produced)), true
	}
	return stategraph.Explore(ctx, stategraph.Model[node, string]{
		Start:      node{state: failover.Begin(&m.config)},
		Key:        key,
		Successors: successors,
		MaxStates:  stategraph.NoLimit,
	})
}

// step is one command of an exam trace. If the command is a transition of the state graph, the step
// also records which one.
type step struct {
	command failover.Command
	from    int32 // the index of the state in the graph, or noEdge
	edge    int   // the index among that state's edges, or noEdge
}

// noEdge marks a command that is not a transition of the graph.
const noEdge = -1

// tour writes traces that take every transition of a bounded model.
type tour struct {
	gen.OwnTour[step] // the result: the traces and their statistics

	graph        *stategraph.Graph[node, string]
	model        *boundedModel
	coverage     *stategraph.Coverage
	distance     []int     // for each state, the distance to the nearest untaken transition
	predecessors [][]int32 // for each state, the states that have a transition to it

	position int32          // the index of the current state in the graph
	current  failover.State // the same state, with the actual epochs and record names of the trace
	produced int            // the number of records produced in this trace
	round    int            // the number of rounds begun in this trace
	rules    failover.Rules
	reply    reference.Reply
}

// unreachable is the value of tour.distance for a state from which no untaken transition can be reached. It is larger than
// the distance between any two states of a model.
const unreachable = 64

func (m *boundedModel) tour(ctx context.Context) (*tour, error) {
	g, err := m.explore(ctx)
	if err != nil {
		return nil, err
	}
	t := newTour(m, g)
	for !t.coverage.Done() {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		t.beginRound()
		t.walk()
		t.exposeHiddenState()
		t.reset()
	}
	t.States, t.Transitions, t.Untaken = len(g.Nodes), g.CountEdges(), t.coverage.Untaken()
	return t, nil
}

func newTour(m *boundedModel, g *stategraph.Graph[node, string]) *tour {
	n := len(g.Nodes)
	t := &tour{graph: g, model: m, rules: failover.CorrectRules(), distance: make([]int, n), predecessors: make([][]int32, n)}
	t.coverage = g.NewCoverage(stategraph.Once)
	for state, edges := range g.Edges {
		for _, to := range edges {
			t.predecessors[to] = append(t.predecessors[to], int32(state))
		}
	}
	for state, edges := range g.Edges {
		if len(edges) == 0 {
			t.updateDistances(int32(state))
		}
	}
	return t
}

func (t *tour) beginRound() {
	if len(t.Traces) == 0 || t.round == roundsPerTrace {
		t.Traces = append(t.Traces, nil)
		t.current, t.produced, t.round = failover.Begin(&t.model.config), 0, 0
	}
	t.position = 0 // the start state
	t.round++
}

// walk takes transitions until no untaken one can be reached, and sends STATUS after each new one. It
// stops early rather than change the leader after a new transition, because the change would erase
// the effects of that transition before they were checked.
func (t *tour) walk() {
	tookNew := false
	for t.distance[t.position] < unreachable {
		edge := t.nextEdge()
		if tookNew && t.changesEpoch(edge) {
			return
		}
		isNew := t.coverage.IsUncovered(t.position, edge)
		t.take(edge)
		if isNew {
			tookNew = true
			t.send(failover.Command{Kind: failover.Status})
		}
	}
}

func (t *tour) changesEpoch(edge int) bool {
	return t.graph.Nodes[t.graph.Edges[t.position][edge]].state.Epoch != t.graph.Nodes[t.position].state.Epoch
}

// nextEdge returns the transition to take from the current state, as an index into that state's edges.
// It prefers an untaken transition that keeps the leader, then any untaken transition, and then a
// transition that leads closer to an untaken one.
func (t *tour) nextEdge() int {
	epochChange, approach := noEdge, noEdge
	for edge, to := range t.graph.Edges[t.position] {
		switch untaken := t.coverage.IsUncovered(t.position, edge); {
		case untaken && !t.changesEpoch(edge):
			return edge
		case untaken:
			epochChange = edge
		case t.distance[to] < t.distance[t.position]:
			approach = edge
		}
	}
	if epochChange != noEdge {
		return epochChange
	}
	return approach
}

// updateDistances recomputes t.distance, the distance to the nearest untaken transition, for a state that has no untaken
// transition of its own left. If the distance grows, the states that lead to this one are updated in turn.
func (t *tour) updateDistances(state int32) {
	for changed := []int32{state}; len(changed) > 0; {
		state, changed = changed[len(changed)-1], changed[:len(changed)-1]
		nearest := unreachable
		for _, to := range t.graph.Edges[state] {
			nearest = min(nearest, t.distance[to]+1)
		}
		if !t.coverage.HasUncovered(state) && nearest > t.distance[state] {
			t.distance[state] = nearest
			changed = append(changed, t.predecessors[state]...)
		}
	}
}

// take follows a transition from the current state.
func (t *tour) take(edge int) {
	from := &t.graph.Nodes[t.position]
	t.emit(step{t.model.moves(&from.state, from.produced)[edge], t.position, edge})
	if timesBefore := t.coverage.Take(t.position, edge); timesBefore == 0 && !t.coverage.HasUncovered(t.position) {
		t.updateDistances(t.position)
	}
	t.position = t.graph.Edges[t.position][edge]
}

// send emits a command that is not a transition of the graph.
func (t *tour) send(command failover.Command) { t.emit(step{command, noEdge, noEdge}) }

// emit sets a command's time and record name, applies it and appends it to the trace.
func (t *tour) emit(s step) {
	if s.command.Kind == failover.Produce {
		s.command.Record = failover.Record(t.produced)
		t.produced++
	}
	s.command.Time = int64(len(t.Traces[len(t.Traces)-1]))
	t.rules.Step(&t.model.config, &t.current, s.command, &t.reply)
	t.reply.Reset()
	t.Traces[len(t.Traces)-1] = append(t.Traces[len(t.Traces)-1], s)
}

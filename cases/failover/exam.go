package failover

import (
	"context"

	"isrgrade/cases/gen"
	"isrgrade/cases/internal/stategraph"
	"isrgrade/reference"
	rules "isrgrade/reference/failover"
)

// The exam takes every transition of the handout's four smallest bounded models. Records
// and epochs only grow, so no path leads back to the start, and a trace works in rounds.
// A round walks from the start while it finds untaken transitions, exposes the hidden
// state, and then resets the partition. The reset state differs from the start only in
// the epoch, the record names and the lost records, which no rule compares with anything
// in a later round.
//
// The exam does not test what needs more records, epochs or brokers than these models
// have, or two faults that hide each other.

// roundsPerTrace bounds the list of lost records, which every STATUS prints.
const roundsPerTrace = 100

func examWorlds() []gen.ExamWorld {
	uniform := func(s step) reference.Command { return rules.Uniform(s.command) }
	var all []gen.ExamWorld
	for _, w := range worlds()[:4] {
		all = append(all, gen.OwnWorld(w.name, rules.Header(w.config), w.ownTour, uniform))
	}
	return all
}

func (w *world) ownTour(ctx context.Context) (gen.OwnTour[step], error) {
	t, err := w.tour(ctx)
	if err != nil {
		return gen.OwnTour[step]{}, err
	}
	return t.OwnTour, nil
}

// node is a state and the number of records produced on the way to it.
type node struct {
	state    rules.State
	produced int
}

func (w *world) explore(ctx context.Context) (*stategraph.Graph[node, string], error) {
	right := rules.Right()
	successors := func(from node) []node {
		moves := w.moves(&from.state, from.produced)
		next := make([]node, len(moves))
		for i, command := range moves {
			next[i] = node{from.state.Clone(), from.produced}
			if command.Kind == rules.Produce {
				next[i].produced++
			}
			right.Step(&w.config, &next[i].state, command, &reference.Reply{})
		}
		return next
	}
	return stategraph.Explore(ctx, stategraph.Model[node, string]{
		Start:      node{state: rules.Begin(&w.config)},
		Key:        func(n node) (string, bool) { return rules.Key(&w.config, &n.state) + string(rune(n.produced)), true },
		Successors: successors,
		MaxStates:  stategraph.NoLimit,
	})
}

// moves returns the model's commands in a state, except STATUS, which changes nothing.
func (w *world) moves(state *rules.State, produced int) []rules.Command {
	var all []rules.Command
	w.each(state, produced, func(command rules.Command) { all = append(all, command) })
	return all
}

// step is one command of the tour and the transition that it takes, if any.
type step struct {
	command rules.Command
	from    int32 // state in the graph, or noEdge
	edge    int   // index into Edges[from], or noEdge
}

const noEdge = -1

// tour writes traces that take every transition of a bounded model.
type tour struct {
	*stategraph.Graph[node, string]
	gen.OwnTour[step]
	world        *world
	coverage     *stategraph.Coverage
	distance     []int     // by state: edges to the nearest state with an untaken transition
	predecessors [][]int32 // by state

	at       int32       // the current state in the graph
	current  rules.State // the same state with the trace's epochs and records
	produced int         // records in this trace
	round    int         // rounds in this trace
	tookNew  bool        // this round took a transition for the first time
	rules    rules.Rules
	reply    reference.Reply
}

// unreachable exceeds the distance between any two states.
const unreachable = 64

func (w *world) tour(ctx context.Context) (*tour, error) {
	g, err := w.explore(ctx)
	if err != nil {
		return nil, err
	}
	t := newTour(w, g)
	for !t.coverage.Done() {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		t.beginRound()
		for t.distance[t.at] < unreachable && t.walk() {
		}
		t.exposeHiddenState()
		t.reset()
	}
	t.States, t.Transitions, t.Untaken = len(g.Nodes), g.CountEdges(), t.coverage.Untaken()
	return t, nil
}

func newTour(w *world, g *stategraph.Graph[node, string]) *tour {
	n := len(g.Nodes)
	t := &tour{Graph: g, world: w, rules: rules.Right(), distance: make([]int, n), predecessors: make([][]int32, n)}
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
		t.current, t.produced, t.round = rules.Begin(&t.world.config), 0, 0
	}
	t.at, t.tookNew = 0, false
	t.round++
}

// walk takes an untaken transition followed by a STATUS, or moves towards the nearest
// one. It returns false instead if a change of leader would erase the effects of a
// transition that this round took for the first time.
func (t *tour) walk() bool {
	edge := t.nextEdge()
	if t.changesEpoch(edge) && t.tookNew {
		return false
	}
	isNew := t.coverage.Due(t.at, edge)
	t.take(edge)
	if isNew {
		t.tookNew = true
		t.do(rules.Command{Kind: rules.Status})
	}
	return true
}

func (t *tour) changesEpoch(edge int) bool {
	return t.Nodes[t.Edges[t.at][edge]].state.Epoch != t.Nodes[t.at].state.Epoch
}

// nextEdge prefers untaken transitions, and among them those that keep the leader.
func (t *tour) nextEdge() int {
	changing, towards := noEdge, noEdge
	for edge, to := range t.Edges[t.at] {
		switch due := t.coverage.Due(t.at, edge); {
		case due && !t.changesEpoch(edge):
			return edge
		case due:
			changing = edge
		case t.distance[to] < t.distance[t.at]:
			towards = edge
		}
	}
	if changing != noEdge {
		return changing
	}
	return towards
}

// updateDistances raises the distance of a state that has no untaken transition left,
// and propagates the change to its predecessors.
func (t *tour) updateDistances(state int32) {
	for changed := []int32{state}; len(changed) > 0; {
		state, changed = changed[len(changed)-1], changed[:len(changed)-1]
		nearest := unreachable
		for _, to := range t.Edges[state] {
			nearest = min(nearest, t.distance[to]+1)
		}
		if !t.coverage.HasDue(state) && nearest > t.distance[state] {
			t.distance[state] = nearest
			changed = append(changed, t.predecessors[state]...)
		}
	}
}

// take follows an edge from the current state.
func (t *tour) take(edge int) {
	from := &t.Nodes[t.at]
	t.emit(step{t.world.moves(&from.state, from.produced)[edge], t.at, edge})
	if t.coverage.Take(t.at, edge) == 0 && !t.coverage.HasDue(t.at) {
		t.updateDistances(t.at)
	}
	t.at = t.Edges[t.at][edge]
}

// do emits a command that is not a transition of the graph.
func (t *tour) do(command rules.Command) { t.emit(step{command, noEdge, noEdge}) }

// emit sets a command's time and record name, applies it and appends it to the trace.
func (t *tour) emit(s step) {
	if s.command.Kind == rules.Produce {
		s.command.Record = rules.Record(t.produced)
		t.produced++
	}
	s.command.Time = int64(len(t.Traces[len(t.Traces)-1]))
	t.rules.Step(&t.world.config, &t.current, s.command, &t.reply)
	t.reply.Reset()
	t.Traces[len(t.Traces)-1] = append(t.Traces[len(t.Traces)-1], s)
}

// exposeHiddenState reveals what STATUS does not print: how a broker went down, the
// follower LEOs that the leader knows, the waiting requests and the start of the epoch.
// If the ISR has followers it produces first, because their next fetch overwrites the
// LEO that the leader knew.
func (t *tour) exposeHiddenState() {
	t.startAll()
	t.do(rules.Command{Kind: rules.Status})
	first := t.current.ISRSize() > 1
	if first {
		t.do(rules.Command{Kind: rules.Produce})
	}
	t.showEpochStart()
	if !first {
		t.do(rules.Command{Kind: rules.Produce})
	}
	for range 2 {
		t.fetchAll()
	}
	t.do(rules.Command{Kind: rules.Status})
}

// showEpochStart restarts a follower at the offsets where the start of the epoch
// decides whether it joins the ISR.
func (t *tour) showEpochStart() {
	follower := t.current.First(func(b *rules.Broker) bool { return b.Up && b != t.leading() })
	if t.leading() == nil || follower == rules.Nobody {
		return
	}
	t.do(rules.Command{Kind: rules.Fetch, Broker: follower})
	t.do(rules.Command{Kind: rules.Status})
	for _, offset := range []int{t.leading().LEO(), max(t.current.Start, t.leading().HW), t.leading().HW} {
		t.fetchTwice(follower)
		lost := max(0, t.current.Brokers[follower].LEO()-offset)
		t.do(rules.Command{Kind: rules.Crash, Broker: follower, Lost: lost})
		t.do(rules.Command{Kind: rules.Start, Broker: follower})
		t.do(rules.Command{Kind: rules.Fetch, Broker: follower})
		t.do(rules.Command{Kind: rules.Status})
	}
}

func (t *tour) fetchTwice(follower int) {
	for range 2 {
		t.do(rules.Command{Kind: rules.Fetch, Broker: follower})
	}
}

// leading returns the leader, or nil.
func (t *tour) leading() *rules.Broker {
	if !t.current.HasLeader() {
		return nil
	}
	return &t.current.Brokers[t.current.Leader]
}

func (t *tour) startAll() {
	for i := range t.current.Brokers {
		if !t.current.Brokers[i].Up {
			t.do(rules.Command{Kind: rules.Start, Broker: i})
		}
	}
}

func (t *tour) fetchAll() {
	for i := range t.current.Brokers {
		if t.current.HasLeader() && i != t.current.Leader && t.current.Brokers[i].Up {
			t.do(rules.Command{Kind: rules.Fetch, Broker: i})
		}
	}
}

// reset empties all logs, puts every broker into the ISR and elects the first of REPLICAS.
func (t *tour) reset() {
	t.startAll()
	for i := range t.current.Brokers {
		t.do(rules.Command{Kind: rules.Crash, Broker: i, Lost: t.current.Brokers[i].LEO()})
	}
	t.startAll()
	t.fetchAll()
	t.do(rules.Command{Kind: rules.ElectPreferred})
	t.fetchAll()
	t.do(rules.Command{Kind: rules.Status})
}

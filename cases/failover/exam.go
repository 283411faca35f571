package failover

import (
	"context"

	"isrgrade/cases/gen"
	"isrgrade/cases/internal/stategraph"
	"isrgrade/reference"
	rules "isrgrade/reference/failover"
)

// The exam takes every transition of the four smallest bounded models that the exercise's handout
// describes. (A bounded model limits the brokers, records and epochs so that there are finitely
// many states.) Records and epochs only grow, so no transition leads back to the start state. A
// trace therefore consists of rounds. Each round walks from the start state through transitions
// that have not been taken yet, sends commands that reveal the state that STATUS does not print,
// and then resets the partition.
//
// After a reset, the partition differs from the start state only in its epoch, the names of its
// records and its list of lost records. None of these affects a decision in a later round, so the
// next round can treat the partition as being in the start state.
//
// The exam cannot find bugs that need more records, epochs or brokers than these models have, or
// two bugs that hide each other.

// roundsPerTrace limits the rounds in one trace. Each round adds to the list of lost records, and
// every STATUS prints the whole list.
const roundsPerTrace = 100

func examWorlds() []gen.ExamModel {
	uniform := func(s step) reference.Command { return rules.Uniform(s.command) }
	var all []gen.ExamModel
	for _, w := range worlds()[:4] {
		all = append(all, gen.CustomModel(w.name, rules.Header(w.config), w.ownTour, uniform))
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

// node is a vertex of the state graph. It holds a state of the partition and the number of records
// that were produced to reach that state.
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

// step is one command of an exam trace. If the command is a transition of the state graph, the step
// also records which one.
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
	distance     []int     // for each state, the distance to the nearest untaken transition
	predecessors [][]int32 // for each state, the states that have a transition to it

	at       int32       // the current state in the graph
	current  rules.State // the same state, with the actual epochs and record names of the trace
	produced int         // the number of records produced in this trace
	round    int         // the number of rounds begun in this trace
	tookNew  bool        // whether this round has taken a previously untaken transition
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

// walk takes one transition: an untaken one if possible, followed by a STATUS, and otherwise one
// that leads towards the nearest untaken one. It does nothing and returns false if the transition
// would change the leader after this round has taken a new transition, because the change would
// erase the effects of that new transition before they were checked.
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

// nextEdge returns the transition to take from the current state, as an index into t.Edges[t.at].
// It prefers an untaken transition that keeps the leader, then any untaken transition, and then a
// transition that leads closer to an untaken one.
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

// take follows a transition from the current state.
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

// exposeHiddenState sends commands whose replies depend on the state that STATUS does not print:
// how a broker went down, the log end offset (LEO) that the leader has recorded for each follower,
// the waiting requests, and the offset at which the epoch began. If the ISR contains followers, it
// produces a record before any of them fetches, because a fetch would overwrite the recorded LEO.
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

// showEpochStart tests whether the program knows the offset at which the current epoch began. A
// follower must reach that offset to join the ISR, so the function restarts a follower with logs of
// several lengths and lets it try to join each time.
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

// reset empties all logs, puts every broker into the ISR, and elects the first broker of the
// REPLICAS header line.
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

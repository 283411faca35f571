package gen

import (
	"context"
	"fmt"
	"slices"

	"isrgrade/cases/internal/stategraph"
)

// tour generates the exam's traces as a greedy transition tour with fault simulation. It walks
// through an [examGraph] until it has taken every step (a wait followed by a command) from every
// node, and has exposed the required share of faults.
//
// A [fault] is a possible bug that leaves a program's state wrong after one transition. Taking the
// transition triggers the fault. It is then pending: the tour follows the pair of the correct state
// and the faulty program's state through a [pairAutomaton], until their replies differ, which
// exposes the fault.
//
// tour_score.go rates the possible steps, tour_choose.go chooses one, and tour_step.go takes it.
type tour struct {
	graph     *examGraph
	pairs     *pairAutomaton
	faults    *faultCoverage
	edges     *stategraph.Coverage
	numTraces int // the number of traces that have been started

	// The trace that is being generated.
	node      int32 // the current node
	steps     []int
	logLength int64
	pending   []faultGroup
	target    pairID // the pair whose faults the tour has set out to expose, or none
	idleSteps int    // the number of steps since a fault was last exposed

	stronglyConnected bool    // whether every node has a path back to the start
	distanceToWork    []int32 // for each node, a lower bound on the steps to an untaken step or an untested fault
	// outcomeScores holds the score that one pending fault earns for each pair of states and step, indexed like pairs.next.
	outcomeScores []int32
	stepScores    []int32 // the score of each step from the current node

	spareGroups []faultGroup // the previous value of pending, reused as a buffer
	groupIndex  []int32      // for each pair, the index of its group in pending, or none; see addPending
}

// faultGroup holds the pending faults that have led to the same pair of states.
type faultGroup struct {
	pair   pairID
	faults []fault
}

func newTour(g *examGraph) *tour {
	pairs := newPairAutomaton(g)
	return &tour{
		graph: g,
		pairs: pairs,
		// PerMille is the share of the faults, in thousandths, that the exam must expose.
		faults:            newFaultCoverage(pairs, g.PerMille),
		edges:             g.NewCoverage(stategraph.Once),
		stronglyConnected: !slices.Contains(g.reachesStart, false),
		distanceToWork:    make([]int32, len(g.Nodes)),
		outcomeScores:     scoreOutcomes(pairs),
		stepScores:        make([]int32, g.numSteps()),
		groupIndex:        slices.Repeat([]int32{none}, len(pairs.pairs)),
	}
}

func (t *tour) done() bool { return t.edges.Done() && t.faults.needed <= 0 }

// successor returns the node to which a step leads from the current one, or none.
func (t *tour) successor(step int) int32 { return t.graph.Edges[t.node][step] }

// nextTrace returns the steps of one more trace. It walks from the start for about maxSteps steps,
// or until it can reach nothing that remains to be covered. It fails if the context ends or the
// model is invalid.
func (t *tour) nextTrace(ctx context.Context, maxSteps int) ([]int, error) {
	t.restart()
	if err := t.takeOpeningSteps(); err != nil {
		return nil, err
	}
	t.numTraces++
	for len(t.steps) < maxSteps && !t.done() && !t.isStuck() {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		step := t.chooseStep()
		if step == noStep {
			break
		}
		t.take(step)
	}
	return t.steps, nil
}

func (t *tour) restart() {
	for _, group := range t.pending {
		t.faults.abandon(group.faults)
	}
	t.node, t.steps, t.logLength = startNode, nil, 0
	t.pending, t.target, t.idleSteps = nil, none, 0
}

// isStuck reports whether the trace can reach neither the start nor a step that was never taken.
func (t *tour) isStuck() bool {
	return !t.graph.canReachStart(t.node) && t.stepTowardsUntaken() == noStep
}

// numRandomSteps is the number of random steps with which a trace begins.
const numRandomSteps = 8

// takeOpeningSteps begins a trace with random steps, so that each trace tests the nearly empty log
// differently. It then appends records until the log is long enough for every command of the model,
// since commands refer to offsets some distance behind the end of the log.
func (t *tour) takeOpeningSteps() error {
	g, random := t.graph, NewRand(0, uint64(t.numTraces)) // a fixed seed, with one stream for each trace
	for range numRandomSteps {
		if step := t.randomStep(random); step != noStep {
			t.take(step)
		}
	}
	appendStep, minLength := g.Opening, g.Length
	for t.logLength < minLength {
		if t.successor(appendStep) == none || g.growth(t.node, appendStep) <= 0 {
			return fmt.Errorf("the exam's world %s: move %d, its Opening, does not grow the log at %d of its Length %d; choose a move that always does",
				g.Name, appendStep, t.logLength, minLength)
		}
		t.take(appendStep)
	}
	return nil
}

// randomStep draws a step whose offsets exist in the log and after which the start is still
// reachable. It returns noStep if there is none.
func (t *tour) randomStep(random Rand) int {
	g := t.graph
	allowed := func(step int) bool {
		return g.canReachStart(t.successor(step)) && g.minLogLength(g.moveOf(step)) <= t.logLength
	}
	if !slices.ContainsFunc(indices(g.numSteps()), allowed) {
		return noStep
	}
	for {
		if step := random.Below(g.numSteps()); allowed(step) {
			return step
		}
	}
}

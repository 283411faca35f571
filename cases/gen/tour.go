package gen

import (
	"context"
	"fmt"

	"isrgrade/cases/internal/stategraph"
)

// tour generates exam traces by walking through the state graph of a bounded model. It goes on
// until it has taken every step (a wait followed by a command) from every state, and has exposed
// the required share of faults.
//
// A fault is a possible bug in a program: one particular transition leaves one field of the
// program's state wrong. The fault is exposed when a later reply differs from the correct one. When
// the walk takes a transition, the faults of that transition that have not been exposed become
// alive. For each alive fault the walk tracks a difference, which is the pair of the correct state
// and the state that the faulty program would be in.
//
// The walk greedily takes the step with the best score. If it exposes nothing for a while, it picks
// one difference and follows a shortest path to a reply that reveals it, so that no fault is put
// off forever.
type tour struct {
	*differences
	*faultCoverage
	coverage *stategraph.Coverage
	worth    []int32 // the score of each entry of differences.after
	// near[n] has the same layout as differences.visible, but marks only the faults that a reply
	// can expose in n steps at the earliest.
	near [][]uint64

	state   int32
	alive   []group
	spare   []group // the previous value of t.alive, reused as a buffer
	walked  []int   // the steps of the current trace
	length  int64   // the number of records appended in the current trace
	traces  int     // the number of traces begun so far
	pursued int32   // the difference that the walk has picked to reveal next, or absent
	idle    int     // steps since a fault was exposed

	// far[state] is a lower bound on the distance from that state to one that still has an untaken
	// step or a fault to trigger.
	far     []int32
	oneWay  bool    // some states have no path back to the start
	scores  []int32 // the score of each step from the current state
	groupAt []int32 // for each difference, 1 + the index of its group in t.alive, or 0
}

// group holds the faults that have led to the same difference.
type group struct {
	difference int32
	faults     []fault
}

// patience is the number of steps in a row that may expose no fault before the walk picks one
// difference and heads for a reply that reveals it.
const patience = 20

// A step scores exposedWorth for each fault that it exposes, and newWorth if it has never been
// taken. It also scores worthAway[n] for each fault that it leaves n steps away from being exposed.
// The values were tuned to make the tours short.
const exposedWorth, newWorth = 100, 60

var worthAway = [...]int32{0, 80, 50, 30, 15, 10, 5, 3, 2}

func newTour(d *differences, perMille int) *tour {
	t := &tour{
		differences:   d,
		faultCoverage: newFaultCoverage(d, perMille),
		coverage:      d.NewCoverage(stategraph.Once),
		pursued:       absent,
		far:           make([]int32, len(d.Nodes)),
		oneWay:        d.isOneWay(),
		scores:        make([]int32, d.steps()),
		groupAt:       make([]int32, len(d.pairs)),
	}
	t.rateSteps()
	t.sortSlots()
	return t
}

func (t *tour) rateSteps() {
	t.worth = make([]int32, len(t.after))
	for i, after := range t.after {
		switch after {
		case shown:
			t.worth[i] = exposedWorth
		case gone:
		default:
			t.worth[i] = worthAway[t.distance(after)]
		}
	}
}

func (t *tour) sortSlots() {
	for range worthAway {
		t.near = append(t.near, make([]uint64, len(t.visible)))
	}
	for i, difference := range t.single {
		if difference != absent {
			state, slot := i/len(t.slots), i%len(t.slots)
			t.near[t.distance(difference)][state*t.differences.words+slot/wordBits] |= 1 << (slot % wordBits)
		}
	}
}

// distance returns the number of steps until a reply can show the difference, capped at
// the last index of worthAway.
func (t *tour) distance(difference int32) int {
	return min(int(t.away[difference]), len(worthAway)-1)
}

// trace returns the steps of one more trace. It walks from the start state for about limit steps,
// or until it can reach nothing that remains to be covered. It fails if the context ends or the
// model is invalid.
func (t *tour) trace(ctx context.Context, limit int) ([]int, error) {
	if err := t.begin(); err != nil {
		return nil, err
	}
	for len(t.walked) < limit && !t.done() && !t.stranded() {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		step := t.choose()
		if step < 0 {
			break // no step leads to more work
		}
		t.walk(step)
	}
	return t.walked, nil
}

func (t *tour) done() bool { return t.coverage.Done() && t.wanted <= 0 }

func (t *tour) begin() error {
	for _, g := range t.alive {
		t.retire(g.faults)
	}
	t.alive, t.walked, t.pursued, t.idle = nil, nil, absent, 0
	t.state, t.length = 0, 0
	chance := NewRand(0, uint64(t.traces))
	t.traces++
	return t.open(chance)
}

// open begins a trace with random steps, so that each trace tests the nearly empty log differently.
// It then appends records until the log is long enough for every command of the model, since
// commands refer to offsets some distance behind the end of the log.
func (t *tour) open(c Rand) error {
	const steps = 8
	for range steps {
		if step, found := t.anyStep(c); found {
			t.walk(step)
		}
	}
	for t.length < t.Length {
		opening := t.Opening // with no wait, a step's number equals its index in Moves
		if t.to(opening) == absent || t.growth(t.state, opening) <= 0 {
			return fmt.Errorf("the exam's world %s: move %d, its Opening, does not grow the log at %d of its Length %d; choose a move that always does",
				t.Name, opening, t.length, t.Length)
		}
		t.walk(opening)
	}
	return nil
}

// anyStep picks a random step after which the start is still reachable, if there is one.
func (t *tour) anyStep(c Rand) (step int, found bool) {
	allowed := func(step int) bool { return t.returnsTo(t.to(step)) && t.behind(t.moveOf(step)) <= t.length }
	for candidate := range t.steps() {
		found = found || allowed(candidate)
	}
	for found {
		if step = c.Below(t.steps()); allowed(step) {
			break
		}
	}
	return step, found
}

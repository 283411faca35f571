package gen

import (
	"context"
	"fmt"

	"isrgrade/cases/internal/stategraph"
)

// tour walks a bounded model until it has taken every step from every state and has
// exposed the required share of faults.
//
// A fault is an event after which one field of the hidden state is wrong. When the walk
// meets an event, the event's unexposed faults become alive, and the walk tracks the
// difference that each would make until a reply shows it. The walk is greedy. When it
// exposes nothing for a while, it pursues one difference along a shortest path to a reply
// that shows it, so that no fault starves.
type tour struct {
	*differences
	*faultCoverage
	coverage *stategraph.Coverage
	worth    []int32    // parallel to after: the score of each outcome
	near     [][]uint64 // near[distance][state*words:]: the visible slots at this distance

	state   int32
	alive   []group
	spare   []group // the previous step's alive, reused as a buffer
	walked  []int   // steps of this trace
	length  int64   // how far the anchor has moved in this trace
	traces  int     // begun so far
	pursued int32   // the difference that the walk is committed to, or absent
	idle    int     // steps since a fault was exposed

	far     []int32 // see head
	oneWay  bool    // see graph.isOneWay
	scores  []int32 // of each step, see score
	groupAt []int32 // see join
}

// group holds the faults that have led to the same difference.
type group struct {
	difference int32
	faults     []fault
}

// patience is how many steps may expose no fault before the walk pursues a difference.
const patience = 20

// The scores of an exposed fault, of an untaken step, and (worthAway) of a fault by its
// distance from being exposed. They were tuned for the shortest tours.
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

// trace walks from the start for about limit steps, or until no reachable work is left.
// It fails if the context ends or the model is invalid.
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
	chance := NewChance(0, uint64(t.traces))
	t.traces++
	return t.open(chance)
}

// open begins a trace with random steps, so that each trace tests the nearly empty log
// differently. It then grows the log until every offset that a step fetches exists.
func (t *tour) open(c Chance) error {
	const steps = 8
	for range steps {
		if step, found := t.anyStep(c); found {
			t.walk(step)
		}
	}
	for t.length < t.Length {
		opening := t.Opening // a step without a wait has the number of its move
		if t.to(opening) == absent || t.growth(t.state, opening) <= 0 {
			return fmt.Errorf("the exam's world %s: move %d, its Opening, does not grow the log at %d of its Length %d; choose a move that always does",
				t.Name, opening, t.length, t.Length)
		}
		t.walk(opening)
	}
	return nil
}

// anyStep picks a random step after which the start is still reachable, if there is one.
func (t *tour) anyStep(c Chance) (step int, found bool) {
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

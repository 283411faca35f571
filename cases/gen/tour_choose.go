package gen

import (
	"math"
	"math/bits"
	"slices"
)

// choose returns the next step of the exam trace, or -1 if there is none. It normally takes the
// step with the best score. If no step makes progress, or none has exposed a fault for a while, it
// heads for a reply that exposes an alive fault, one that the trace has triggered but not yet
// revealed. If no fault is alive, it heads for a state with an untaken step or a fault to
// trigger. See [tour] for an overview.
func (t *tour) choose() int {
	t.score()
	if t.pursued == absent && (t.idle < patience || len(t.alive) == 0) {
		if step, score := t.best(t.possible); score > t.aliveWorth() {
			return step
		}
	}
	if t.pursued == absent && len(t.alive) > 0 {
		t.pursued = t.nearest()
	}
	if t.pursued != absent {
		step, _ := t.best(t.pursues)
		return step
	}
	return t.head()
}

// aliveWorth returns the current score of the alive faults.
func (t *tour) aliveWorth() int32 {
	sum := int32(0)
	for _, g := range t.alive {
		sum += int32(len(g.faults)) * worthAway[t.distance(g.difference)]
	}
	return sum
}

// score fills in t.scores for the steps from the current state. A step earns points for the faults
// that it exposes, keeps alive or triggers, and for never having been taken before.
func (t *tour) score() {
	clear(t.scores)
	for _, g := range t.alive {
		weight := int32(len(g.faults))
		row := t.worth[int(g.difference)*t.steps():]
		for step := range t.scores {
			t.scores[step] += weight * row[step]
		}
	}
	for step := range t.scores {
		if to := t.to(step); to != absent {
			t.scores[step] += t.promise(step, to)
		}
	}
}

func (t *tour) to(step int) int32 { return t.Edges[t.state][step] }

func (t *tour) promise(step int, to int32) int32 {
	sum := int32(0)
	if t.coverage.Due(t.state, step) {
		sum = newWorth
	}
	event := t.event(t.state, step)
	for word := range t.differences.words {
		fresh := t.fresh(event, word, t.visibleAt(to, word))
		if fresh == 0 {
			continue
		}
		for distance := 1; distance < len(t.near); distance++ {
			sum += worthAway[distance] * int32(bits.OnesCount64(fresh&t.near[distance][int(to)*t.differences.words+word]))
		}
	}
	return sum
}

// best returns the first allowed step with the highest score.
func (t *tour) best(allowed func(step int) bool) (best int, score int32) {
	best, score = -1, -1
	for step, s := range t.scores {
		if s > score && t.to(step) != absent && allowed(step) {
			best, score = step, s
		}
	}
	return best, score
}

func (t *tour) possible(int) bool { return true }

// pursues reports whether the step helps to expose t.pursued, a difference between the correct state
// and a faulty one. It helps if the two states reply differently, or will do so in fewer steps.
func (t *tour) pursues(step int) bool {
	after := t.row(int(t.pursued))[step]
	return after == shown || after >= 0 && t.away[after] > 0 && t.away[after] < t.away[t.pursued]
}

// nearest looks at the faults that are triggered but not yet revealed, and returns the difference
// between correct and faulty state that can be exposed in the fewest steps.
func (t *tour) nearest() int32 {
	return slices.MinFunc(t.alive, func(a, b group) int {
		return int(t.away[a.difference]) - int(t.away[b.difference])
	}).difference
}

// head returns a step towards the nearest state that has work left, meaning an untaken step or a
// fault to trigger. It is called when the current state has no work left.
//
// For each state, t.far holds a lower bound on the distance to such a state. Finished work stays
// finished, so the distances only grow and old bounds remain valid. Each call raises the bound of
// the current state, using the bounds of its successors.
func (t *tour) head() int {
	if t.oneWay {
		return t.towardsUntaken()
	}
	nearest := int32(math.MaxInt32)
	for step := range t.steps() {
		if to := t.to(step); to != absent && to != t.state {
			nearest = min(nearest, t.far[to])
		}
	}
	t.far[t.state] = max(t.far[t.state], nearest+1)
	step, _ := t.best(func(step int) bool { return t.to(step) != t.state && t.far[t.to(step)] == nearest })
	return step
}

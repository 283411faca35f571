package gen

import (
	"math"
	"math/bits"
	"slices"
)

// choose returns the next step, or -1 if there is none.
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

// score rates every step by the faults that it keeps alive, exposes or activates, and by
// whether it is untaken.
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

// pursues reports whether the step brings the pursued difference closer to being shown.
func (t *tour) pursues(step int) bool {
	after := t.row(int(t.pursued))[step]
	return after == shown || after >= 0 && t.away[after] > 0 && t.away[after] < t.away[t.pursued]
}

// nearest returns the alive difference that can be shown soonest.
func (t *tour) nearest() int32 {
	return slices.MinFunc(t.alive, func(a, b group) int {
		return int(t.away[a.difference]) - int(t.away[b.difference])
	}).difference
}

// head picks a step from a state without work towards the nearest state with work. far
// holds a lower bound on that distance for each state. Work only decreases, so the bounds
// only grow, and they are updated as the walk passes.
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

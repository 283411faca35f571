package gen

import (
	"cmp"
	"math"
	"slices"
)

// This file chooses the next step of a [tour], the walk through a state graph that generates the
// exam. A step is a wait followed by a command. The tour has two kinds of work: to take every step from
// every node, and to expose simulated faults. A fault is pending once it has made a program's state
// wrong, and exposed once the correct and the wrong state print different replies (are separated).

// noStep means that no suitable step exists.
const noStep = -1

// maxIdleSteps limits how long the tour puts off pending faults. After this many steps in a row that expose no fault, it
// stops taking the step with the best score and follows a shortest path that exposes a pending fault.
const maxIdleSteps = 20

// chooseStep returns the next step, or noStep. It uses the first strategy that applies:
//  1. Greedily take the step with the best score, if that makes progress.
//  2. If faults are pending, make the one that is closest to being exposed the target, and follow a
//     shortest path to a reply that exposes it.
//  3. Move towards a node that has work left.
func (t *tour) chooseStep() int {
	t.scoreSteps()
	overdue := len(t.pending) > 0 && t.idleSteps >= maxIdleSteps
	if t.target == none && !overdue {
		step := t.bestStep(func(int) bool { return true })
		if step != noStep && t.stepScores[step] > t.currentScore() {
			return step
		}
	}
	if t.target == none && len(t.pending) > 0 {
		t.target = t.closestPendingPair()
	}
	switch {
	case t.target != none:
		return t.bestStep(t.approachesTarget)
	case t.stronglyConnected: // every node is reachable from every other
		return t.stepTowardsWork()
	default:
		// The untaken steps and untested faults may be unreachable from here, and stepTowardsWork would then wander forever.
		return t.stepTowardsUntaken()
	}
}

// bestStep returns the first of the valid, allowed steps that have the highest score, or noStep.
func (t *tour) bestStep(allowed func(step int) bool) int {
	best, bestScore := noStep, int32(-1)
	for step, score := range t.stepScores {
		if score > bestScore && t.successor(step) != none && allowed(step) {
			best, bestScore = step, score
		}
	}
	return best
}

// closestPendingPair returns the pair of correct and wrong state of the pending fault that can be
// exposed in the fewest steps.
func (t *tour) closestPendingPair() pairID {
	distance := t.pairs.distance
	closest := slices.MinFunc(t.pending, func(a, b faultGroup) int { return cmp.Compare(distance[a.pair], distance[b.pair]) })
	return closest.pair
}

// approachesTarget reports whether a step exposes the faults that the tour is pursuing (t.target), or reduces the number of
// steps that are needed to expose them.
func (t *tour) approachesTarget(step int) bool {
	next, distance := t.pairs.successors(t.target)[step], t.pairs.distance
	return next == separated || t.pairs.isSeparable(next) && distance[next] < distance[t.target]
}

// stepTowardsWork returns a step towards a node that has work left, given that the current node has
// none. It uses learning real-time A* (LRTA*), which is much cheaper than a search for each step.
//
// For each node, t.distanceToWork holds a lower bound on the distance to work. Finished work stays
// finished, so old bounds remain valid. Each call moves to a successor with the lowest bound, and
// raises the bound of the current node accordingly.
func (t *tour) stepTowardsWork() int {
	lowest := int32(math.MaxInt32)
	for _, to := range t.graph.Edges[t.node] {
		if to != none && to != t.node {
			lowest = min(lowest, t.distanceToWork[to])
		}
	}
	t.distanceToWork[t.node] = max(t.distanceToWork[t.node], lowest+1)
	return t.bestStep(func(step int) bool {
		to := t.successor(step)
		return to != t.node && t.distanceToWork[to] == lowest
	})
}

// stepTowardsUntaken returns the first step of a shortest path that ends with a step that was never
// taken. It returns noStep if no such step is reachable.
func (t *tour) stepTowardsUntaken() int {
	if path, _ := t.graph.ShortestPath(t.node, t.edges.HasUncovered); len(path) > 0 {
		return path[0]
	}
	for step := range t.graph.numSteps() {
		if t.edges.IsUncovered(t.node, step) {
			return step
		}
	}
	return noStep
}

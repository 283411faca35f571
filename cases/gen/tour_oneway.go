package gen

import "slices"

// In a one-way model the start cannot be reached from every state. There a trace ends
// when no untaken step is reachable, and the next one begins at the start.

func (g *graph) isOneWay() bool { return slices.Contains(g.returns, false) }

// stranded reports whether neither the start nor an untaken step is reachable.
func (t *tour) stranded() bool { return !t.returns[t.state] && t.towardsUntaken() < 0 }

// towardsUntaken returns the first step of a shortest path that ends with an untaken
// step, or -1 if none is reachable.
func (t *tour) towardsUntaken() int {
	path, _ := t.ShortestPath(t.state, t.coverage.HasDue)
	if len(path) > 0 {
		return path[0]
	}
	for step := range t.steps() {
		if t.coverage.Due(t.state, step) {
			return step
		}
	}
	return -1
}

package gen

import "slices"

// A model is one-way if some of its states have no path back to the start state. An exam trace can
// get stuck in such a model. The trace then ends once it can reach no edge of the state graph that
// is still untaken, and the next trace begins at the start state again.

func (g *graph) isOneWay() bool { return slices.Contains(g.returns, false) }

// stranded reports whether the trace is stuck: it can reach neither the start state nor an untaken
// edge.
func (t *tour) stranded() bool { return !t.returns[t.state] && t.towardsUntaken() < 0 }

// towardsUntaken returns the first edge of a shortest path that ends with an untaken edge, or -1 if
// none is reachable.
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

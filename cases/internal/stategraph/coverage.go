package stategraph

// Coverage records which edges of a graph a tour has taken. An edge is due until it has
// been taken as often as required.
type Coverage struct {
	edges    [][]int32
	required func(to int32) int
	times    [][]int32 // by state and move
	due      []int     // by state: the number of its due edges
	dueTotal int
	untaken  int
}

// Once is the requirement of a tour that takes every edge at least once.
func Once(int32) int { return 1 }

// NewCoverage returns the coverage of a tour that has not begun. required returns how
// often each edge into a state must be taken, which is at least once.
func (g *Graph[S, K]) NewCoverage(required func(to int32) int) *Coverage {
	c := &Coverage{edges: g.Edges, required: required, untaken: g.CountEdges()}
	c.dueTotal = c.untaken
	for state, edges := range g.Edges {
		c.times = append(c.times, make([]int32, len(edges)))
		c.due = append(c.due, g.Degree(int32(state)))
	}
	return c
}

// Take records that the tour took an edge, and returns how often it had done so before.
func (c *Coverage) Take(state int32, move int) int {
	before := int(c.times[state][move])
	c.times[state][move]++
	if before == 0 {
		c.untaken--
	}
	if before+1 == c.required(c.edges[state][move]) {
		c.due[state]--
		c.dueTotal--
	}
	return before
}

// Due reports whether a move stays inside the model and must still be taken.
func (c *Coverage) Due(state int32, move int) bool {
	to := c.edges[state][move]
	return to != None && int(c.times[state][move]) < c.required(to)
}

// HasDue reports whether any edge from a state is due.
func (c *Coverage) HasDue(state int32) bool { return c.due[state] > 0 }

// Done reports whether no edge is due.
func (c *Coverage) Done() bool { return c.dueTotal == 0 }

// Untaken returns the number of edges that were never taken.
func (c *Coverage) Untaken() int { return c.untaken }

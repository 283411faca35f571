package stategraph

// Coverage records which edges of a graph have been taken by a tour, a walk that is meant to take
// every edge. An edge is uncovered until it has been taken as often as required.
type Coverage struct {
	edges          [][]int32
	required       func(to int32) int
	times          [][]int32 // times[state][move] is how often that edge has been taken
	uncovered      []int     // for each state, the number of uncovered edges that leave it
	totalUncovered int
	untaken        int
}

// Once can be passed to NewCoverage to require that every edge be taken once.
func Once(int32) int { return 1 }

// NewCoverage returns a Coverage in which no edge has been taken. required returns how often each
// edge into a state has to be taken, which must be at least once.
func (g *Graph[S, K]) NewCoverage(required func(to int32) int) *Coverage {
	c := &Coverage{edges: g.Edges, required: required, untaken: g.CountEdges()}
	c.totalUncovered = c.untaken
	for state, edges := range g.Edges {
		c.times = append(c.times, make([]int32, len(edges)))
		c.uncovered = append(c.uncovered, g.Degree(int32(state)))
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
		c.uncovered[state]--
		c.totalUncovered--
	}
	return before
}

// IsUncovered reports whether the edge g.Edges[state][move] exists and has not yet been taken as often as
// required.
func (c *Coverage) IsUncovered(state int32, move int) bool {
	to := c.edges[state][move]
	return to != None && int(c.times[state][move]) < c.required(to)
}

// HasUncovered reports whether any edge from a state is uncovered.
func (c *Coverage) HasUncovered(state int32) bool { return c.uncovered[state] > 0 }

// Done reports whether no edge is uncovered.
func (c *Coverage) Done() bool { return c.totalUncovered == 0 }

// Untaken returns the number of edges that were never taken.
func (c *Coverage) Untaken() int { return c.untaken }

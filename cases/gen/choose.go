package gen

import "slices"

// selection greedily picks the traces of a suite from a pool of candidates. It compares the correct
// program and one program for each mistake. Each pick is the trace that tells apart the most pairs
// of programs that have printed the same on all earlier picks.
type selection struct {
	pool   []candidate
	taken  []int // indices in pool, in the order of picking
	groups groups
	picked []bool // picked[i] reports whether pool[i] has been picked
	times  []int  // times[m] is the number of picked traces that expose mistake m
}

func (c *selection) restart(programs int) {
	c.taken, c.groups = nil, together(programs)
	c.picked, c.times = make([]bool, len(c.pool)), make([]int, programs-1)
}

// takeBest picks candidates until no candidate tells another pair of programs apart, or until the
// number of picks reaches limit.
func (c *selection) takeBest(limit int) {
	for len(c.taken) < limit {
		best, found := c.best()
		if !found {
			return
		}
		c.take(best)
	}
}

func (c *selection) take(i int) {
	c.taken = append(c.taken, i)
	c.picked[i] = true
	c.groups = c.groups.split(c.pool[i].prints)
	for m := range c.times {
		if c.pool[i].exposes(m) {
			c.times[m]++
		}
	}
}

// best returns the first candidate that distinguishes the most new pairs, if any does.
func (c *selection) best() (best int, found bool) {
	fewest := c.groups.pairs()
	finer := make(groups, len(c.groups))
	for i := range c.pool {
		if pairs := c.groups.splitInto(finer, c.pool[i].prints); pairs < fewest {
			best, fewest, found = i, pairs, true
		}
	}
	return best, found
}

// complete reports whether every two programs print different output on some picked trace.
func (c *selection) complete() bool { return len(c.groups) > 0 && c.groups.pairs() == 0 }

// dropNeedless removes each picked trace without which the remaining traces still tell the same
// pairs of programs apart.
func (c *selection) dropNeedless() {
	want := c.groups.pairs()
	needed := c.taken
	for i := len(needed) - 1; i >= 0; i-- {
		others := slices.Delete(slices.Clone(needed), i, i+1)
		if c.pairsLeftBy(others) == want {
			needed = others
		}
	}
	c.restart(len(c.groups))
	for _, i := range needed {
		c.take(i)
	}
}

func (c *selection) pairsLeftBy(taken []int) int {
	left := together(len(c.groups))
	for _, i := range taken {
		left = left.split(c.pool[i].prints)
	}
	return left.pairs()
}

// takeForLeastExposed picks one more candidate, preferring a candidate that exposes the mistake
// that the fewest picked traces expose. It returns false if no unused candidate exposes any
// mistake.
func (c *selection) takeForLeastExposed() bool {
	for _, m := range c.leastExposedFirst() {
		for i := range c.pool {
			if !c.picked[i] && c.pool[i].exposes(m) {
				c.take(i)
				return true
			}
		}
	}
	return false
}

// leastExposedFirst orders the mistakes by how many picks expose them.
func (c *selection) leastExposedFirst() []int {
	order := make([]int, len(c.times))
	for m := range order {
		order[m] = m
	}
	slices.SortStableFunc(order, func(a, b int) int { return c.times[a] - c.times[b] })
	return order
}

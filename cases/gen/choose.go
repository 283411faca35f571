package gen

import "slices"

// selection greedily picks candidates for a suite: each pick is the one that
// distinguishes the most pairs of programs.
type selection struct {
	pool   []candidate
	taken  []int // indices in pool, in the order of picking
	groups groups
	picked []bool // by index in pool
	times  []int  // by mistake, how many picks expose it
}

func (c *selection) restart(programs int) {
	c.taken, c.groups = nil, together(programs)
	c.picked, c.times = make([]bool, len(c.pool)), make([]int, programs-1)
}

// takeBest picks candidates until none distinguishes another pair, or limit are picked.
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

// complete reports whether all programs are distinguished.
func (c *selection) complete() bool { return len(c.groups) > 0 && c.groups.pairs() == 0 }

// dropNeedless drops each pick that the others make redundant.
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

// takeForLeastExposed picks the first unused candidate that exposes the least exposed
// mistake. It returns false if no unused candidate exposes anything.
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

package vary

import (
	"cmp"
	"math"
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/cases/limits"
)

// This file has a second way to vary times and offsets, for long traces. There the method of axis.go fails, because its
// points are too many for solving equations, or so close together that none can move.
//
// The method here distinguishes positions (points in time, and offsets) from lengths (timeouts, and numbers of
// records). A correct program compares positions, such as a time with a deadline, but never two lengths. So only the
// positions need to keep their order, and each length is recomputed as the distance between its start and its end.
// Every condition is then a bound on the difference between the shifts of two points, and the work is proportional to
// the size of the trace.

// A bound is the condition low <= shift(to) - shift(from) <= high, where from and to are indexes into positions.points,
// and shift is the amount by which a variation moves a point. A long trace has several bounds for each command, so the
// fields are small; no shift exceeds maxShift.
type bound struct{ from, to, low, high int32 }

// positions holds the points in time of a trace, or its offsets, and the bounds within which a variation may move them.
// Points whose distance must not change form a group, which moves as a whole.
type positions struct {
	points []int64 // the values in ascending order; the first is 0
	group  []int32 // for each point, the index of the lowest point of its group
	bounds []bound // between the lowest points of different groups, sorted by bound.to, which is never 0
}

// endOf returns n.Base + n.Value, such as the deadline of a timeout or the offset after some appended records. If the
// sum overflows int64, it returns n.Base.
func endOf(n limits.Number) int64 {
	if n.Value > math.MaxInt64-n.Base {
		return n.Base
	}
	return n.Base + n.Value
}

// newPositions returns the positions and their bounds for the numbers of one quantity in a trace. The argument limit is
// the greatest value that the handout allows. The values in the trace's header are kept fixed.
func newPositions(numbers []limits.Number, limit int64) *positions {
	points := []int64{0}
	for _, n := range numbers {
		_, end, _ := fixedSpan(n, numbers[0])
		points = append(points, n.Base, endOf(n), end)
	}
	p := &positions{points: distinct(points)}
	p.formGroups(numbers, limit)
	return p
}

// fixedSpan returns two positions whose distance is a value of the header, if the number n has such a pair. The
// argument first is the first number of the same quantity.
func fixedSpan(n, first limits.Number) (start, end int64, isFixed bool) {
	switch {
	case n.InHeader:
		return 0, n.Value, true
	case first.InHeader && n.Name == string(limits.Time): // a duration in the header is added to every time
		return n.Value, endOf(limits.Number{Base: n.Value, Value: first.Value}), true
	}
	return 0, 0, false
}

// eachBound calls take for each bound between the points.
func (p *positions) eachBound(numbers []limits.Number, limit int64, take func(bound)) {
	for _, n := range numbers {
		if start, end, isFixed := fixedSpan(n, numbers[0]); isFixed {
			take(bound{from: p.index(start), to: p.index(end)})
		}
		if n.Base != 0 {
			down, up := shiftRange(n.Value, limit)
			take(bound{p.index(n.Base), p.index(endOf(n)), int32(down), int32(up)})
		}
	}
	for i := int32(1); int(i) < len(p.points); i++ {
		down, up := shiftRange(p.points[i], limit)
		take(bound{0, i, int32(down), int32(up)})
		neighbors := bound{from: i - 1, to: i}
		if gap := p.points[i] - p.points[i-1]; gap > 1 {
			neighbors.low, neighbors.high = int32(max(2-gap, -2*maxShift)), 2*maxShift
		}
		take(neighbors)
	}
}

func (p *positions) index(point int64) int32 {
	i, _ := slices.BinarySearch(p.points, point)
	return int32(i)
}

// formGroups fills p.group and p.bounds. Two points whose bound allows only one value (low == high) must move together,
// so it joins them into a group, by union-find. It then stores each bound between different groups in both directions.
func (p *positions) formGroups(numbers []limits.Number, limit int64) {
	p.group = make([]int32, len(p.points))
	for i := range p.group {
		p.group[i] = int32(i)
	}
	find := func(i int32) int32 {
		for p.group[i] != i {
			p.group[i] = p.group[p.group[i]]
			i = p.group[i]
		}
		return i
	}
	p.eachBound(numbers, limit, func(b bound) {
		if b.low == b.high {
			from, to := find(b.from), find(b.to)
			p.group[max(from, to)] = min(from, to)
		}
	})
	for i := range p.group {
		p.group[i] = find(int32(i))
	}
	p.bounds = make([]bound, 0, 3*len(p.points))
	p.eachBound(numbers, limit, func(b bound) {
		from, to := p.group[b.from], p.group[b.to]
		for _, directed := range [...]bound{{from, to, b.low, b.high}, {to, from, -b.high, -b.low}} {
			if from != to && directed.to != 0 {
				p.bounds = append(p.bounds, directed)
			}
		}
	})
	slices.SortFunc(p.bounds, func(a, b bound) int { return cmp.Compare(a.to, b.to) })
}

// walk shifts each group of points by a random amount within its bounds, except for the group of the point 0, which
// stays. It returns the resulting change for each number of the trace, or nil if no point has moved.
func (p *positions) walk(random gen.Rand) shifter {
	shifts := make([]int32, len(p.points))
	for range sweeps {
		for rest := p.bounds; len(rest) > 0; {
			group, low, high := rest[0].to, int32(-maxShift), int32(maxShift)
			for ; len(rest) > 0 && rest[0].to == group; rest = rest[1:] {
				b := rest[0]
				low, high = max(low, shifts[b.from]+b.low), min(high, shifts[b.from]+b.high)
			}
			shifts[group] = int32(random.Between(int(low), int(high)))
		}
	}
	if slices.Min(shifts) == slices.Max(shifts) {
		return nil
	}
	return func(n limits.Number) int64 {
		return int64(shifts[p.group[p.index(endOf(n))]] - shifts[p.group[p.index(n.Base)]])
	}
}

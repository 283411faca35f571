package vary

import (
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
// and shift is the amount by which a variation moves a point.
type bound struct {
	from, to  int
	low, high int64
}

// positions holds the points in time of a trace, or its offsets, and the bounds within which a variation may move them.
// Points whose distance must not change form a group, which moves as a whole.
type positions struct {
	points []int64   // the values in ascending order; the first is 0
	group  []int     // for each point, the index of the lowest point of its group
	bounds [][]bound // at the index of a group's lowest point, the bounds between that group and others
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
	var spans [][2]int64 // pairs of positions whose distance must stay
	for _, n := range numbers {
		points = append(points, n.Base, endOf(n))
		header := numbers[0]
		if n.InHeader {
			spans = append(spans, [2]int64{0, n.Value})
		} else if header.InHeader && n.Name == string(limits.Time) { // a duration in the header is added to every time
			end := endOf(limits.Number{Base: n.Value, Value: header.Value})
			points, spans = append(points, end), append(spans, [2]int64{n.Value, end})
		}
	}
	p := &positions{points: distinct(points)}
	var bounds []bound
	for _, span := range spans {
		bounds = append(bounds, bound{from: p.index(span[0]), to: p.index(span[1])})
	}
	for _, n := range numbers {
		if n.Base != 0 {
			down, up := shiftRange(n.Value, limit)
			bounds = append(bounds, bound{p.index(n.Base), p.index(endOf(n)), down, up})
		}
	}
	for i := 1; i < len(p.points); i++ {
		down, up := shiftRange(p.points[i], limit)
		neighbors := bound{from: i - 1, to: i}
		if gap := p.points[i] - p.points[i-1]; gap > 1 {
			neighbors.low, neighbors.high = max(2-gap, -2*maxShift), 2*maxShift
		}
		bounds = append(bounds, bound{0, i, down, up}, neighbors)
	}
	p.formGroups(bounds)
	return p
}

func (p *positions) index(point int64) int {
	i, _ := slices.BinarySearch(p.points, point)
	return i
}

// formGroups fills p.group and p.bounds. Two points whose bound allows only one value (low == high) must move together,
// so it joins them into a group, by union-find. It then stores each bound between different groups with both of those
// groups.
func (p *positions) formGroups(bounds []bound) {
	p.group = make([]int, len(p.points))
	for i := range p.group {
		p.group[i] = i
	}
	find := func(i int) int {
		for p.group[i] != i {
			p.group[i] = p.group[p.group[i]]
			i = p.group[i]
		}
		return i
	}
	for _, b := range bounds {
		if b.low == b.high {
			from, to := find(b.from), find(b.to)
			p.group[max(from, to)] = min(from, to)
		}
	}
	for i := range p.group {
		p.group[i] = find(i)
	}
	p.bounds = make([][]bound, len(p.points))
	for _, b := range bounds {
		if from, to := p.group[b.from], p.group[b.to]; from != to {
			p.bounds[to] = append(p.bounds[to], bound{from, to, b.low, b.high})
			p.bounds[from] = append(p.bounds[from], bound{to, from, -b.high, -b.low})
		}
	}
}

// walk shifts each group of points by a random amount within its bounds, except for the group of the point 0, which
// stays. It returns the resulting change for each number of the trace, or nil if no point has moved.
func (p *positions) walk(random gen.Rand) shifter {
	shifts := make([]int64, len(p.points))
	for range sweeps {
		for i := 1; i < len(shifts); i++ {
			if p.group[i] != i {
				continue
			}
			low, high := int64(-maxShift), int64(maxShift)
			for _, b := range p.bounds[i] {
				low, high = max(low, shifts[b.from]+b.low), min(high, shifts[b.from]+b.high)
			}
			shifts[i] = int64(random.Between(int(low), int(high)))
		}
	}
	if slices.Min(shifts) == slices.Max(shifts) {
		return nil
	}
	return func(n limits.Number) int64 {
		return shifts[p.group[p.index(endOf(n))]] - shifts[p.group[p.index(n.Base)]]
	}
}

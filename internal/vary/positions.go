package vary

import (
	"math"
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/internal/limits"
)

// In a long trace, the points of axis.go are too many for its equations, or so close together that none can move. But a right
// program compares only positions, such as a time with a deadline, and never two lengths, such as two timeouts or two numbers
// of records. So this file puts only the positions on the axis, and a length becomes the distance between its two ends. Each
// condition is then a bound on the shifts of two points, and the work is proportional to the size of the trace.

// A bound says that the shift of the point to, minus that of the point from, is between low and high.
type bound struct {
	from, to  int
	low, high int64
}

// positions holds the points of one quantity, in groups that must move together.
type positions struct {
	points []int64   // in ascending order, from 0
	group  []int     // for each point, the lowest point of its group
	bounds [][]bound // for the lowest point of each group, the bounds between that group and others
}

// endOf returns the position at which a number ends, or its base if that is beyond 64 bits.
func endOf(n limits.Number) int64 {
	if n.Value > math.MaxInt64-n.Base {
		return n.Base
	}
	return n.Base + n.Value
}

// newPositions returns the positions of the numbers. Those of the header never move.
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
			down, up := leeway(n.Value, limit)
			bounds = append(bounds, bound{p.index(n.Base), p.index(endOf(n)), down, up})
		}
	}
	for i := 1; i < len(p.points); i++ {
		down, up := leeway(p.points[i], limit)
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

// formGroups joins the points whose bound leaves no room, by union-find, and gives each group its other bounds.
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

// walk moves each group, except that of 0, to a random place within its bounds. It returns nil if no point has moved.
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

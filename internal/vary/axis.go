package vary

import (
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/internal/limits"
)

// The rules only add and compare times, and likewise offsets. So all values of such a quantity, and the sums that the rules
// form of them, are put on one axis as points. The points may move as long as they keep their order, neighbors that differ
// by 1 stay together, and each sum stays the sum of its terms. The last two conditions are linear equations. The variation is a
// random walk along a basis of their solutions.

// An axis holds the points of one quantity.
type axis struct {
	points []int64   // in ascending order
	basis  [][]int64 // each vector has a shift for each point, and satisfies all equations so far
}

// pointsOf returns 0, the sums and their terms, in ascending order.
func pointsOf(sums [][3]int64) []int64 {
	points := []int64{0}
	for _, sum := range sums {
		points = append(points, sum[:]...)
	}
	return distinct(points)
}

// newAxis returns the axis of the numbers, given their [limits.Sums] and the points of those.
func newAxis(numbers []limits.Number, sums [][3]int64, points []int64, limit int64, keepHeader bool) *axis {
	a := &axis{points: points}
	for i, point := range a.points {
		if i == 0 || point-a.points[i-1] > 1 {
			a.basis = append(a.basis, make([]int64, len(a.points)))
		}
		a.basis[len(a.basis)-1][i] = 1
	}
	for _, point := range a.points {
		if down, up := leeway(point, limit); down == up {
			a.require(point, 0, 0)
		}
	}
	for _, n := range numbers {
		if n.InHeader && keepHeader {
			a.require(n.Value, 0, 0)
		}
	}
	required := map[[3]int64]bool{}
	for _, sum := range sums {
		if sum[2] > 0 && !required[sum] {
			required[sum] = true
			a.require(sum[0], sum[1], sum[2])
		}
	}
	return a
}

func distinct(values []int64) []int64 { return slices.Compact(slices.Sorted(slices.Values(values))) }

// require adds the equation that the point sum moves as far as the points x and y together. The point 0 never moves.
// It is one step of Gaussian elimination, with Euclid's algorithm in place of division.
func (a *axis) require(sum, x, y int64) {
	i, j, k := a.index(sum), a.index(x), a.index(y)
	residual := func(vector []int64) int64 { return vector[i] - vector[j] - vector[k] }
	var pivot []int64
	kept := a.basis[:0]
	for _, vector := range a.basis {
		if pivot == nil && residual(vector) != 0 {
			pivot = vector
			continue
		}
		for residual(vector) != 0 {
			addMultiple(pivot, vector, -residual(pivot)/residual(vector))
			pivot, vector = vector, pivot
		}
		kept = append(kept, vector)
	}
	a.basis = kept
}

func (a *axis) index(point int64) int {
	i, _ := slices.BinarySearch(a.points, point)
	return i
}

func addMultiple(to, vector []int64, factor int64) {
	for i := range to {
		to[i] += factor * vector[i]
	}
}

// sweeps is how often a walk tries each direction. A value that moves makes room for its neighbors.
const sweeps = 3

// walk takes random steps along the vectors of the basis, and returns the shift of each point.
func (a *axis) walk(random gen.Rand, limit int64) map[int64]int64 {
	shifts := make([]int64, len(a.points))
	basis := slices.Clone(a.basis)
	for range sweeps {
		gen.Shuffle(random, basis)
		for _, vector := range basis {
			back, forth := a.maxStep(shifts, vector, -1, limit), a.maxStep(shifts, vector, +1, limit)
			addMultiple(shifts, vector, int64(random.Between(-int(back), int(forth))))
		}
	}
	byPoint := map[int64]int64{}
	for i, point := range a.points {
		byPoint[point] = shifts[i]
	}
	return byPoint
}

// maxStep returns how many times a vector with the given sign can be added to the shifts.
func (a *axis) maxStep(shifts, vector []int64, sign, limit int64) int64 {
	step := int64(maxShift)
	restrict := func(room, rate int64) {
		if sign*rate > 0 {
			step = min(step, room/(sign*rate))
		}
	}
	for i := 1; i < len(a.points) && step > 0; i++ {
		gap := a.points[i] + shifts[i] - a.points[i-1] - shifts[i-1]
		restrict(gap-2, vector[i-1]-vector[i])
		if vector[i] != 0 {
			down, up := leeway(a.points[i], limit)
			restrict(up-shifts[i], vector[i])
			restrict(shifts[i]-down, -vector[i])
		}
	}
	return step
}

// maxShift is small beside 2^31, so that a number that overflows wraps around to much the same value as before.
const maxShift = 10_000

// leeway returns the least and the greatest shift of a value. The value keeps its number of digits, and its side of the limit
// and of the bounds of the integer types. Zero stays, and so does a value above 2^53, because each of those is rounded in its own way.
func leeway(value, limit int64) (down, up int64) {
	if value == 0 || value > 1<<53 {
		return 0, 0
	}
	power := int64(1)
	for power <= value/10 {
		power *= 10
	}
	reach := min(value/4+9, maxShift)
	down, up = max(-reach, power-value), min(reach, 10*power-1-value)
	for _, bound := range [...]int64{127, 1 << 8, 1 << 15, 1 << 16, 1 << 31, 1 << 32, 1 << 53, limit} {
		switch {
		case value < bound:
			up = min(up, bound-1-value)
		case value > bound:
			down = max(down, bound+1-value)
		default:
			return 0, 0
		}
	}
	return down, up
}

package vary

import (
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/cases/limits"
)

// This file varies the times of a trace, or its offsets, without changing the decisions of a correct program.
//
// A correct program only adds and compares such values. So all values of the quantity, and the sums that the program
// computes from them, are treated as points on a number line, the axis. The points may be shifted under three
// conditions: they keep their order, points that differ by 1 still do, and each sum remains the sum of its terms. The
// last two conditions are linear equations in the shifts. The code computes a basis of their solutions, and takes
// random steps along the basis vectors, each small enough to keep the order.

// An axis holds the values of one quantity in a trace (its times or its offsets) as points on a number line, together
// with the ways in which they may be shifted.
type axis struct {
	points []int64 // in ascending order
	// basis spans the allowed shifts. Each vector has one shift for each point, and satisfies all the equations that
	// require has added.
	basis [][]int64
}

// pointsOf returns the points of an axis, given the result of [limits.Sums]: 0, the sums and their terms, in ascending
// order and without duplicates.
func pointsOf(sums [][3]int64) []int64 {
	points := []int64{0}
	for _, sum := range sums {
		points = append(points, sum[:]...)
	}
	return distinct(points)
}

// newAxis returns the axis for the numbers of one quantity in a trace. The argument sums is [limits.Sums] of the
// numbers, points is pointsOf(sums), and limit is the greatest value that the handout allows. If keepHeader is set, the
// values in the trace's header cannot move.
func newAxis(numbers []limits.Number, sums [][3]int64, points []int64, limit int64, keepHeader bool) *axis {
	a := &axis{points: points}
	for i, point := range a.points {
		if i == 0 || point-a.points[i-1] > 1 {
			a.basis = append(a.basis, make([]int64, len(a.points)))
		}
		a.basis[len(a.basis)-1][i] = 1
	}
	for _, point := range a.points {
		if down, up := shiftRange(point, limit); down == up {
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

// distinct sorts the values in place, and returns them without duplicates.
func distinct(values []int64) []int64 {
	slices.Sort(values)
	return slices.Compact(values)
}

// require restricts a.basis to the shifts in which the point sum moves as far as the points x and y together. The point
// 0 never moves, so require(p, 0, 0) fixes the point p. The method is one step of Gaussian elimination, with Euclid's
// algorithm in place of division so that the vectors remain integers.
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

// sweeps is the number of passes in which each movable value, or group of values, gets a random shift. More than one
// pass is useful because a value that has moved makes room for its neighbors.
const sweeps = 3

// walk chooses a random shift for each point of the axis, by taking random steps along the vectors of a.basis. It
// returns the shifts keyed by the original value of the point.
func (a *axis) walk(random gen.Rand, limit int64) map[int64]int64 {
	shifts := make([]int64, len(a.points))
	basis := slices.Clone(a.basis)
	for range sweeps {
		random.Shuffle(basis)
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

// maxStep returns how many times vector can be added to shifts (if sign is +1) or subtracted from them (if sign is -1),
// before two points come closer than 2 or a point leaves the range that [shiftRange] allows.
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
			down, up := shiftRange(a.points[i], limit)
			restrict(up-shifts[i], vector[i])
			restrict(shifts[i]-down, -vector[i])
		}
	}
	return step
}

// maxShift is the largest amount by which a value may change. It is small compared with 2^31, so that a value that
// overflows a 32-bit integer in a wrong program wraps around to about the same number as in the original case.
const maxShift = 10_000

// shiftRange returns the range by which a value may be shifted, from down (at most 0) to up (at least 0). The shifted value
// has the same number of digits. It also stays on the same side of the handout's limit and of the bounds of the common
// integer types, so that it causes the same overflows. A value that equals one of these bounds cannot move. Neither can
// 0, or a value above 2^53, whose rounding error as a floating-point number would change.
func shiftRange(value, limit int64) (down, up int64) {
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

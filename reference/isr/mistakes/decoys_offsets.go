package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// This file holds the decoys for the high watermark (HW), for offsets, and for accepting writes. Their constants are
// arbitrary.

// wrongHWStatistics returns decoys that compute the HW as the second smallest, the median or the
// mean of the LEOs instead of their minimum, over various groups of replicas.
func wrongHWStatistics() []mutator {
	groups := []func(i int, r *isr.Replica) bool{
		func(_ int, r *isr.Replica) bool { return r.InISR },                    // the ISR
		func(int, *isr.Replica) bool { return true },                           // all replicas
		func(i int, _ *isr.Replica) bool { return i != isr.Leader },            // all followers
		func(i int, r *isr.Replica) bool { return i != isr.Leader && r.InISR }, // the followers in the ISR
		func(i int, r *isr.Replica) bool { return r.InISR && r.LEO > 0 },       // ISR members that have records
		func(i int, r *isr.Replica) bool { return r.LEO > 0 },                  // replicas that have records
	}
	statistics := []func(leos []int64) int64{ // leos is sorted
		func(leos []int64) int64 { return leos[min(1, len(leos)-1)] }, // second smallest
		func(leos []int64) int64 { return leos[len(leos)/2] },         // upper median
		func(leos []int64) int64 { return leos[(len(leos)-1)/2] },     // lower median
		func(leos []int64) (mean int64) { // the mean, with each LEO divided and rounded down before it is added
			for _, leo := range leos {
				mean += leo / int64(len(leos))
			}
			return mean
		},
		func(leos []int64) int64 { // mean
			sum := int64(0)
			for _, leo := range leos {
				sum += leo
			}
			return sum / int64(len(leos))
		},
	}
	var variants []mutator
	for _, include := range groups {
		for _, statistic := range statistics {
			variants = append(variants, func(r *isr.Rules) {
				r.HighWatermark = func(_ *isr.Config, s *isr.State, _ int64) int64 {
					if leos := sortedLEOs(s, include); len(leos) > 0 {
						return statistic(leos)
					}
					return s.LeaderLEO()
				}
			})
		}
	}
	return variants
}

// sortedLEOs returns the sorted LEOs of the replicas for which include returns true.
func sortedLEOs(s *isr.State, include func(i int, r *isr.Replica) bool) []int64 {
	leos := make([]int64, 0, len(s.Replicas))
	for i := range s.Replicas {
		if include(i, &s.Replicas[i]) {
			leos = append(leos, s.Replicas[i].LEO)
		}
	}
	slices.Sort(leos)
	return leos
}

// conditionalHWs returns two kinds of decoys. The first kind bounds the HW from above or below
// by another offset. The second kind computes the HW normally only while a condition holds, and
// otherwise freezes it or sets it to the leader's LEO.
func conditionalHWs() []mutator {
	var variants []mutator
	for _, bound := range []func(s *isr.State) int64{
		func(s *isr.State) int64 { return max(0, s.LeaderLEO()-1) },
		func(s *isr.State) int64 { return s.HW + 1 },
		func(s *isr.State) int64 { return minOtherLEO(s, nil, allFollowers) },
		func(s *isr.State) int64 { return maxOtherLEO(s, nil, isrFollowers) },
		func(s *isr.State) int64 { return maxOtherLEO(s, nil, allFollowers) },
	} {
		variants = append(variants, wrapWatermark(func(_ *isr.Config, s *isr.State, hw int64) int64 { return min(hw, bound(s)) }))
		variants = append(variants, wrapWatermark(func(_ *isr.Config, s *isr.State, hw int64) int64 { return max(hw, bound(s)) }))
	}
	const unusedTime = 0 // the conditions take a time, but partitionConditions never read it
	for _, holds := range withNegations(partitionConditions()) {
		variants = append(variants, wrapWatermark(func(c *isr.Config, s *isr.State, hw int64) int64 {
			if holds(c, s, isr.Leader, unusedTime) {
				return hw
			}
			return s.HW
		}), wrapWatermark(func(c *isr.Config, s *isr.State, hw int64) int64 {
			if holds(c, s, isr.Leader, unusedTime) {
				return hw
			}
			return s.LeaderLEO()
		}))
	}
	return variants
}

// wrapWatermark returns a variant that passes the result of Rules.HighWatermark through wrapper.
func wrapWatermark(wrapper func(c *isr.Config, s *isr.State, hw int64) int64) mutator {
	return func(r *isr.Rules) {
		highWatermark := r.HighWatermark
		r.HighWatermark = func(c *isr.Config, s *isr.State, t int64) int64 { return wrapper(c, s, highWatermark(c, s, t)) }
	}
}

// wrongAdvances returns decoys that limit how far the HW moves toward its new value, or let it fall.
func wrongAdvances() []mutator {
	type rule = func(hw, candidate int64) int64
	return reference.VariantPer([]rule{
		func(hw, candidate int64) int64 { return max(hw, min(candidate, hw+1)) },
		func(hw, candidate int64) int64 { return max(hw, min(candidate, hw+2)) },
		func(hw, candidate int64) int64 { return max(hw, min(candidate, hw+5)) },
		func(hw, candidate int64) int64 { return max(hw, min(candidate, hw+10)) },
		func(hw, candidate int64) int64 { return max(hw, hw+(candidate-hw)/2) },
		func(hw, candidate int64) int64 { return max(hw, hw+(candidate-hw+1)/2) },
		func(hw, candidate int64) int64 { return max(hw-1, candidate) },
		func(hw, candidate int64) int64 { return max(hw, candidate-1) },
		func(hw, candidate int64) int64 {
			if candidate-hw < 2 {
				return hw
			}
			return candidate
		},
		func(hw, candidate int64) int64 {
			if candidate == 0 {
				return hw
			}
			return candidate
		},
	}, func(r *isr.Rules, wrong rule) { r.Advance = wrong })
}

// wrongReportedHWs returns decoys that print a HW that is sometimes off by one.
func wrongReportedHWs() []mutator {
	type rule = func(hw int64) int64
	return reference.VariantPer([]rule{
		func(hw int64) int64 { return hw + min(hw, 1) },
		func(hw int64) int64 { return max(0, hw-1) },
		func(hw int64) int64 { return max(1, hw) },
	}, func(r *isr.Rules, wrong rule) { r.ReportedHW = wrong })
}

// wrongFollowerLEOs returns decoys that clamp or smooth the fetch offset before they store it.
func wrongFollowerLEOs() []mutator {
	type rule = func(s *isr.State, f *isr.Replica, offset int64) int64
	return reference.VariantPer([]rule{
		func(s *isr.State, _ *isr.Replica, offset int64) int64 { return max(offset, s.HW) },
		func(s *isr.State, _ *isr.Replica, offset int64) int64 { return min(offset, s.HW) },
		func(s *isr.State, _ *isr.Replica, offset int64) int64 { return max(0, min(offset, s.LeaderLEO()-1)) },
		func(_ *isr.State, f *isr.Replica, offset int64) int64 { return f.LEO + (offset-f.LEO)/2 },
		func(_ *isr.State, f *isr.Replica, offset int64) int64 { return min(offset, f.LEO+1) },
		func(_ *isr.State, f *isr.Replica, offset int64) int64 { return min(offset, f.LEO+2) },
		func(_ *isr.State, f *isr.Replica, offset int64) int64 { return min(offset, f.LEO+5) },
		func(_ *isr.State, f *isr.Replica, offset int64) int64 { return max(offset, (offset+f.LEO)/2) },
		func(_ *isr.State, f *isr.Replica, offset int64) int64 {
			return min(offset, max(f.LEO, f.LastFetchLeaderLEO))
		},
		func(_ *isr.State, f *isr.Replica, offset int64) int64 { return max(offset, f.LastFetchLeaderLEO) },
		func(_ *isr.State, f *isr.Replica, offset int64) int64 { return max(offset, f.LEO-1) },
	}, func(r *isr.Rules, leo rule) {
		r.FollowerLEO = func(s *isr.State, i int, offset int64) int64 { return leo(s, &s.Replicas[i], offset) }
	})
}

// conditionalFollowerLEOs returns decoys that update the follower's LEO only if a condition holds.
func conditionalFollowerLEOs() []mutator {
	return reference.VariantPer(fetchConditions(), func(r *isr.Rules, holds fetchCondition) {
		followerLEO := r.FollowerLEO
		r.FollowerLEO = func(s *isr.State, i int, offset int64) int64 {
			if holds(s, i, s.Replicas[i].LastFetchTime, offset) {
				return followerLEO(s, i, offset)
			}
			return s.Replicas[i].LEO
		}
	})
}

// hwAtMinISRCopies returns decoys that set the HW to the largest offset that at least MIN_ISR
// replicas have reached, counting either ISR members or all replicas.
func hwAtMinISRCopies() []mutator {
	return reference.VariantPer([]bool{false, true}, func(r *isr.Rules, countAll bool) {
		r.HighWatermark = func(c *isr.Config, s *isr.State, _ int64) int64 {
			leos := sortedLEOs(s, func(_ int, replica *isr.Replica) bool { return countAll || replica.InISR })
			if len(leos) < c.MinISR {
				return s.HW
			}
			return leos[len(leos)-c.MinISR]
		}
	})
}

// wrongWriteTests returns decoys that vary the size of the ISR at which writes are accepted.
func wrongWriteTests() []mutator {
	type rule = func(c *isr.Config, size int) bool
	return reference.VariantPer([]rule{
		func(c *isr.Config, size int) bool { return 2*size > len(c.Replicas) },
		func(c *isr.Config, size int) bool { return 2*size >= len(c.Replicas) },
		func(c *isr.Config, size int) bool { return size >= min(c.MinISR, 2) },
		func(c *isr.Config, size int) bool { return size >= max(c.MinISR, 2) },
		func(c *isr.Config, size int) bool {
			return size >= c.MinISR && (size > 1 || len(c.Replicas) == 1)
		},
		func(c *isr.Config, size int) bool { return size > c.MinISR || size == len(c.Replicas) },
		func(c *isr.Config, size int) bool { return size >= c.MinISR && 2*size >= len(c.Replicas) },
		func(c *isr.Config, size int) bool { return size >= c.MinISR && 2*size > len(c.Replicas) },
		func(c *isr.Config, size int) bool { return size >= min(c.MinISR, len(c.Replicas)-1) },
	}, func(r *isr.Rules, wrong rule) { r.AcceptsWrites = wrong })
}

// wrongLogGrowths returns decoys in which some APPENDs add the wrong number of records.
func wrongLogGrowths() []mutator {
	type rule = func(leo, n int64) int64
	return reference.VariantPer([]rule{
		func(leo, n int64) int64 { return leo + min(n, 2) },
		func(leo, n int64) int64 { return leo + max(n, 2) },
		func(leo, n int64) int64 { return leo + n - n/4 },
	}, func(r *isr.Rules, wrong rule) { r.Grow = wrong })
}

package mistakes

import reference "isrgrade/reference/isr"

// This file holds the decoys (wrong rules without a name; see decoys.go) for the high watermark
// (HW), for offsets, and for accepting writes.

// otherWatermarks returns decoys that compute the HW as the second smallest, the median or the mean
// of the LEOs instead of their minimum, over various groups of replicas.
func otherWatermarks() []edit {
	groups := []func(i int, r *peer) bool{
		func(_ int, r *peer) bool { return r.InISR },
		func(int, *peer) bool { return true },
		func(i int, _ *peer) bool { return i != reference.Leader },
		func(i int, r *peer) bool { return i != reference.Leader && r.InISR },
		func(i int, r *peer) bool { return r.InISR && r.LEO > 0 },
		func(i int, r *peer) bool { return r.LEO > 0 },
	}
	measures := []func(all []int64) int64{
		func(all []int64) int64 { return all[min(1, len(all)-1)] },
		func(all []int64) int64 { return all[len(all)/2] },
		func(all []int64) int64 { return all[(len(all)-1)/2] },
		func(all []int64) int64 {
			sum := int64(0)
			for _, leo := range all {
				sum += leo / int64(len(all))
			}
			return sum
		},
		func(all []int64) int64 {
			sum := int64(0)
			for _, leo := range all {
				sum += leo
			}
			return sum / int64(len(all))
		},
	}
	var variants []edit
	for _, counts := range groups {
		for _, measure := range measures {
			variants = append(variants, func(r *reference.Rules) {
				r.HighWatermark = func(_ *reference.Config, s *leader, _ int64) int64 {
					if all := members(s, counts); len(all) > 0 {
						return measure(all)
					}
					return s.LeaderLEO()
				}
			})
		}
	}
	return variants
}

// watermarkConditions returns two kinds of decoys. The first kind bounds the HW from above or below
// by another offset. The second kind computes the HW normally only while a condition holds, and
// otherwise freezes it or sets it to the leader's LEO.
func watermarkConditions() []edit {
	var variants []edit
	for _, bound := range []func(s *leader) int64{
		func(s *leader) int64 { return max(0, s.LeaderLEO()-1) },
		func(s *leader) int64 { return s.HW + 1 },
		func(s *leader) int64 { return smallest(s, nil, false) },
		func(s *leader) int64 { return largest(s, nil, true) },
		func(s *leader) int64 { return largest(s, nil, false) },
	} {
		variants = append(variants, wrapWatermark(func(_ *reference.Config, s *leader, right int64) int64 { return min(right, bound(s)) }))
		variants = append(variants, wrapWatermark(func(_ *reference.Config, s *leader, right int64) int64 { return max(right, bound(s)) }))
	}
	for _, holds := range withNegations(groupConditions()) {
		variants = append(variants, wrapWatermark(func(c *reference.Config, s *leader, right int64) int64 {
			if holds(c, s, reference.Leader, 0) {
				return right
			}
			return s.HW
		}), wrapWatermark(func(c *reference.Config, s *leader, right int64) int64 {
			if holds(c, s, reference.Leader, 0) {
				return right
			}
			return s.LeaderLEO()
		}))
	}
	return variants
}

func wrapWatermark(wrapper func(c *reference.Config, s *leader, right int64) int64) edit {
	return func(r *reference.Rules) {
		highWatermark := r.HighWatermark
		r.HighWatermark = func(c *reference.Config, s *leader, t int64) int64 { return wrapper(c, s, highWatermark(c, s, t)) }
	}
}

func otherAdvances() []edit {
	var variants []edit
	for _, to := range []func(hw, candidate int64) int64{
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
	} {
		variants = append(variants, func(r *reference.Rules) { r.Advance = to })
	}
	return variants
}

func otherReports() []edit {
	var variants []edit
	for _, as := range []func(hw int64) int64{
		func(hw int64) int64 { return hw + min(hw, 1) },
		func(hw int64) int64 { return max(0, hw-1) },
		func(hw int64) int64 { return max(1, hw) },
	} {
		variants = append(variants, func(r *reference.Rules) { r.ReportedHW = as })
	}
	return variants
}

func otherOffsets() []edit {
	var variants []edit
	for _, leo := range []func(s *leader, f *peer, offset int64) int64{
		func(s *leader, _ *peer, offset int64) int64 { return max(offset, s.HW) },
		func(s *leader, _ *peer, offset int64) int64 { return min(offset, s.HW) },
		func(s *leader, _ *peer, offset int64) int64 { return max(0, min(offset, s.LeaderLEO()-1)) },
		func(_ *leader, f *peer, offset int64) int64 { return f.LEO + (offset-f.LEO)/2 },
		func(_ *leader, f *peer, offset int64) int64 { return min(offset, f.LEO+1) },
		func(_ *leader, f *peer, offset int64) int64 { return min(offset, f.LEO+2) },
		func(_ *leader, f *peer, offset int64) int64 { return min(offset, f.LEO+5) },
		func(_ *leader, f *peer, offset int64) int64 { return max(offset, (offset+f.LEO)/2) },
		func(_ *leader, f *peer, offset int64) int64 { return min(offset, max(f.LEO, f.LastFetchLeaderLEO)) },
		func(_ *leader, f *peer, offset int64) int64 { return max(offset, f.LastFetchLeaderLEO) },
		func(_ *leader, f *peer, offset int64) int64 { return max(offset, f.LEO-1) },
	} {
		variants = append(variants, func(r *reference.Rules) {
			r.FollowerLEO = func(s *leader, i int, offset int64) int64 { return leo(s, &s.Replicas[i], offset) }
		})
	}
	return variants
}

// offsetConditions returns decoys that update the follower's LEO only if a condition holds.
func offsetConditions() []edit {
	var variants []edit
	for _, holds := range fetchConditions() {
		variants = append(variants, func(r *reference.Rules) {
			followerLEO := r.FollowerLEO
			r.FollowerLEO = func(s *leader, i int, offset int64) int64 {
				if holds(s, i, s.Replicas[i].LastFetchTime, offset) {
					return followerLEO(s, i, offset)
				}
				return s.Replicas[i].LEO
			}
		})
	}
	return variants
}

// heldByMinISR returns decoys that set the HW to the largest offset that at least MIN_ISR replicas
// have reached, counting either ISR members or all replicas.
func heldByMinISR() []edit {
	var variants []edit
	for _, outsiders := range []bool{false, true} {
		variants = append(variants, func(r *reference.Rules) {
			r.HighWatermark = func(c *reference.Config, s *leader, _ int64) int64 {
				all := members(s, func(_ int, r *peer) bool { return outsiders || r.InISR })
				if len(all) < c.MinISR {
					return s.HW
				}
				return all[len(all)-c.MinISR]
			}
		})
	}
	return variants
}

func otherAcceptances() []edit {
	var variants []edit
	for _, accepts := range []func(c *reference.Config, size int) bool{
		func(c *reference.Config, size int) bool { return 2*size > len(c.Replicas) },
		func(c *reference.Config, size int) bool { return 2*size >= len(c.Replicas) },
		func(c *reference.Config, size int) bool { return size >= min(c.MinISR, 2) },
		func(c *reference.Config, size int) bool { return size >= max(c.MinISR, 2) },
		func(c *reference.Config, size int) bool {
			return size >= c.MinISR && (size > 1 || len(c.Replicas) == 1)
		},
		func(c *reference.Config, size int) bool { return size > c.MinISR || size == len(c.Replicas) },
		func(c *reference.Config, size int) bool { return size >= c.MinISR && 2*size >= len(c.Replicas) },
		func(c *reference.Config, size int) bool { return size >= c.MinISR && 2*size > len(c.Replicas) },
		func(c *reference.Config, size int) bool { return size >= min(c.MinISR, len(c.Replicas)-1) },
	} {
		variants = append(variants, func(r *reference.Rules) { r.AcceptsWrites = accepts })
	}
	return variants
}

func otherGrowths() []edit {
	var variants []edit
	for _, grow := range []func(leo, n int64) int64{
		func(leo, n int64) int64 { return leo + min(n, 2) },
		func(leo, n int64) int64 { return leo + max(n, 2) },
		func(leo, n int64) int64 { return leo + n - n/4 },
	} {
		variants = append(variants, func(r *reference.Rules) { r.Grow = grow })
	}
	return variants
}

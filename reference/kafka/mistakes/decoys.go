package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// This file defines the decoys (see [reference.Metadata.IsDecoy]): rules that no student is known to write, such as
// one with a different bound or a different order of steps.

// A mutation changes the correct rules into wrong ones.
type mutation = func(*kafka.Rules)

func decoys() []Mistake {
	return []Mistake{
		reference.Decoy("CaughtUpTime", caughtUpTimeVariants()...),
		reference.WrappingDecoy("CaughtUpTime", caughtUpTimeGuards()...),
		reference.Decoy("FetchTime", fetchTimeVariants()...),
		reference.Decoy("LEOAfter", followerLEOVariants()...),
		// Believes returns the offset that the leader uses for a fetch.
		reference.Decoy("Believes", fetchOffsetVariants()...),
		reference.Decoy("IsCaughtUp", isCaughtUpVariants()...),
		// Reached decides whether a follower has fetched enough records to join the ISR.
		reference.Decoy("Reached", joinOffsetVariants()...),
		reference.Decoy("Eligible", eligibilityVariants()...),
		reference.Decoy("Leaving", leavingVariants()...),
		reference.Decoy("OutcomeOf", outcomeVariants()...),
		reference.Decoy("TakeMetadata", metadataUpdateVariants()...),
		// OldLife decides whether a fetch is refused because it was sent before the follower restarted.
		reference.Decoy("OldLife", brokerEpochCheckVariants()...),
		reference.Decoy("Reset", resetVariants()...),
		reference.Decoy("Refuses", refusalVariants()...),
		reference.Decoy("Answered", acknowledgementVariants()...),
		reference.Decoy("MinISR", minISRVariants()...),
		reference.Decoy("InSync", inSyncCountVariants()...),
		reference.Decoy("MaximalISR", maximalISRVariants()...),
		reference.Decoy("WaitsFor", waitsForVariants()...),
		reference.Decoy("WrongEpoch", epochErrorVariants()...),
		reference.Decoy("Diverges", divergenceVariants()...),
		reference.Decoy("EpochEnd", epochEndVariants()...),
		// Stranger is the error for a fetch by a broker that is not a replica.
		reference.Decoy("Stranger", nonReplicaErrorVariants()...),
		reference.Decoy("ReportedHW", reportedHWVariants()...),
		reference.Decoy("VersionAfter",
			func(r *kafka.Rules) { r.VersionAfter = func(version int64) int64 { return version + 2 } }),
		reference.Decoy(stepsField, stepVariants()...),
	}
}

// A threshold is an offset that a follower must reach under a decoy, for example to count as caught up or to join the
// ISR. It lies shift records above one of the plain offsets.
type threshold struct {
	base  plainOffset
	shift int64
}

type plainOffset int

const (
	previousLeaderLEO plainOffset = iota // the leader's log end offset (LEO) at the follower's previous fetch
	highWatermark
	ownLEO
	leaderLEO
	epochStart // the offset at which the leader epoch began
	halfLeaderLEO
)

// isReachedBy reports whether an offset of follower f is at least the threshold.
func (t threshold) isReachedBy(offset int64, s *kafka.State, f *kafka.Follower) bool {
	bases := [...]int64{
		previousLeaderLEO: f.LastFetchLeaderLEO, highWatermark: s.HW, ownLEO: f.LEO,
		leaderLEO: s.LEO, epochStart: s.Start, halfLeaderLEO: s.LEO / 2,
	}
	return offset >= bases[t.base]+t.shift
}

// thresholdsExcept returns the plain offsets, and then four of them shifted by -2, -1 and +1 records. It leaves out the
// unwanted ones.
func thresholdsExcept(unwanted ...threshold) []threshold {
	var all []threshold
	for base := range halfLeaderLEO + 1 {
		all = append(all, threshold{base, 0})
	}
	for _, base := range []plainOffset{previousLeaderLEO, highWatermark, ownLEO, leaderLEO} {
		all = append(all, threshold{base, -2}, threshold{base, -1}, threshold{base, +1})
	}
	return slices.DeleteFunc(all, func(t threshold) bool { return slices.Contains(unwanted, t) })
}

// caughtUpTimeVariants returns wrong rules for lastCaughtUpTime. In the correct rule, a follower that is behind the
// leader counts as caught up at the time of its previous fetch, if it has reached the offset at which the leader's log
// ended then. The variants require a different offset, or use the time of the current fetch, or both.
func caughtUpTimeVariants() []mutation {
	var variants []mutation
	unwanted := []threshold{{previousLeaderLEO, 0}, {leaderLEO, 0}, {leaderLEO, +1}}
	for _, required := range thresholdsExcept(unwanted...) {
		for _, creditNow := range []bool{false, true} {
			variants = append(variants, func(r *kafka.Rules) {
				r.CaughtUpTime = func(s *kafka.State, i int, now, offset int64) int64 {
					f := &s.Followers[i]
					switch {
					case offset >= s.LEO || creditNow && required.isReachedBy(offset, s, f):
						return max(f.LastCaughtUpTime, now)
					case required.isReachedBy(offset, s, f):
						return max(f.LastCaughtUpTime, f.LastFetchTime)
					default:
						return f.LastCaughtUpTime
					}
				}
			})
		}
	}
	return variants
}

// caughtUpTimeGuards returns variants that update lastCaughtUpTime only if some extra condition holds.
func caughtUpTimeGuards() []mutation {
	type rule = func(s *kafka.State, i int, offset int64) bool
	return reference.VariantPer([]rule{
		func(s *kafka.State, i int, _ int64) bool { return s.ISR.Has(i) },
		func(s *kafka.State, i int, _ int64) bool { return !s.ISR.Has(i) },
		func(s *kafka.State, i int, _ int64) bool { return s.Followers[i].LEO != kafka.Unknown },
		func(s *kafka.State, i int, offset int64) bool { return offset > s.Followers[i].LEO },
		func(s *kafka.State, _ int, offset int64) bool { return offset >= s.HW },
		// This condition holds while no change of the ISR waits for the controller.
		func(s *kafka.State, _ int, _ int64) bool { return s.Pending.Kind == kafka.NoChange },
		func(s *kafka.State, i int, _ int64) bool { return s.Metadata[i].Health == kafka.Alive },
	}, func(r *kafka.Rules, holds rule) {
		credit := r.CaughtUpTime
		r.CaughtUpTime = func(s *kafka.State, i int, now, offset int64) int64 {
			if !holds(s, i, offset) {
				return s.Followers[i].LastCaughtUpTime
			}
			return credit(s, i, now, offset)
		}
	})
}

// fetchTimeVariants returns wrong rules in which only some of a follower's fetches update its lastFetchTime.
func fetchTimeVariants() []mutation {
	type rule = func(s *kafka.State, i int, offset int64) bool
	return reference.VariantPer([]rule{
		func(s *kafka.State, i int, offset int64) bool { return offset > s.Followers[i].LEO },
		func(s *kafka.State, i int, _ int64) bool { return s.ISR.Has(i) },
		func(s *kafka.State, i int, _ int64) bool { return s.Followers[i].LEO == kafka.Unknown },
	}, func(r *kafka.Rules, counts rule) {
		r.FetchTime = func(s *kafka.State, i int, now, offset int64) int64 {
			if counts(s, i, offset) {
				return now
			}
			return s.Followers[i].LastFetchTime
		}
	})
}

// followerLEOVariants returns wrong rules for the log end offset (LEO) that the leader stores for a follower after a
// fetch. In each formula, old is the LEO that was stored before, and offset is the offset of the fetch.
func followerLEOVariants() []mutation {
	type rule = func(s *kafka.State, old, offset int64) int64
	return reference.VariantPer([]rule{
		func(s *kafka.State, _, _ int64) int64 { return s.LEO },
		func(s *kafka.State, _, offset int64) int64 { return min(offset, s.HW) },
		func(s *kafka.State, _, offset int64) int64 { return max(offset, s.HW) },
		func(s *kafka.State, _, offset int64) int64 { return min(offset+1, s.LEO) },
		func(_ *kafka.State, _, offset int64) int64 { return max(0, offset-1) },
		func(_ *kafka.State, old, offset int64) int64 { return min(offset, max(0, old)+1) },
		func(_ *kafka.State, old, offset int64) int64 { return min(offset, max(0, old)+2) },
		func(_ *kafka.State, old, offset int64) int64 { return (max(0, old) + offset) / 2 },
		func(s *kafka.State, _, offset int64) int64 { return (s.LEO + offset) / 2 },
	}, func(r *kafka.Rules, leo rule) {
		r.LEOAfter = func(s *kafka.State, i int, offset int64) int64 { return leo(s, s.Followers[i].LEO, offset) }
	})
}

func fetchOffsetVariants() []mutation {
	return []mutation{
		func(r *kafka.Rules) {
			r.Believes = func(_ *kafka.State, offset int64) int64 { return max(0, offset-1) }
		},
		func(r *kafka.Rules) { r.Believes = func(_ *kafka.State, offset int64) int64 { return offset + 1 } },
	}
}

// isCaughtUpVariants returns wrong rules for whether a follower is caught up. They differ in the offset
// that the follower must reach and in the time limit.
func isCaughtUpVariants() []mutation {
	var variants []mutation
	wrongLimits := []func(lagMax int64) int64{
		func(lagMax int64) int64 { return lagMax / 2 },
		func(lagMax int64) int64 { return lagMax + lagMax/2 }, func(lagMax int64) int64 { return 2 * lagMax },
		func(lagMax int64) int64 { return lagMax + 1 },
	}
	add := func(rule func(c *kafka.Config, s *kafka.State, f *kafka.Follower, now int64) bool) {
		variants = append(variants, func(r *kafka.Rules) {
			r.IsCaughtUp = func(c *kafka.Config, s *kafka.State, i int, now int64) bool { return rule(c, s, &s.Followers[i], now) }
		})
	}
	// The rules that compare with the leader's exact LEO are added apart from these.
	unwanted := []threshold{{previousLeaderLEO, 0}, {ownLEO, 0}, {leaderLEO, 0}}
	addThresholds := func(limit func(lagMax int64) int64, alsoUnwanted ...threshold) {
		for _, required := range thresholdsExcept(slices.Concat(unwanted, alsoUnwanted)...) {
			add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, now int64) bool {
				return required.isReachedBy(f.LEO, s, f) || now-f.LastCaughtUpTime <= limit(c.LagMax)
			})
		}
	}
	rightLimit := func(lagMax int64) int64 { return lagMax }
	addThresholds(rightLimit, threshold{previousLeaderLEO, +1}, threshold{ownLEO, +1}, threshold{leaderLEO, +1})
	add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, now int64) bool {
		return f.LEO == s.LEO && now-f.LastCaughtUpTime <= c.LagMax
	})
	for _, limit := range wrongLimits {
		addThresholds(limit)
		add(func(c *kafka.Config, _ *kafka.State, f *kafka.Follower, now int64) bool {
			return now-f.LastCaughtUpTime <= limit(c.LagMax)
		})
		add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, now int64) bool {
			return f.LEO == s.LEO && now-f.LastCaughtUpTime <= limit(c.LagMax)
		})
		add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, now int64) bool {
			return f.LEO == s.LEO || now-f.LastFetchTime <= limit(c.LagMax)
		})
	}
	for _, limit := range wrongLimits {
		add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, now int64) bool {
			return f.LEO == s.LEO || now-f.LastCaughtUpTime <= limit(c.LagMax)
		})
	}
	add(func(_ *kafka.Config, s *kafka.State, f *kafka.Follower, _ int64) bool { return f.LEO == s.LEO })
	return variants
}

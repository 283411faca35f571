package mistakes

import (
	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// This file defines the decoys (see [reference.Metadata.IsDecoy]): rules that no student is known to write, such as
// one with a different bound or a different order of steps.

// A mutation changes the correct rules into wrong ones.
type mutation = func(*kafka.Rules)

func decoys() []Mistake {
	return []Mistake{
		reference.Decoy("CaughtUpTime", reference.Except(caughtUpTimeVariants(), 0, 5, 6, 33, 34)...),
		reference.WrappingDecoy("CaughtUpTime", caughtUpTimeGuards()...),
		reference.Decoy("FetchTime", reference.Except(fetchTimeVariants(), 3)...),
		reference.Decoy("LEOAfter", followerLEOVariants()...),
		// Believes returns the offset that the leader uses for a fetch.
		reference.Decoy("Believes", reference.Except(fetchOffsetVariants(), 2)...),
		reference.Decoy("IsCaughtUp", reference.Except(isCaughtUpVariants(), 5, 11, 14, 15, 17)...),
		// Reached decides whether a follower has fetched enough records to join the ISR.
		reference.Decoy("Reached",
			reference.Except(joinOffsetVariants(), 0, 1, 2, 11, 12, 19, 21, 23, 24, 29, 30, 31)...),
		reference.Decoy("Eligible", reference.Except(eligibilityVariants(), 2, 16, 17, 18, 19)...),
		reference.Decoy("Leaving", leavingVariants()...),
		reference.Decoy("OutcomeOf", reference.Except(outcomeVariants(), 17, 20, 22)...),
		reference.Decoy("TakeMetadata", reference.Except(metadataUpdateVariants(), 3, 5)...),
		// OldLife decides whether a fetch is refused because it was sent before the follower restarted.
		reference.Decoy("OldLife", reference.Except(brokerEpochCheckVariants(), 0, 4)...),
		reference.Decoy("Reset", reference.Except(resetVariants(), 3)...),
		reference.Decoy("Refuses", refusalVariants()...),
		reference.Decoy("Answered", acknowledgementVariants()...),
		reference.Decoy("MinISR", minISRVariants()...),
		reference.Decoy("InSync", reference.Except(inSyncCountVariants(), 1)...),
		reference.Decoy("MaximalISR", maximalISRVariants()...),
		reference.Decoy("WaitsFor", reference.Except(waitsForVariants(), 3, 4)...),
		reference.Decoy("WrongEpoch", reference.Except(epochErrorVariants(), 2, 5, 10)...),
		reference.Decoy("Diverges", divergenceVariants()...),
		reference.Decoy("EpochEnd", epochEndVariants()...),
		// Stranger is the error for a fetch by a broker that is not a replica.
		reference.Decoy("Stranger", nonReplicaErrorVariants()...),
		reference.Decoy("ReportedHW", reportedHWVariants()...),
		reference.Decoy("VersionAfter",
			func(r *kafka.Rules) { r.VersionAfter = func(version int64) int64 { return version + 2 } }),
		reference.Decoy(stepsField,
			reference.Except(stepVariants(), 0, 2, 10, 12, 13, 18, 22, 23, 24, 25, 26, 28, 31)...),
	}
}

// A threshold returns an offset that follower f must reach under a decoy, for example to count as caught up or to join
// the ISR.
type threshold func(s *kafka.State, f *kafka.Follower) int64

// These constants are the indices of the first six elements in the slice that thresholds returns. Each is named after
// the offset that its threshold computes.
const (
	atPreviousLeaderLEO = iota // the leader's log end offset (LEO) at the follower's previous fetch
	atHW
	atOwnLEO
	atLeaderLEO
	atEpochStart // the offset at which the leader epoch began
	atHalfLeaderLEO
)

// thresholds returns the offsets with which the decoys compare a follower's progress. The first six are plain values,
// such as the HW. The rest are the first four of these again, each shifted by -2, -1 and +1 records.
func thresholds() []threshold {
	all := []threshold{
		atPreviousLeaderLEO: func(_ *kafka.State, f *kafka.Follower) int64 { return f.LastFetchLeaderLEO },
		atHW:                func(s *kafka.State, _ *kafka.Follower) int64 { return s.HW },
		atOwnLEO:            func(_ *kafka.State, f *kafka.Follower) int64 { return f.LEO },
		atLeaderLEO:         func(s *kafka.State, _ *kafka.Follower) int64 { return s.LEO },
		atEpochStart:        func(s *kafka.State, _ *kafka.Follower) int64 { return s.Start },
		atHalfLeaderLEO:     func(s *kafka.State, _ *kafka.Follower) int64 { return s.LEO / 2 },
	}
	for _, base := range all[:atLeaderLEO+1] {
		for _, shift := range []int64{-2, -1, 1} {
			all = append(all, func(s *kafka.State, f *kafka.Follower) int64 { return base(s, f) + shift })
		}
	}
	return all
}

// caughtUpTimeVariants returns wrong rules for lastCaughtUpTime. In the correct rule, a follower that is behind the
// leader counts as caught up at the time of its previous fetch, if it has reached the offset at which the leader's log
// ended then. The variants require a different offset, or use the time of the current fetch, or both.
func caughtUpTimeVariants() []mutation {
	var variants []mutation
	for kind, required := range thresholds() {
		for _, creditNow := range []bool{false, true} {
			if kind == atPreviousLeaderLEO && !creditNow {
				continue // this combination is the correct rule
			}
			variants = append(variants, func(r *kafka.Rules) {
				r.CaughtUpTime = func(s *kafka.State, i int, now, offset int64) int64 {
					f := &s.Followers[i]
					switch {
					case offset >= s.LEO || creditNow && offset >= required(s, f):
						return max(f.LastCaughtUpTime, now)
					case offset >= required(s, f):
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

// fetchTimeVariants returns wrong rules in which only some of a follower's fetches, or none, update its lastFetchTime.
func fetchTimeVariants() []mutation {
	type rule = func(s *kafka.State, i int, offset int64) bool
	return reference.VariantPer([]rule{
		func(s *kafka.State, i int, offset int64) bool { return offset > s.Followers[i].LEO },
		func(s *kafka.State, i int, _ int64) bool { return s.ISR.Has(i) },
		func(s *kafka.State, i int, _ int64) bool { return s.Followers[i].LEO == kafka.Unknown },
		func(*kafka.State, int, int64) bool { return false },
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
		func(r *kafka.Rules) {
			r.Believes = func(s *kafka.State, offset int64) int64 { return min(offset, s.LEO+1) }
		},
	}
}

// isCaughtUpVariants returns wrong rules for whether a follower is caught up. They differ in the offset
// that the follower must reach and in the time limit.
func isCaughtUpVariants() []mutation {
	var variants []mutation
	limits := []func(lagMax int64) int64{
		func(lagMax int64) int64 { return lagMax }, func(lagMax int64) int64 { return lagMax / 2 },
		func(lagMax int64) int64 { return lagMax + lagMax/2 }, func(lagMax int64) int64 { return 2 * lagMax },
		func(lagMax int64) int64 { return lagMax + 1 },
	}
	add := func(rule func(c *kafka.Config, s *kafka.State, f *kafka.Follower, now int64) bool) {
		variants = append(variants, func(r *kafka.Rules) {
			r.IsCaughtUp = func(c *kafka.Config, s *kafka.State, i int, now int64) bool { return rule(c, s, &s.Followers[i], now) }
		})
	}
	for _, limit := range limits {
		for kind, required := range thresholds() {
			if kind == atPreviousLeaderLEO || kind == atOwnLEO || kind == atLeaderLEO {
				// These three thresholds are used only in their shifted forms. The rules further down compare with the
				// leader's exact LEO.
				continue
			}
			add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, now int64) bool {
				return f.LEO >= required(s, f) || now-f.LastCaughtUpTime <= limit(c.LagMax)
			})
		}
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
	for _, limit := range limits[1:] { // limits[0] would give the correct rule
		add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, now int64) bool {
			return f.LEO == s.LEO || now-f.LastCaughtUpTime <= limit(c.LagMax)
		})
	}
	add(func(_ *kafka.Config, s *kafka.State, f *kafka.Follower, _ int64) bool { return f.LEO == s.LEO })
	return variants
}

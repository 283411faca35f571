package mistakes

import (
	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// This file defines decoys: plausible wrong rules that no student is known to write, such as a rule
// with a different bound or a different order of steps. Decoys are never reported. The diagnosis uses
// them to tell a mistake in the catalogue from a rule that only resembles that mistake.
//
// Some generated variants behave exactly like the correct rules or like a mistake in the catalogue.
// Such a variant would explain a program's output as well as the real mistake does, and so the
// diagnosis could not name the mistake. The calls to reference.Except remove these variants by index.

type edit = func(*kafka.Rules)

// decoy returns a catalogue entry whose variants are wrong versions of one rule. The first argument
// names that rule's field in [kafka.Rules]. If bends is true, the variants add a condition to the
// existing rule instead of replacing it.
func decoy(replaces string, bends bool, variants ...edit) Mistake {
	return Mistake{
		Words: words{Replaces: replaces, Bends: bends, Nameless: true, Unlisted: true}, Apply: variants[0], Variants: variants[1:],
	}
}

func decoys() []Mistake {
	return []Mistake{
		decoy("CaughtUpTime", false, reference.Except(otherCredits(), 0, 5, 6, 33, 34)...),
		decoy("CaughtUpTime", true, creditConditions()...),
		decoy("FetchTime", false, reference.Except(otherFetchTimes(), 3)...),
		decoy("LEOAfter", false, otherLEOs()...),
		decoy("Believes", false, reference.Except(otherFetchOffsets(), 2)...),
		decoy("IsCaughtUp", false, reference.Except(otherLags(), 5, 11, 14, 15, 17)...),
		decoy("Reached", false, reference.Except(otherGoals(), 0, 1, 2, 11, 12, 19, 21, 23, 24, 29, 30, 31)...),
		decoy("Eligible", false, reference.Except(otherEligibility(), 2, 16, 17, 18, 19)...),
		decoy("Leaving", false, otherLeavers()...),
		decoy("OutcomeOf", false, reference.Except(otherOutcomes(), 17, 20, 22)...),
		decoy("TakeMetadata", false, reference.Except(otherMetadata(), 3, 5)...),
		decoy("OldLife", false, reference.Except(otherBrokerEpochChecks(), 0, 4)...),
		decoy("Reset", false, reference.Except(otherResets(), 3)...),
		decoy("Refuses", false, otherRefusals()...),
		decoy("Answered", false, otherAnswers()...),
		decoy("MinISR", false, otherMinima()...),
		decoy("InSync", false, reference.Except(otherCounts(), 1)...),
		decoy("MaximalISR", false, otherMaxima()...),
		decoy("WaitsFor", false, reference.Except(otherWaits(), 3, 4)...),
		decoy("WrongEpoch", false, reference.Except(otherEpochErrors(), 2, 5, 10)...),
		decoy("Diverges", false, otherDivergences()...),
		decoy("EpochEnd", false, otherEnds()...),
		decoy("Stranger", false, otherStrangers()...),
		decoy("ReportedHW", false, otherReports()...),
		decoy("VersionAfter", false, func(r *kafka.Rules) { r.VersionAfter = func(version int64) int64 { return version + 2 } }),
		decoy(stepsField, false, reference.Except(otherOrders(), 0, 2, 10, 12, 13, 18, 22, 23, 24, 25, 26, 28, 31)...),
	}
}

// A threshold computes an offset that a decoy requires a follower to reach.
type threshold func(s *kafka.State, f *kafka.Follower) int64

func thresholds() []threshold {
	all := []threshold{
		func(_ *kafka.State, f *kafka.Follower) int64 { return f.LastFetchLeaderLEO },
		func(s *kafka.State, _ *kafka.Follower) int64 { return s.HW },
		func(_ *kafka.State, f *kafka.Follower) int64 { return f.LEO },
		func(s *kafka.State, _ *kafka.Follower) int64 { return s.LEO },
		func(s *kafka.State, _ *kafka.Follower) int64 { return s.Start },
		func(s *kafka.State, _ *kafka.Follower) int64 { return s.LEO / 2 },
	}
	for _, of := range all[:4] {
		for _, n := range []int64{-2, -1, 1} {
			all = append(all, func(s *kafka.State, f *kafka.Follower) int64 { return of(s, f) + n })
		}
	}
	return all
}

// otherCredits returns wrong rules for lastCaughtUpTime. In the correct rule, a follower that reaches
// the offset at which the leader's log ended at its previous fetch was caught up at the time of that
// fetch. The variants require a different offset, or use the current time.
func otherCredits() []edit {
	var variants []edit
	for i, from := range thresholds() {
		for _, now := range []bool{false, true} {
			if i == 0 && !now {
				continue // this combination is the correct rule
			}
			variants = append(variants, func(r *kafka.Rules) {
				r.CaughtUpTime = func(s *kafka.State, i int, t, offset int64) int64 {
					f := &s.Followers[i]
					switch {
					case offset >= s.LEO || now && offset >= from(s, f):
						return max(f.LastCaughtUpTime, t)
					case offset >= from(s, f):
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

// creditConditions returns variants that update lastCaughtUpTime only if some extra condition holds.
func creditConditions() []edit {
	var variants []edit
	for _, holds := range []func(s *kafka.State, i int, offset int64) bool{
		func(s *kafka.State, i int, _ int64) bool { return s.ISR.Has(i) },
		func(s *kafka.State, i int, _ int64) bool { return !s.ISR.Has(i) },
		func(s *kafka.State, i int, _ int64) bool { return s.Followers[i].LEO != kafka.Unknown },
		func(s *kafka.State, i int, offset int64) bool { return offset > s.Followers[i].LEO },
		func(s *kafka.State, _ int, offset int64) bool { return offset >= s.HW },
		func(s *kafka.State, _ int, _ int64) bool { return s.Pending.Kind == kafka.NoChange },
		func(s *kafka.State, i int, _ int64) bool { return s.Metadata[i].Health == kafka.Alive },
	} {
		variants = append(variants, func(r *kafka.Rules) {
			credit := r.CaughtUpTime
			r.CaughtUpTime = func(s *kafka.State, i int, t, offset int64) int64 {
				if !holds(s, i, offset) {
					return s.Followers[i].LastCaughtUpTime
				}
				return credit(s, i, t, offset)
			}
		})
	}
	return variants
}

func otherFetchTimes() []edit {
	var variants []edit
	for _, counts := range []func(s *kafka.State, i int, offset int64) bool{
		func(s *kafka.State, i int, offset int64) bool { return offset > s.Followers[i].LEO },
		func(s *kafka.State, i int, _ int64) bool { return s.ISR.Has(i) },
		func(s *kafka.State, i int, _ int64) bool { return s.Followers[i].LEO == kafka.Unknown },
		func(*kafka.State, int, int64) bool { return false },
	} {
		variants = append(variants, func(r *kafka.Rules) {
			r.FetchTime = func(s *kafka.State, i int, t, offset int64) int64 {
				if counts(s, i, offset) {
					return t
				}
				return s.Followers[i].LastFetchTime
			}
		})
	}
	return variants
}

func otherLEOs() []edit {
	var variants []edit
	for _, leo := range []func(s *kafka.State, old, offset int64) int64{
		func(s *kafka.State, _, _ int64) int64 { return s.LEO },
		func(s *kafka.State, _, offset int64) int64 { return min(offset, s.HW) },
		func(s *kafka.State, _, offset int64) int64 { return max(offset, s.HW) },
		func(s *kafka.State, _, offset int64) int64 { return min(offset+1, s.LEO) },
		func(_ *kafka.State, _, offset int64) int64 { return max(0, offset-1) },
		func(_ *kafka.State, old, offset int64) int64 { return min(offset, max(0, old)+1) },
		func(_ *kafka.State, old, offset int64) int64 { return min(offset, max(0, old)+2) },
		func(_ *kafka.State, old, offset int64) int64 { return (max(0, old) + offset) / 2 },
		func(s *kafka.State, _, offset int64) int64 { return (s.LEO + offset) / 2 },
	} {
		variants = append(variants, func(r *kafka.Rules) {
			r.LEOAfter = func(s *kafka.State, i int, offset int64) int64 { return leo(s, s.Followers[i].LEO, offset) }
		})
	}
	return variants
}

func otherFetchOffsets() []edit {
	return []edit{
		func(r *kafka.Rules) {
			r.Believes = func(_ *kafka.State, offset int64) int64 { return max(0, offset-1) }
		},
		func(r *kafka.Rules) { r.Believes = func(_ *kafka.State, offset int64) int64 { return offset + 1 } },
		func(r *kafka.Rules) {
			r.Believes = func(s *kafka.State, offset int64) int64 { return min(offset, s.LEO+1) }
		},
	}
}

// otherLags returns wrong rules for whether a follower is caught up. They differ in the offset that the
// follower must reach and in the time limit.
func otherLags() []edit {
	var variants []edit
	limits := []func(lagMax int64) int64{
		func(lagMax int64) int64 { return lagMax }, func(lagMax int64) int64 { return lagMax / 2 },
		func(lagMax int64) int64 { return lagMax + lagMax/2 }, func(lagMax int64) int64 { return 2 * lagMax },
		func(lagMax int64) int64 { return lagMax + 1 },
	}
	add := func(is func(c *kafka.Config, s *kafka.State, f *kafka.Follower, t int64) bool) {
		variants = append(variants, func(r *kafka.Rules) {
			r.IsCaughtUp = func(c *kafka.Config, s *kafka.State, i int, t int64) bool { return is(c, s, &s.Followers[i], t) }
		})
	}
	for _, limit := range limits {
		for i, enough := range thresholds()[1:] {
			if i == 1 || i == 2 {
				continue // skip the follower's own LEO (always reached) and the leader's LEO (used below)
			}
			add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, t int64) bool {
				return f.LEO >= enough(s, f) || t-f.LastCaughtUpTime <= limit(c.LagMax)
			})
		}
		add(func(c *kafka.Config, _ *kafka.State, f *kafka.Follower, t int64) bool {
			return t-f.LastCaughtUpTime <= limit(c.LagMax)
		})
		add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, t int64) bool {
			return f.LEO == s.LEO && t-f.LastCaughtUpTime <= limit(c.LagMax)
		})
		add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, t int64) bool {
			return f.LEO == s.LEO || t-f.LastFetchTime <= limit(c.LagMax)
		})
	}
	for _, limit := range limits[1:] {
		add(func(c *kafka.Config, s *kafka.State, f *kafka.Follower, t int64) bool {
			return f.LEO == s.LEO || t-f.LastCaughtUpTime <= limit(c.LagMax)
		})
	}
	add(func(_ *kafka.Config, s *kafka.State, f *kafka.Follower, _ int64) bool { return f.LEO == s.LEO })
	return variants
}

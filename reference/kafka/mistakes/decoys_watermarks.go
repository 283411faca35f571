package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/kafka"
)

// This file defines the decoys for appends, the high watermark (HW), leader epochs and the order of actions. The
// function decoys in decoys.go adds them to the catalogue.

// refusalVariants returns wrong rules for when an APPEND is refused. Most of them refuse whenever the correct rule
// does, and also in one other situation. The last two refuse too rarely.
func refusalVariants() []mutation {
	var variants []mutation
	correct := kafka.CorrectRules().Refuses
	for _, alsoRefuses := range []func(c *kafka.Config, s *kafka.State, acksAll bool) bool{
		func(_ *kafka.Config, s *kafka.State, acksAll bool) bool {
			return acksAll && s.Pending.Kind != kafka.NoChange
		},
		func(_ *kafka.Config, s *kafka.State, acksAll bool) bool {
			return acksAll && s.Pending.Kind == kafka.Shrink
		},
		func(_ *kafka.Config, s *kafka.State, acksAll bool) bool { return acksAll && s.HW < s.LEO },
		func(_ *kafka.Config, s *kafka.State, acksAll bool) bool {
			return acksAll && s.ISR.Size() < s.Replicas.Size()
		},
		func(_ *kafka.Config, s *kafka.State, acksAll bool) bool {
			return acksAll && 2*s.ISR.Size() <= s.Replicas.Size()
		},
		func(_ *kafka.Config, s *kafka.State, acksAll bool) bool { return acksAll && s.ISR.Size() < 2 },
		func(c *kafka.Config, s *kafka.State, acksAll bool) bool { return acksAll && s.ISR.Size() <= c.MinISR },
	} {
		variants = append(variants, func(r *kafka.Rules) {
			r.Refuses = func(r *kafka.Rules, c *kafka.Config, s *kafka.State, acksAll bool) bool {
				return correct(r, c, s, acksAll) || alsoRefuses(c, s, acksAll)
			}
		})
	}
	return append(variants, func(r *kafka.Rules) {
		r.Refuses = func(*kafka.Rules, *kafka.Config, *kafka.State, bool) bool { return false }
	}, func(r *kafka.Rules) {
		r.Refuses = func(r *kafka.Rules, c *kafka.Config, s *kafka.State, acksAll bool) bool {
			return acksAll && r.InSync(s) < r.MinISR(c, s)-1
		}
	})
}

// acknowledgementVariants returns wrong rules for when an append p is acknowledged. p.First and p.Last are the offsets
// of the append's first and last records, and p.All is true for acks=all.
func acknowledgementVariants() []mutation {
	type rule = func(s *kafka.State, p kafka.Produced) bool
	return reference.VariantPer([]rule{
		func(s *kafka.State, p kafka.Produced) bool { return s.HW > p.Last },
		func(s *kafka.State, p kafka.Produced) bool { return !p.All || s.HW > p.First },
		func(s *kafka.State, p kafka.Produced) bool { return !p.All || s.HW >= p.First },
		func(s *kafka.State, p kafka.Produced) bool { return !p.All || s.HW > p.Last+1 },
		func(s *kafka.State, p kafka.Produced) bool { return !p.All || s.HW >= s.LEO },
		func(s *kafka.State, p kafka.Produced) bool {
			return !p.All || s.HW > p.Last && s.Pending.Kind == kafka.NoChange
		},
		func(s *kafka.State, p kafka.Produced) bool { return p.All && s.HW > p.Last },
		func(s *kafka.State, p kafka.Produced) bool {
			return !p.All || countCopies(s, s.Replicas, p) == s.Replicas.Size()
		},
		func(s *kafka.State, p kafka.Produced) bool {
			return !p.All || 2*countCopies(s, s.Replicas, p) > s.Replicas.Size()
		},
		func(s *kafka.State, p kafka.Produced) bool {
			return !p.All || 2*countCopies(s, s.ISR, p) > s.ISR.Size()
		},
		func(s *kafka.State, p kafka.Produced) bool {
			return !p.All || countCopies(s, s.Replicas, p) >= min(2, s.Replicas.Size())
		},
	}, func(r *kafka.Rules, answered rule) { r.Answered = answered })
}

// countCopies counts the brokers in the given set that have all the records of append p. The leader
// always counts.
func countCopies(s *kafka.State, brokers kafka.Set, p kafka.Produced) int64 {
	copies := kafka.SetOf(kafka.Leader)
	for i := range brokers.Each() {
		if i != kafka.Leader && s.Followers[i].LEO > p.Last {
			copies = copies.With(i)
		}
	}
	return copies.Size()
}

// minISRVariants returns wrong formulas for the effective min.insync.replicas.
func minISRVariants() []mutation {
	type rule = func(minISR, replicas int64) int64
	return reference.VariantPer([]rule{
		func(minISR, replicas int64) int64 { return min(minISR, replicas-1) },
		func(minISR, replicas int64) int64 { return min(minISR-1, replicas) },
		func(minISR, replicas int64) int64 { return min(minISR+1, replicas) },
		func(minISR, replicas int64) int64 { return min(minISR, replicas/2+1) },
		func(minISR, replicas int64) int64 { return min(max(minISR, 2), replicas) },
		func(_, replicas int64) int64 { return replicas },
		func(_, replicas int64) int64 { return replicas/2 + 1 },
	}, func(r *kafka.Rules, minimum rule) {
		r.MinISR = func(c *kafka.Config, s *kafka.State) int64 { return minimum(c.MinISR, s.Replicas.Size()) }
	})
}

// inSyncCountVariants returns wrong rules for which brokers count toward min.insync.replicas.
func inSyncCountVariants() []mutation {
	type rule = func(s *kafka.State) kafka.Set
	return reference.VariantPer([]rule{
		func(s *kafka.State) kafka.Set { return s.ISR.Without(kafka.SetOf(kafka.Leader)) },
		func(s *kafka.State) kafka.Set { return s.ISR.Without(s.Pending.Brokers) },
		func(s *kafka.State) kafka.Set { return aliveOnly(s, s.ISR) },
		func(s *kafka.State) kafka.Set { return fetchedOnly(s, s.ISR) },
	}, func(r *kafka.Rules, counts rule) { r.InSync = func(s *kafka.State) int64 { return counts(s).Size() } })
}

// aliveOnly returns the given set without the followers that are fenced or shutting down.
func aliveOnly(s *kafka.State, brokers kafka.Set) kafka.Set {
	return filterFollowers(brokers, func(i int) bool { return s.Metadata[i].Health == kafka.Alive })
}

// fetchedOnly returns the given set without the followers that have never fetched.
func fetchedOnly(s *kafka.State, brokers kafka.Set) kafka.Set {
	return filterFollowers(brokers, func(i int) bool { return s.Followers[i].LEO != kafka.Unknown })
}

func filterFollowers(brokers kafka.Set, keep func(i int) bool) kafka.Set {
	for i := range brokers.Each() {
		if i != kafka.Leader && !keep(i) {
			brokers = brokers.Without(kafka.SetOf(i))
		}
	}
	return brokers
}

// maximalISRVariants returns wrong rules for which brokers limit the high watermark.
func maximalISRVariants() []mutation {
	correct := kafka.CorrectRules().MaximalISR
	type rule = func(s *kafka.State) kafka.Set
	return reference.VariantPer([]rule{
		func(s *kafka.State) kafka.Set { return s.Replicas },
		func(s *kafka.State) kafka.Set { return kafka.SetOf(kafka.Leader) },
		func(s *kafka.State) kafka.Set { return aliveOnly(s, correct(s)) },
		func(s *kafka.State) kafka.Set { return aliveOnly(s, s.Replicas) },
		func(s *kafka.State) kafka.Set { return fetchedOnly(s, correct(s)) },
		func(s *kafka.State) kafka.Set { return fetchedOnly(s, s.Replicas) },
		func(s *kafka.State) kafka.Set { return correct(s).Without(s.Pending.Brokers) },
	}, func(r *kafka.Rules, maximal rule) { r.MaximalISR = maximal })
}

// waitsForVariants returns wrong rules for whether the high watermark waits for follower i, which is
// outside the ISR.
func waitsForVariants() []mutation {
	type rule = func(r *kafka.Rules, c *kafka.Config, s *kafka.State, i int, now int64) bool
	return reference.VariantPer([]rule{
		func(r *kafka.Rules, _ *kafka.Config, s *kafka.State, i int, _ int64) bool { return r.Eligible(s, i) },
		func(*kafka.Rules, *kafka.Config, *kafka.State, int, int64) bool { return true },
		func(r *kafka.Rules, _ *kafka.Config, s *kafka.State, i int, _ int64) bool {
			return r.Eligible(s, i) && s.Followers[i].LEO >= s.HW
		},
		func(r *kafka.Rules, c *kafka.Config, s *kafka.State, i int, now int64) bool {
			return r.Eligible(s, i) && now-s.Followers[i].LastFetchTime <= c.LagMax
		},
		func(r *kafka.Rules, c *kafka.Config, s *kafka.State, i int, now int64) bool {
			return r.IsCaughtUp(c, s, i, now) && s.Metadata[i].Health == kafka.Alive
		},
	}, func(r *kafka.Rules, waits rule) { r.WaitsFor = waits })
}

// epochErrorVariants returns wrong rules for a fetch whose leader epoch is not the current one. There is
// a variant for each pair of errors: one for an older epoch and one for a newer epoch.
func epochErrorVariants() []mutation {
	errors := []kafka.FetchError{kafka.Served, kafka.FencedEpoch, kafka.UnknownEpoch, kafka.NotLeaderOrFollower, kafka.OutOfRange}
	unwanted := map[kafka.FetchError][]kafka.FetchError{ // the errors for a newer epoch, by that for an older one
		kafka.Served:       {kafka.UnknownEpoch},
		kafka.FencedEpoch:  {kafka.UnknownEpoch, kafka.Served},
		kafka.UnknownEpoch: {kafka.FencedEpoch},
	}
	var variants []mutation
	for _, older := range errors {
		for _, newer := range errors {
			if !slices.Contains(unwanted[older], newer) {
				variants = append(variants, epochErrors(older, newer))
			}
		}
	}
	return variants
}

// divergenceVariants returns wrong rules for whether a follower's log diverges from the leader's. In each of them,
// lastEpoch is the leader epoch of the follower's last record. found holds the greatest epoch in the leader's log that
// is not above lastEpoch, and the offset at which that epoch ends.
func divergenceVariants() []mutation {
	type rule = func(s *kafka.State, found kafka.EpochStart, lastEpoch, offset int64) bool
	return reference.VariantPer([]rule{
		func(_ *kafka.State, found kafka.EpochStart, lastEpoch, _ int64) bool { return found.Epoch < lastEpoch },
		func(_ *kafka.State, found kafka.EpochStart, _, offset int64) bool { return found.Offset < offset },
		func(_ *kafka.State, found kafka.EpochStart, lastEpoch, offset int64) bool {
			return found.Epoch < lastEpoch && found.Offset < offset
		},
		func(s *kafka.State, _ kafka.EpochStart, lastEpoch, _ int64) bool { return lastEpoch < s.Epoch },
		func(_ *kafka.State, found kafka.EpochStart, lastEpoch, offset int64) bool {
			return found.Epoch < lastEpoch || found.Offset+1 < offset
		},
		func(_ *kafka.State, found kafka.EpochStart, lastEpoch, offset int64) bool {
			return found.Epoch < lastEpoch || found.Offset != offset
		},
	}, func(r *kafka.Rules, diverges rule) {
		r.Diverges = func(r *kafka.Rules, s *kafka.State, lastEpoch, offset int64) bool {
			return diverges(s, r.EpochEnd(s, lastEpoch), lastEpoch, offset)
		}
	})
}

// epochEndVariants returns wrong versions of the rule EpochEnd, which looks up the epoch of a follower's last record in
// the leader's log. They all find the right epoch, but return a wrong offset for its end.
func epochEndVariants() []mutation {
	correct := kafka.CorrectRules().EpochEnd
	type rule = func(s *kafka.State, found kafka.EpochStart) kafka.EpochStart
	return reference.VariantPer([]rule{
		func(s *kafka.State, found kafka.EpochStart) kafka.EpochStart {
			if found.Offset < s.LEO {
				found.Offset = max(0, found.Offset-1)
			}
			return found
		},
		func(_ *kafka.State, found kafka.EpochStart) kafka.EpochStart {
			return kafka.EpochStart{Epoch: found.Epoch, Offset: max(0, found.Offset-1)}
		},
		func(_ *kafka.State, found kafka.EpochStart) kafka.EpochStart {
			return kafka.EpochStart{Epoch: found.Epoch, Offset: found.Offset + 1}
		},
		func(s *kafka.State, found kafka.EpochStart) kafka.EpochStart {
			return kafka.EpochStart{Epoch: found.Epoch, Offset: min(found.Offset, s.HW)}
		},
		func(s *kafka.State, found kafka.EpochStart) kafka.EpochStart {
			for _, known := range s.Epochs {
				if known.Epoch == found.Epoch {
					return known // the start of the epoch instead of its end
				}
			}
			return found
		},
	}, func(r *kafka.Rules, end rule) {
		r.EpochEnd = func(s *kafka.State, lastEpoch int64) kafka.EpochStart { return end(s, correct(s, lastEpoch)) }
	})
}

func nonReplicaErrorVariants() []mutation {
	var variants []mutation
	for _, err := range []kafka.FetchError{kafka.Served, kafka.FencedEpoch, kafka.OutOfRange} {
		// The rule Stranger is the error for a fetch by a broker that is not a replica.
		variants = append(variants, func(r *kafka.Rules) { r.Stranger = err })
	}
	return variants
}

func reportedHWVariants() []mutation {
	type rule = func(before, after int64) int64
	return reference.VariantPer([]rule{
		func(before, _ int64) int64 { return max(0, before-1) },
		func(before, _ int64) int64 { return before + 1 },
		func(_, after int64) int64 { return max(0, after-1) },
	}, func(r *kafka.Rules, hw rule) { r.ReportedHW = hw })
}

// stepVariants returns variants of the rules in which one command lacks an action or has extra ones.
func stepVariants() []mutation {
	type steps = []kafka.Action
	type edit = steplist.Edit[kafka.Action]
	noAnswers := steplist.Removing(kafka.AnswerAppends)
	raiseLast := func(s steps) steps { return steplist.Append(s, kafka.RaiseHW, kafka.AnswerAppends) }
	raiseFirst := func(s steps) steps { return steplist.Prepend(s, kafka.RaiseHW, kafka.AnswerAppends) }
	shrinkLast := func(s steps) steps { return steplist.Append(s, kafka.ProposeShrink) }
	shrinkFirst := func(s steps) steps { return steplist.Prepend(s, kafka.ProposeShrink) }
	return slices.Concat(
		reference.VariantPer([]edit{noAnswers, raiseFirst, shrinkLast, shrinkFirst},
			func(r *kafka.Rules, e edit) { r.Steps.Lead = e(r.Steps.Lead) }),
		reference.VariantPer([]edit{raiseLast, raiseFirst, shrinkLast, shrinkFirst},
			func(r *kafka.Rules, e edit) { r.Steps.Register = e(r.Steps.Register) }),
		reference.VariantPer([]edit{noAnswers, shrinkLast, shrinkFirst},
			func(r *kafka.Rules, e edit) { r.Steps.Append = e(r.Steps.Append) }),
		reference.VariantPer(
			[]edit{steplist.Removing(kafka.RaiseHWIfMoved), noAnswers, raiseFirst, shrinkLast, shrinkFirst},
			func(r *kafka.Rules, e edit) { r.Steps.Fetch = e(r.Steps.Fetch) }),
		reference.VariantPer([]edit{noAnswers, raiseFirst, shrinkLast},
			func(r *kafka.Rules, e edit) { r.Steps.Respond = e(r.Steps.Respond) }),
		reference.VariantPer([]edit{raiseLast, raiseFirst, shrinkLast, shrinkFirst},
			func(r *kafka.Rules, e edit) { r.Steps.Status = e(r.Steps.Status) }),
	)
}

package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/kafka"
)

// This file defines the decoys for joining and leaving the ISR, for broker metadata and for the controller's answers.
// The function decoys in decoys.go adds them to the catalogue.

// joinOffsetVariants returns wrong versions of the rule Reached, which decides whether a follower has fetched enough
// records to join the ISR. They differ in the offset that the follower must reach, and in whether the follower must
// also reach s.Start, the offset at which the leader epoch began.
func joinOffsetVariants() []mutation {
	var variants []mutation
	for _, required := range thresholdsExcept(
		threshold{previousLeaderLEO, 0}, threshold{highWatermark, 0}, threshold{ownLEO, 0}, threshold{leaderLEO, 0},
		threshold{previousLeaderLEO, +1}, threshold{ownLEO, +1}, threshold{leaderLEO, +1},
	) {
		for _, needsEpochStart := range []bool{false, true} {
			if required.base == ownLEO && !needsEpochStart {
				continue // every follower would join
			}
			variants = append(variants, func(r *kafka.Rules) {
				r.Reached = func(_ *kafka.Config, s *kafka.State, i int, _ int64) bool {
					f := &s.Followers[i]
					return required.isReachedBy(f.LEO, s, f) && (!needsEpochStart || f.LEO >= s.Start)
				}
			})
		}
	}
	return append(variants, func(r *kafka.Rules) {
		r.Reached = func(_ *kafka.Config, s *kafka.State, i int, _ int64) bool {
			for member := range s.ISR.Without(kafka.SetOf(kafka.Leader)).Each() {
				if s.Followers[i].LEO < s.Followers[member].LEO {
					return false
				}
			}
			return s.Followers[i].LEO >= s.HW
		}
	})
}

// eligibilityVariants returns wrong rules for which health and which broker epoch allow a follower to
// join the ISR.
func eligibilityVariants() []mutation {
	type epochTest = func(current, fetched int64) bool
	notOlder := func(current, fetched int64) bool { return fetched >= current }
	notNewer := func(current, fetched int64) bool { return fetched != kafka.Unknown && fetched <= current }
	known := func(_, fetched int64) bool { return fetched != kafka.Unknown }
	anyEpoch := func(_, _ int64) bool { return true }
	combine := func(healthOK func(kafka.Health) bool, epochTests ...epochTest) []mutation {
		return reference.VariantPer(epochTests, func(r *kafka.Rules, epochOK epochTest) {
			r.Eligible = func(s *kafka.State, i int) bool {
				return healthOK(s.Metadata[i].Health) && epochOK(s.Metadata[i].Epoch, s.Followers[i].BrokerEpoch)
			}
		})
	}
	return slices.Concat(
		combine(func(h kafka.Health) bool { return h == kafka.Alive }, notOlder, notNewer, anyEpoch),
		combine(func(h kafka.Health) bool { return h != kafka.Fenced }, notOlder, notNewer, known, anyEpoch),
		combine(func(h kafka.Health) bool { return h != kafka.ShuttingDown }, notOlder, notNewer, known, anyEpoch),
		combine(func(kafka.Health) bool { return true }, notOlder, notNewer, known, anyEpoch),
	)
}

// leavingVariants returns wrong rules for which followers CHECK removes from the ISR, given the set late of the members
// that are not caught up. They remove only the last member of that set, all of its members but the first, or every
// follower.
func leavingVariants() []mutation {
	return []mutation{
		func(r *kafka.Rules) {
			r.Leaving = func(_ *kafka.Config, late kafka.Set) kafka.Set {
				last := kafka.Set(0)
				for i := range late.Each() {
					last = kafka.SetOf(i)
				}
				return last
			}
		},
		func(r *kafka.Rules) {
			r.Leaving = func(_ *kafka.Config, late kafka.Set) kafka.Set {
				if first := late & -late; late != first { // late & -late keeps only the broker with the lowest index
					return late.Without(first)
				}
				return late
			}
		},
		func(r *kafka.Rules) {
			r.Leaving = func(c *kafka.Config, _ kafka.Set) kafka.Set {
				all := kafka.Set(0)
				for i := 1; i < len(c.Brokers); i++ {
					all = all.With(i)
				}
				return all
			}
		},
	}
}

// outcomeVariants returns wrong rules for what the controller's answer does to the pending change of the ISR. Each rule
// changes the effect of one answer, or gives all errors the same effect.
func outcomeVariants() []mutation {
	correct := kafka.CorrectRules().OutcomeOf
	unwanted := map[kafka.Outcome][]kafka.Answer{
		kafka.Undo: {kafka.UnknownServerError},
		kafka.Stay: {kafka.IneligibleReplica, kafka.UnknownServerError},
	}
	var variants []mutation
	for _, outcome := range []kafka.Outcome{kafka.Commit, kafka.Undo, kafka.Stay, kafka.Retry} {
		for answer := kafka.OK; answer <= kafka.UnknownServerError; answer++ {
			if outcome == correct(answer) || slices.Contains(unwanted[outcome], answer) {
				continue
			}
			variants = append(variants, func(r *kafka.Rules) { r.OutcomeOf = withOutcome(correct, outcome, answer) })
		}
		variants = append(variants, func(r *kafka.Rules) {
			r.OutcomeOf = func(given kafka.Answer) kafka.Outcome {
				if given != kafka.OK {
					return outcome
				}
				return kafka.Commit
			}
		})
	}
	return variants
}

// metadataUpdateVariants returns variants in which the BROKER command ignores part of the update, or
// has side effects.
func metadataUpdateVariants() []mutation {
	type rule = func(s *kafka.State, i int, update kafka.Broker)
	return reference.VariantPer([]rule{
		func(s *kafka.State, i int, update kafka.Broker) { s.Metadata[i].Health = update.Health },
		func(s *kafka.State, i int, update kafka.Broker) { s.Metadata[i].Epoch = update.Epoch },
		func(*kafka.State, int, kafka.Broker) {},
		func(s *kafka.State, i int, update kafka.Broker) {
			if update.Epoch > s.Metadata[i].Epoch {
				s.Followers[i].LastCaughtUpTime = 0
			}
			s.Metadata[i] = update
		},
		func(s *kafka.State, i int, update kafka.Broker) {
			if s.Metadata[i] = update; update.Health == kafka.ShuttingDown {
				s.ISR = s.ISR.Without(kafka.SetOf(i))
			}
		},
	}, func(r *kafka.Rules, apply rule) { r.TakeMetadata = apply })
}

// brokerEpochCheckVariants returns wrong versions of the rule OldLife, which refuses a fetch that was sent before the
// follower restarted. They differ in how they compare the fetch's broker epoch with the one in the metadata, and in how
// the follower's health affects the decision.
func brokerEpochCheckVariants() []mutation {
	type rule = func(broker kafka.Broker, epoch int64) bool
	return reference.VariantPer([]rule{
		func(broker kafka.Broker, epoch int64) bool {
			return broker.Health == kafka.Alive && epoch < broker.Epoch
		},
		func(broker kafka.Broker, epoch int64) bool {
			return broker.Health == kafka.Fenced && epoch < broker.Epoch
		},
		func(broker kafka.Broker, epoch int64) bool { return epoch > broker.Epoch },
		func(broker kafka.Broker, epoch int64) bool {
			return broker.Health != kafka.Alive || epoch < broker.Epoch
		},
		func(broker kafka.Broker, epoch int64) bool {
			return broker.Health == kafka.ShuttingDown || broker.Health == kafka.Alive && epoch < broker.Epoch
		},
	}, func(r *kafka.Rules, refused rule) {
		r.OldLife = func(s *kafka.State, i int, epoch int64) bool { return refused(s.Metadata[i], epoch) }
	})
}

// resetVariants returns wrong rules for what the leader still remembers of each follower when a new
// leader epoch begins.
func resetVariants() []mutation {
	correct := kafka.CorrectRules().Reset
	type rule = func(s *kafka.State, f *kafka.Follower, before kafka.Follower, member bool, now int64)
	return reference.VariantPer([]rule{
		func(_ *kafka.State, f *kafka.Follower, before kafka.Follower, member bool, _ int64) {
			if !member {
				f.LastCaughtUpTime, f.LastFetchTime, f.LastFetchLeaderLEO = before.LastCaughtUpTime, before.LastFetchTime, before.LastFetchLeaderLEO
			}
		},
		func(_ *kafka.State, f *kafka.Follower, before kafka.Follower, member bool, _ int64) {
			if member {
				f.LastCaughtUpTime, f.LastFetchTime, f.LastFetchLeaderLEO = before.LastCaughtUpTime, before.LastFetchTime, before.LastFetchLeaderLEO
			}
		},
		func(_ *kafka.State, f *kafka.Follower, _ kafka.Follower, _ bool, now int64) { f.LastFetchTime = now },
		func(s *kafka.State, f *kafka.Follower, _ kafka.Follower, member bool, _ int64) {
			if member {
				f.LEO = s.HW
			}
		},
		func(_ *kafka.State, f *kafka.Follower, _ kafka.Follower, member bool, _ int64) {
			if !member {
				f.LEO = kafka.Unknown
			}
		},
		func(_ *kafka.State, f *kafka.Follower, _ kafka.Follower, _ bool, _ int64) {
			f.BrokerEpoch = kafka.Unknown
		},
	}, func(r *kafka.Rules, adjust rule) {
		r.Reset = func(r *kafka.Rules, s *kafka.State, i int, now int64) {
			before := s.Followers[i]
			correct(r, s, i, now)
			adjust(s, &s.Followers[i], before, s.ISR.Has(i), now)
		}
	})
}

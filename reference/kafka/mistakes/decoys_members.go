package mistakes

import "isrgrade/reference/kafka"

// This file defines the decoys for joining and leaving the ISR, for broker metadata and for the
// controller's answers. A decoy is a wrong rule that is never reported; decoys.go explains its purpose.

// otherGoals returns variants of the rule for joining the ISR. They differ in the offset that a
// follower must reach, and in whether it must also reach the start of the leader epoch.
func otherGoals() []edit {
	var variants []edit
	for i, from := range thresholds()[1:] {
		for _, start := range []bool{false, true} {
			if i == 0 && start || i == 1 {
				continue // skip the correct rule, and comparing the follower's offset with itself
			}
			variants = append(variants, func(r *kafka.Rules) {
				r.Reached = func(_ *kafka.Config, s *kafka.State, i int, _ int64) bool {
					f := &s.Followers[i]
					return f.LEO >= from(s, f) && (!start || f.LEO >= s.Start)
				}
			})
		}
	}
	return append(variants, func(r *kafka.Rules) {
		r.Reached = func(*kafka.Config, *kafka.State, int, int64) bool { return false }
	}, func(r *kafka.Rules) {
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

// otherEligibility returns wrong rules for which health and which broker epoch allow a follower to join
// the ISR.
func otherEligibility() []edit {
	var variants []edit
	for _, health := range []func(h kafka.Health) bool{
		func(h kafka.Health) bool { return h == kafka.Alive },
		func(h kafka.Health) bool { return h != kafka.Fenced },
		func(h kafka.Health) bool { return h != kafka.ShuttingDown },
		func(kafka.Health) bool { return true },
		func(kafka.Health) bool { return false },
	} {
		for _, epochs := range []func(known, fetched int64) bool{
			func(known, fetched int64) bool { return fetched >= known },
			func(known, fetched int64) bool { return fetched != kafka.Unknown && fetched <= known },
			func(_, fetched int64) bool { return fetched != kafka.Unknown },
			func(_, _ int64) bool { return true },
		} {
			variants = append(variants, func(r *kafka.Rules) {
				r.Eligible = func(s *kafka.State, i int) bool {
					return health(s.Metadata[i].Health) && epochs(s.Metadata[i].Epoch, s.Followers[i].BrokerEpoch)
				}
			})
		}
	}
	return variants
}

func otherLeavers() []edit {
	return []edit{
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
				if first := late & -late; late != first {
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

// otherOutcomes returns wrong rules for the effect of the controller's answer. Each changes the effect
// of one answer, or gives all errors the same effect.
func otherOutcomes() []edit {
	right := kafka.Right().OutcomeOf
	var variants []edit
	for _, outcome := range []kafka.Outcome{kafka.Commit, kafka.Undo, kafka.Stay, kafka.Retry} {
		for answer := kafka.OK; answer <= kafka.UnknownServerError; answer++ {
			if outcome == right(answer) {
				continue
			}
			variants = append(variants, func(r *kafka.Rules) { r.OutcomeOf = withOutcome(right, outcome, answer) })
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

// otherMetadata returns variants in which the BROKER command ignores part of the update, or has side
// effects.
func otherMetadata() []edit {
	var variants []edit
	for _, take := range []func(s *kafka.State, i int, metadata kafka.Broker){
		func(s *kafka.State, i int, metadata kafka.Broker) { s.Metadata[i].Health = metadata.Health },
		func(s *kafka.State, i int, metadata kafka.Broker) { s.Metadata[i].Epoch = metadata.Epoch },
		func(*kafka.State, int, kafka.Broker) {},
		func(s *kafka.State, i int, metadata kafka.Broker) {
			if metadata.Epoch > s.Metadata[i].Epoch {
				s.Followers[i].LEO, s.Followers[i].BrokerEpoch = kafka.Unknown, kafka.Unknown
			}
			s.Metadata[i] = metadata
		},
		func(s *kafka.State, i int, metadata kafka.Broker) {
			if metadata.Epoch > s.Metadata[i].Epoch {
				s.Followers[i].LastCaughtUpTime = 0
			}
			s.Metadata[i] = metadata
		},
		func(s *kafka.State, i int, metadata kafka.Broker) {
			if s.Metadata[i] = metadata; metadata.Health != kafka.Alive {
				s.ISR = s.ISR.Without(kafka.SetOf(i))
			}
		},
		func(s *kafka.State, i int, metadata kafka.Broker) {
			if s.Metadata[i] = metadata; metadata.Health == kafka.ShuttingDown {
				s.ISR = s.ISR.Without(kafka.SetOf(i))
			}
		},
	} {
		variants = append(variants, func(r *kafka.Rules) { r.TakeMetadata = take })
	}
	return variants
}

// otherBrokerEpochChecks returns wrong rules for which fetches are refused because of the follower's
// health or broker epoch.
func otherBrokerEpochChecks() []edit {
	var variants []edit
	for _, refused := range []func(known kafka.Broker, epoch int64) bool{
		func(known kafka.Broker, epoch int64) bool { return epoch < known.Epoch },
		func(known kafka.Broker, epoch int64) bool { return known.Health == kafka.Alive && epoch < known.Epoch },
		func(known kafka.Broker, epoch int64) bool { return known.Health == kafka.Fenced && epoch < known.Epoch },
		func(known kafka.Broker, epoch int64) bool { return epoch > known.Epoch },
		func(known kafka.Broker, epoch int64) bool {
			return known.Health != kafka.Fenced && epoch <= known.Epoch-2
		},
		func(known kafka.Broker, epoch int64) bool { return known.Health != kafka.Alive || epoch < known.Epoch },
		func(known kafka.Broker, epoch int64) bool {
			return known.Health == kafka.ShuttingDown || known.Health == kafka.Alive && epoch < known.Epoch
		},
	} {
		variants = append(variants, func(r *kafka.Rules) {
			r.OldLife = func(s *kafka.State, i int, epoch int64) bool { return refused(s.Metadata[i], epoch) }
		})
	}
	return variants
}

// otherResets returns wrong rules for what the leader still remembers of each follower when a new
// leader epoch begins.
func otherResets() []edit {
	right := kafka.Right().Reset
	var variants []edit
	for _, bend := range []func(s *kafka.State, f *kafka.Follower, before kafka.Follower, member bool, t int64){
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
		func(_ *kafka.State, f *kafka.Follower, _ kafka.Follower, _ bool, t int64) { f.LastFetchTime = t },
		func(_ *kafka.State, f *kafka.Follower, _ kafka.Follower, _ bool, _ int64) { f.LastFetchTime = 0 },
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
	} {
		variants = append(variants, func(r *kafka.Rules) {
			r.Reset = func(r *kafka.Rules, s *kafka.State, i int, t int64) {
				before := s.Followers[i]
				right(r, s, i, t)
				bend(s, &s.Followers[i], before, s.ISR.Has(i), t)
			}
		})
	}
	return variants
}

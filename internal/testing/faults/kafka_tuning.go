package faults

import (
	"slices"

	"isrgrade/reference/kafka"
)

type kafkaFault = definition[kafka.Rules]

// tuningKafkaFaults returns the kafka track's faults that may be used to tune the diagnosis.
//
// Each fault replaces one field of [kafka.Rules]. State.Start is the offset at which the leader epoch began. State.Pending is
// a change of the ISR that waits for the controller. Produced is an append, with its First and Last offsets and whether
// it has acks=All.
func tuningKafkaFaults() []kafkaFault {
	return slices.Concat(kafkaLagFaults(), kafkaISRFaults(), kafkaWatermarkFaults(), kafkaEpochFaults())
}

func kafkaLagFaults() []kafkaFault {
	// The lag is the time since the follower was last caught up.
	caughtUpIf := func(name string, condition func(c *kafka.Config, s *kafka.State, f *kafka.Follower, lag int64) bool) kafkaFault {
		return kafkaFault{name: name, rule: "IsCaughtUp", apply: func(r *kafka.Rules) {
			r.IsCaughtUp = func(c *kafka.Config, s *kafka.State, i int, now int64) bool {
				f := &s.Followers[i]
				return condition(c, s, f, now-f.LastCaughtUpTime)
			}
		}}
	}
	fetchAlsoCatchesUpIf := func(name string, condition func(s *kafka.State, f *kafka.Follower, offset int64) bool) kafkaFault {
		return kafkaFault{name: name, rule: "CaughtUpTime", apply: func(r *kafka.Rules) {
			correct := r.CaughtUpTime
			r.CaughtUpTime = func(s *kafka.State, i int, now, offset int64) int64 {
				if f := &s.Followers[i]; condition(s, f, offset) {
					return max(f.LastCaughtUpTime, now)
				}
				return correct(s, i, now, offset)
			}
		}}
	}
	return []kafkaFault{
		caughtUpIf("a follower that is one record behind is caught up", func(c *kafka.Config, s *kafka.State, f *kafka.Follower, lag int64) bool {
			return f.LEO >= s.LEO-1 || lag <= c.LagMax
		}),
		caughtUpIf("a follower at the HW is caught up", func(c *kafka.Config, s *kafka.State, f *kafka.Follower, lag int64) bool {
			return f.LEO >= s.HW || lag <= c.LagMax
		}),
		caughtUpIf("the lag limit is half as long again", func(c *kafka.Config, s *kafka.State, f *kafka.Follower, lag int64) bool {
			return f.LEO == s.LEO || lag <= c.LagMax+c.LagMax/2
		}),
		fetchAlsoCatchesUpIf("a fetch that makes any progress sets the caught-up time", func(_ *kafka.State, f *kafka.Follower, offset int64) bool { return offset > f.LEO }),
		fetchAlsoCatchesUpIf("a fetch at the HW sets the caught-up time", func(s *kafka.State, _ *kafka.Follower, offset int64) bool { return offset >= s.HW }),
		{name: "a fetch sets the follower's LEO to the leader's", rule: "LEOAfter", apply: func(r *kafka.Rules) {
			r.LEOAfter = func(s *kafka.State, _ int, _ int64) int64 { return s.LEO }
		}},
		{name: "a fetch raises the follower's LEO by at most two", rule: "LEOAfter", apply: func(r *kafka.Rules) {
			r.LEOAfter = func(s *kafka.State, i int, offset int64) int64 { return min(offset, max(0, s.Followers[i].LEO)+2) }
		}},
	}
}

func kafkaISRFaults() []kafkaFault {
	joinsIf := func(name string, condition func(s *kafka.State, leo int64) bool) kafkaFault {
		return kafkaFault{name: name, rule: "Reached", apply: func(r *kafka.Rules) {
			// Reached reports whether follower i has enough records to join the ISR.
			r.Reached = func(_ *kafka.Config, s *kafka.State, i int, _ int64) bool { return condition(s, s.Followers[i].LEO) }
		}}
	}
	return []kafkaFault{
		joinsIf("a follower must be above the HW to join", func(s *kafka.State, leo int64) bool { return leo > s.HW && leo >= s.Start }),
		joinsIf("half of the log is enough to join", func(s *kafka.State, leo int64) bool { return 2*leo >= s.LEO }),
		{name: "CHECK removes only the last of the late followers", rule: "Leaving", apply: func(r *kafka.Rules) {
			r.Leaving = func(_ *kafka.Config, late kafka.Set) kafka.Set {
				last := kafka.Set(0)
				for i := range late.Each() {
					last = kafka.SetOf(i)
				}
				return last
			}
		}},
		{name: "a change is retried after INVALID_REQUEST", rule: "OutcomeOf", apply: func(r *kafka.Rules) {
			// OutcomeOf returns what the controller's answer does to the pending change of the ISR.
			correct := r.OutcomeOf
			r.OutcomeOf = func(answer kafka.Answer) kafka.Outcome {
				if answer == kafka.InvalidRequest {
					return kafka.Retry
				}
				return correct(answer)
			}
		}},
		{name: "a change is undone after NEW_LEADER_ELECTED or an unknown topic", rule: "OutcomeOf", apply: func(r *kafka.Rules) {
			correct := r.OutcomeOf
			r.OutcomeOf = func(answer kafka.Answer) kafka.Outcome {
				if answer == kafka.NewLeaderElected || answer == kafka.UnknownTopicID || answer == kafka.UnknownTopicOrPartition {
					return kafka.Undo
				}
				return correct(answer)
			}
		}},
		{name: "a new epoch does not reset the followers outside the ISR", rule: "Reset", apply: func(r *kafka.Rules) {
			correct := r.Reset
			r.Reset = func(r *kafka.Rules, s *kafka.State, i int, now int64) {
				if s.ISR.Has(i) || s.Version == kafka.Unknown { // s.Version is Unknown before the first LEADER command
					correct(r, s, i, now)
				}
			}
		}},
		{name: "STATUS runs the check", rule: "Steps", apply: func(r *kafka.Rules) {
			r.Steps.Status = []kafka.Action{kafka.ProposeShrink, kafka.Print}
		}},
		{name: "BROKER raises the HW", rule: "Steps", apply: func(r *kafka.Rules) {
			// Steps.Register lists the actions that the command BROKER performs.
			r.Steps.Register = []kafka.Action{kafka.TakeBroker, kafka.RaiseHW, kafka.AnswerAppends}
		}},
	}
}

func kafkaWatermarkFaults() []kafkaFault {
	return []kafkaFault{
		{name: "the HW waits for all replicas", rule: "MaximalISR", apply: func(r *kafka.Rules) {
			r.MaximalISR = func(s *kafka.State) kafka.Set { return s.Replicas }
		}},
		{name: "the HW waits for every eligible follower, even a late one", rule: "WaitsFor", apply: func(r *kafka.Rules) {
			r.WaitsFor = func(r *kafka.Rules, _ *kafka.Config, s *kafka.State, i int, _ int64) bool { return r.Eligible(s, i) }
		}},
		{name: "the leader does not count towards min ISR", rule: "InSync", apply: func(r *kafka.Rules) {
			// InSync returns the number of in-sync replicas that is compared with min ISR.
			r.InSync = func(s *kafka.State) int64 { return s.ISR.Size() - 1 }
		}},
		{name: "min ISR is capped at the number of followers", rule: "MinISR", apply: func(r *kafka.Rules) {
			r.MinISR = func(c *kafka.Config, s *kafka.State) int64 { return min(c.MinISR, max(1, s.Replicas.Size()-1)) }
		}},
		{name: "acks all is refused while a change is pending", rule: "Refuses", apply: func(r *kafka.Rules) {
			correct := r.Refuses
			r.Refuses = func(r *kafka.Rules, c *kafka.Config, s *kafka.State, acksAll bool) bool {
				return correct(r, c, s, acksAll) || acksAll && s.Pending.Kind != kafka.NoChange
			}
		}},
		{name: "acks 1 waits for the HW", rule: "Answered", apply: func(r *kafka.Rules) {
			r.Answered = func(s *kafka.State, p kafka.Produced) bool { return s.HW > p.Last }
		}},
		{name: "acks all waits until the HW reaches the LEO", rule: "Answered", apply: func(r *kafka.Rules) {
			r.Answered = func(s *kafka.State, p kafka.Produced) bool { return !p.All || s.HW >= s.LEO }
		}},
	}
}

func kafkaEpochFaults() []kafkaFault {
	return []kafkaFault{
		{name: "any other leader epoch is fenced", rule: "WrongEpoch", apply: func(r *kafka.Rules) {
			r.WrongEpoch = func(s *kafka.State, epoch int64) kafka.FetchError {
				if epoch != s.Epoch {
					return kafka.FencedEpoch
				}
				return kafka.Served
			}
		}},
		{name: "divergence is judged by the epoch alone", rule: "Diverges", apply: func(r *kafka.Rules) {
			r.Diverges = func(r *kafka.Rules, s *kafka.State, lastEpoch, _ int64) bool {
				return r.EpochEnd(s, lastEpoch).Epoch < lastEpoch
			}
		}},
		{name: "divergence is judged by the offset alone", rule: "Diverges", apply: func(r *kafka.Rules) {
			r.Diverges = func(r *kafka.Rules, s *kafka.State, lastEpoch, offset int64) bool {
				return r.EpochEnd(s, lastEpoch).Offset < offset
			}
		}},
		{name: "an earlier epoch ends one offset too soon", rule: "EpochEnd", apply: func(r *kafka.Rules) {
			correct := r.EpochEnd
			r.EpochEnd = func(s *kafka.State, lastEpoch int64) kafka.EpochStart {
				end := correct(s, lastEpoch) // the type is EpochStart, but end.Offset is where the epoch ends
				if end.Offset < s.LEO {
					end.Offset = max(0, end.Offset-1)
				}
				return end
			}
		}},
	}
}

package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// This file defines the decoys for elections, truncation, the order of actions and the eligible leader replicas (ELR),
// which have left the ISR but are still safe to elect.

func electionDecoys() []Mistake {
	return []Mistake{
		reference.Decoy("MemberToLead", electionVariants()...),
		reference.Decoy("NextEpoch", nextEpochVariants()...),
		reference.Decoy("LeaderHW", func(r *rules) { r.LeaderHW = func(*failover.Broker) int { return 0 } },
			func(r *rules) { r.LeaderHW = func(b *failover.Broker) int { return max(0, b.HW-1) } },
			func(r *rules) { r.LeaderHW = func(b *failover.Broker) int { return min(b.HW+1, b.LEO()) } }),
		reference.Decoy("LostTo", lossVariants()...),
		reference.Decoy("PreferredMayLead",
			func(r *rules) { r.PreferredMayLead = func(*failover.Broker) bool { return false } }),
		reference.Decoy("UncleanMayLead",
			func(r *rules) { r.UncleanMayLead = func(*failover.State) bool { return true } },
			func(r *rules) {
				r.UncleanMayLead = func(s *failover.State) bool { return !s.HasLeader() && s.ELRSize() == 0 }
			}),
		reference.Decoy("ISRAfterUnclean", func(r *rules) {
			r.ISRAfterUnclean = func(b *failover.Broker, _ bool) bool { return b.Up }
		}),
		reference.Decoy("StaysEligible", eligibilityVariants()...),
		// Unclean decides whether a broker's shutdown counts as unclean, which costs it its place in the ELR.
		reference.Decoy("Unclean", func(r *rules) { r.Unclean = func(bool) bool { return true } },
			func(r *rules) { r.Unclean = func(clean bool) bool { return clean } }),
	}
}

// electionVariants returns wrong rules for electing a leader. They choose among the ISR members that are up by position
// in REPLICAS, by high watermark, by log length or by id. Each function better reports whether broker a is a better
// choice than broker b, which comes earlier in REPLICAS.
func electionVariants() []mutation {
	var variants []mutation
	for _, better := range []func(s *failover.State, a, b int) bool{
		func(*failover.State, int, int) bool { return true }, // this elects the candidate that comes last in REPLICAS
		func(s *failover.State, a, b int) bool {
			return distanceFromOldLeader(s, a) < distanceFromOldLeader(s, b)
		},
		func(s *failover.State, a, b int) bool {
			return distanceFromOldLeader(s, a) > distanceFromOldLeader(s, b)
		},
		func(s *failover.State, a, b int) bool { return s.Brokers[a].HW > s.Brokers[b].HW },
		func(s *failover.State, a, b int) bool { return s.Brokers[a].LEO() >= s.Brokers[b].LEO() },
		func(s *failover.State, a, b int) bool { return s.Brokers[a].LEO() < s.Brokers[b].LEO() },
	} {
		variants = append(variants, func(r *rules) {
			r.MemberToLead = func(_ *failover.Config, s *failover.State) int {
				return bestBroker(s, (*failover.Broker).IsLiveMember, func(a, b int) bool { return better(s, a, b) })
			}
		})
	}
	return append(variants, func(r *rules) {
		r.MemberToLead = func(c *failover.Config, s *failover.State) int {
			return bestBroker(s, (*failover.Broker).IsLiveMember, func(a, b int) bool { return c.Replicas[a] > c.Replicas[b] })
		}
	})
}

// distanceFromOldLeader returns the number of brokers that come after the old leader and before broker
// i in REPLICAS, wrapping around at the end of the list.
func distanceFromOldLeader(s *failover.State, i int) int {
	return (i - s.Leader - 1 + len(s.Brokers)) % len(s.Brokers)
}

// nextEpochVariants returns wrong rules for the next leader epoch. Each adds 0, 1 or 2 to the epoch,
// depending on the kind of [failover.Change].
func nextEpochVariants() []mutation {
	var variants []mutation
	const choices = 3 // add 0, 1 or 2
	correct := [...]int{1, 1, 0}
	never, onlyForNewLeader, always := [...]int{0, 0, 0}, [...]int{1, 0, 0}, [...]int{1, 1, 1}
	for n := range choices * choices * choices {
		// The digits of n in base 3 are the increments for NewLeader, NoLeader and ISRChanged.
		increments := [...]int{n % choices, n / choices % choices, n / (choices * choices)}
		if increments == correct || increments == never || increments == onlyForNewLeader || increments == always {
			continue
		}
		variants = append(variants, func(r *rules) {
			r.NextEpoch = func(epoch int, change failover.Change) int { return epoch + increments[change-failover.NewLeader] }
		})
	}
	return variants
}

// lossVariants returns wrong rules for listing the lost records. Most of them differ in which brokers
// must lack a record for it to count as lost.
func lossVariants() []mutation {
	var variants []mutation
	for _, isLost := range []func(brokers []failover.Broker, has func(i int) bool) bool{
		func(brokers []failover.Broker, has func(i int) bool) bool {
			return !anyBroker(brokers, func(i int) bool { return brokers[i].Up && has(i) })
		},
		func(brokers []failover.Broker, has func(i int) bool) bool { return !anyBroker(brokers, has) },
		func(brokers []failover.Broker, has func(i int) bool) bool {
			return anyBroker(brokers, func(i int) bool { return brokers[i].InISR && !has(i) })
		},
		func(brokers []failover.Broker, has func(i int) bool) bool {
			return anyBroker(brokers, func(i int) bool { return brokers[i].Up && !has(i) })
		},
	} {
		variants = append(variants, func(r *rules) {
			r.LostTo = func(s *failover.State, _ *failover.Broker) []failover.Record { return lostWhere(s, isLost) }
		})
	}
	return append(variants, func(r *rules) {
		r.LostTo = func(s *failover.State, _ *failover.Broker) []failover.Record { return s.Lost }
	}, func(r *rules) {
		correctRule := r.LostTo
		r.LostTo = func(s *failover.State, leader *failover.Broker) []failover.Record {
			return inOrderOfLoss(s.Lost, correctRule(s, leader))
		}
	})
}

// inOrderOfLoss returns the lost records in the order in which they were lost: first those in before, which were lost
// earlier, and then the remaining records of all.
func inOrderOfLoss(before, all []failover.Record) []failover.Record {
	inOrder := slices.Clone(before)
	for _, record := range all {
		if !slices.Contains(before, record) {
			inOrder = append(inOrder, record)
		}
	}
	return inOrder
}

func anyBroker(brokers []failover.Broker, match func(i int) bool) bool {
	for i := range brokers {
		if match(i) {
			return true
		}
	}
	return false
}

// lostWhere returns the acknowledged records that are already in s.Lost, or that the given function
// judges to be lost. That function can call has(i) to ask whether broker i has the record.
func lostWhere(s *failover.State, isLost func(brokers []failover.Broker, has func(i int) bool) bool) []failover.Record {
	logs := make([]failover.RecordSet, len(s.Brokers))
	for i := range s.Brokers {
		logs[i] = s.Brokers[i].Log.Records()
	}
	var all []failover.Record
	for _, record := range s.Acknowledged {
		if slices.Contains(s.Lost, record) || isLost(s.Brokers, func(i int) bool { return logs[i].Has(record) }) {
			all = append(all, record)
		}
	}
	return all
}

// eligibilityVariants returns wrong rules for whether a broker is an eligible leader replica (ELR) after a change of
// the ISR. m.Before and m.After are the sizes of the ISR before and after that change.
func eligibilityVariants() []mutation {
	var variants []mutation
	left := func(m failover.Membership) bool { return m.WasMember && !m.IsMember }
	for _, stays := range []func(c *failover.Config, m failover.Membership) bool{
		func(c *failover.Config, m failover.Membership) bool {
			return m.After < c.MinISR && left(m) && !m.Unclean
		},
		func(c *failover.Config, m failover.Membership) bool {
			return m.After < c.MinISR && (left(m) || m.WasEligible)
		},
		func(c *failover.Config, m failover.Membership) bool {
			return m.After <= c.MinISR && (left(m) || m.WasEligible && !m.IsMember) && !m.Unclean
		},
		func(c *failover.Config, m failover.Membership) bool {
			return m.After < c.MinISR-1 && (left(m) || m.WasEligible && !m.IsMember) && !m.Unclean
		},
		func(_ *failover.Config, m failover.Membership) bool {
			return m.After == 0 && (left(m) || m.WasEligible && !m.IsMember) && !m.Unclean
		},
		func(_ *failover.Config, m failover.Membership) bool { return (left(m) || m.WasEligible) && !m.Unclean },
		func(c *failover.Config, m failover.Membership) bool {
			return m.Before < c.MinISR && (left(m) || m.WasEligible && !m.IsMember) && !m.Unclean
		},
	} {
		variants = append(variants, func(r *rules) { r.StaysEligible = stays })
	}
	return variants
}

func truncationDecoys() []Mistake {
	return []Mistake{
		reference.Decoy("EndOf", epochEndVariants()...),
		reference.Decoy("Diverges", divergenceVariants()...),
		reference.Decoy("TruncatesTo", truncationVariants()...),
		reference.Decoy("HWAfterCut", func(r *rules) { r.HWAfterCut = func(int, int) int { return 0 } },
			func(r *rules) { r.HWAfterCut = func(_, leo int) int { return leo } },
			func(r *rules) { r.HWAfterCut = func(hw, leo int) int { return max(0, min(hw, leo-1)) } }),
	}
}

// epochEndVariants returns wrong versions of the rule EndOf, which looks up the epoch of a follower's last record in
// the leader's log. They all find the right epoch, but return a wrong offset for its end.
func epochEndVariants() []mutation {
	correctRule := failover.CorrectRules().EndOf
	type rule = func(s *failover.State, leader *failover.Broker, end int) int
	return reference.VariantPer([]rule{
		func(_ *failover.State, _ *failover.Broker, end int) int { return max(0, end-1) },
		func(_ *failover.State, leader *failover.Broker, end int) int { return min(end+1, leader.LEO()) },
		func(_ *failover.State, leader *failover.Broker, end int) int { return min(end, leader.HW) },
		// s.Start is the offset at which the leader's current epoch began.
		func(s *failover.State, _ *failover.Broker, end int) int { return min(end, s.Start) },
	}, func(r *rules, end rule) {
		r.EndOf = func(s *failover.State, leader *failover.Broker, epoch int32) failover.EpochEnd {
			found := correctRule(s, leader, epoch)
			return failover.EpochEnd{Epoch: found.Epoch, End: end(s, leader, found.End)}
		}
	})
}

// divergenceVariants returns wrong rules for detecting that two logs diverge. They tolerate small
// differences in the epoch or the end offset, or they combine the two comparisons differently.
func divergenceVariants() []mutation {
	var variants []mutation
	add := func(diverges func(followerEnd, leaderEnd failover.EpochEnd) bool) {
		variants = append(variants, func(r *rules) { r.Diverges = diverges })
	}
	for epochGap := range int32(3) {
		for missing := range 3 {
			if epochGap == 0 && missing == 0 {
				continue // this combination is the correct rule
			}
			add(func(followerEnd, leaderEnd failover.EpochEnd) bool {
				return leaderEnd.Epoch+epochGap < followerEnd.Epoch || leaderEnd.End+missing < followerEnd.End
			})
		}
	}
	add(func(followerEnd, leaderEnd failover.EpochEnd) bool {
		return leaderEnd.Epoch < followerEnd.Epoch && leaderEnd.End < followerEnd.End
	})
	add(func(followerEnd, leaderEnd failover.EpochEnd) bool {
		return leaderEnd.Epoch < followerEnd.Epoch || leaderEnd.End != followerEnd.End
	})
	return variants
}

// truncationVariants returns wrong rules for the offset to which a follower truncates its log.
func truncationVariants() []mutation {
	correctRule := failover.CorrectRules().TruncatesTo
	type rule = func(b *failover.Broker, leaderEnd, correct int) int
	return reference.VariantPer([]rule{
		func(_ *failover.Broker, _, correct int) int { return max(0, correct-1) },
		func(b *failover.Broker, _, correct int) int { return min(correct+1, b.LEO()) },
		func(b *failover.Broker, _, correct int) int { return max(b.HW, correct) },
		func(b *failover.Broker, _, correct int) int { return min(b.HW, correct) },
		func(b *failover.Broker, _, correct int) int { return correct + (b.LEO()-correct)/2 },
		func(_ *failover.Broker, _, correct int) int { return correct / 2 },
		func(b *failover.Broker, leaderEnd, _ int) int { return max(0, min(leaderEnd, b.LEO()-1)) },
	}, func(r *rules, truncateTo rule) {
		r.TruncatesTo = func(b *failover.Broker, leaderEnd failover.EpochEnd) int {
			return truncateTo(b, leaderEnd.End, correctRule(b, leaderEnd))
		}
	})
}

// stepVariants returns variants of the rules in which one action of one command is removed or moved.
func stepVariants() []mutation {
	type edit = steplist.Edit[failover.Action]
	no := steplist.Removing[failover.Action]
	last := func(action failover.Action) edit {
		return func(s []failover.Action) []failover.Action { return append(steplist.Without(s, action), action) }
	}
	noRaise := no(failover.RaiseHW)
	variants := slices.Concat(
		reference.VariantPer([]edit{noRaise},
			func(r *rules, e edit) { r.Steps.Produce = e(r.Steps.Produce) }),
		reference.VariantPer(
			[]edit{noRaise, no(failover.TellHW), last(failover.TellHW), no(failover.JoinISR), last(failover.JoinISR)},
			func(r *rules, e edit) { r.Steps.Fetch = e(r.Steps.Fetch) }),
		reference.VariantPer([]edit{last(failover.LeaveISR), no(failover.LoseTail)},
			func(r *rules, e edit) { r.Steps.Down = e(r.Steps.Down) }),
		reference.VariantPer(
			[]edit{no(failover.ElectIfVacant), no(failover.ForfeitEligibility), last(failover.ForfeitEligibility)},
			func(r *rules, e edit) { r.Steps.Up = e(r.Steps.Up) }),
		reference.VariantPer([]edit{noRaise, no(failover.LoseTail)},
			func(r *rules, e edit) { r.Steps.Restart = e(r.Steps.Restart) }),
		reference.VariantPer(
			[]edit{noRaise, no(failover.DropRequests), last(failover.DropRequests), no(failover.UpdateLost)},
			func(r *rules, e edit) { r.Steps.Lead = e(r.Steps.Lead) }),
	)
	return append(variants,
		func(r *rules) {
			r.Steps.Fetch = steplist.InsertAfter(steplist.Without(r.Steps.Fetch, failover.JoinISR), failover.RaiseHW, failover.JoinISR)
		},
		func(r *rules) {
			r.Steps.Fetch = steplist.InsertAfter(steplist.Without(r.Steps.Fetch, failover.RaiseHW), failover.TellHW, failover.RaiseHW)
		})
}

package mistakes

import (
	"slices"

	"isrgrade/reference"
	"isrgrade/reference/failover"
	"isrgrade/reference/internal/steplist"
)

// This file defines the decoys for elections, the eligible leader replicas (ELR), truncation and the
// order of steps. A decoy is a wrong rule that is never reported; decoys.go explains its purpose.

func electionDecoys() []Mistake {
	return []Mistake{
		decoy("MemberToLead", otherCandidates()...),
		decoy("NextEpoch", reference.Except(otherEpochs(), 0, 1, 12)...),
		decoy("LeaderHW", func(r *rules) { r.LeaderHW = func(*failover.Broker) int { return 0 } },
			func(r *rules) { r.LeaderHW = func(b *failover.Broker) int { return max(0, b.HW-1) } },
			func(r *rules) { r.LeaderHW = func(b *failover.Broker) int { return min(b.HW+1, b.LEO()) } }),
		decoy("LostTo", otherLosses()...),
		decoy("PreferredMayLead", func(r *rules) { r.PreferredMayLead = func(*failover.Broker) bool { return false } }),
		decoy("UncleanMayLead", func(r *rules) { r.UncleanMayLead = func(*failover.State) bool { return true } },
			func(r *rules) {
				r.UncleanMayLead = func(s *failover.State) bool { return !s.HasLeader() && s.ELRSize() == 0 }
			}),
		decoy("ISRAfterUnclean", func(r *rules) {
			r.ISRAfterUnclean = func(b *failover.Broker, _ bool) bool { return b.Up }
		}),
		decoy("StaysEligible", otherEligibility()...),
		decoy("Unclean", func(r *rules) { r.Unclean = func(bool) bool { return true } },
			func(r *rules) { r.Unclean = func(clean bool) bool { return clean } }),
	}
}

// otherCandidates returns wrong rules for electing a leader. They choose among the live ISR members by
// position in REPLICAS, by high watermark, by log length or by id.
func otherCandidates() []edit {
	var variants []edit
	add := func(better func(s *failover.State, i, than int) bool) {
		variants = append(variants, func(r *rules) {
			r.MemberToLead = func(_ *failover.Config, s *failover.State) int {
				best := failover.Nobody
				for i := range s.Brokers {
					if s.Brokers[i].IsLiveMember() && (best == failover.Nobody || better(s, i, best)) {
						best = i
					}
				}
				return best
			}
		})
	}
	add(func(*failover.State, int, int) bool { return true })
	add(func(s *failover.State, i, than int) bool { return behindOld(s, i) < behindOld(s, than) })
	add(func(s *failover.State, i, than int) bool { return behindOld(s, i) > behindOld(s, than) })
	add(func(s *failover.State, i, than int) bool { return s.Brokers[i].HW > s.Brokers[than].HW })
	add(func(s *failover.State, i, than int) bool { return s.Brokers[i].LEO() >= s.Brokers[than].LEO() })
	add(func(s *failover.State, i, than int) bool { return s.Brokers[i].LEO() < s.Brokers[than].LEO() })
	return append(variants, func(r *rules) {
		r.MemberToLead = func(c *failover.Config, s *failover.State) int {
			best := failover.Nobody
			for i := range s.Brokers {
				if s.Brokers[i].IsLiveMember() && (best == failover.Nobody || c.Replicas[i] > c.Replicas[best]) {
					best = i
				}
			}
			return best
		}
	})
}

// behindOld returns the number of brokers that come after the old leader and before broker i in
// REPLICAS, wrapping around at the end of the list.
func behindOld(s *failover.State, i int) int {
	return (i - s.Leader - 1 + len(s.Brokers)) % len(s.Brokers)
}

// otherEpochs returns wrong rules for the next leader epoch. Each adds 0, 1 or 2 to the epoch,
// depending on the kind of [failover.Change].
func otherEpochs() []edit {
	var variants []edit
	for bits := range 27 {
		raises := []int{bits % 3, bits / 3 % 3, bits / 9}
		if slices.Equal(raises, []int{1, 1, 0}) {
			continue // this combination is the correct rule
		}
		variants = append(variants, func(r *rules) {
			r.NextEpoch = func(epoch int, change failover.Change) int { return epoch + raises[change-failover.NewLeader] }
		})
	}
	return variants
}

// otherLosses returns wrong rules for listing the lost records. Most of them differ in which brokers
// must lack a record for it to count as lost.
func otherLosses() []edit {
	var variants []edit
	for _, lost := range []func(brokers []failover.Broker, has func(i int) bool) bool{
		func(brokers []failover.Broker, has func(i int) bool) bool {
			return !anyOf(brokers, func(i int) bool { return brokers[i].Up && has(i) })
		},
		func(brokers []failover.Broker, has func(i int) bool) bool { return !anyOf(brokers, has) },
		func(brokers []failover.Broker, has func(i int) bool) bool {
			return anyOf(brokers, func(i int) bool { return brokers[i].InISR && !has(i) })
		},
		func(brokers []failover.Broker, has func(i int) bool) bool {
			return anyOf(brokers, func(i int) bool { return brokers[i].Up && !has(i) })
		},
	} {
		variants = append(variants, func(r *rules) {
			r.LostTo = func(s *failover.State, _ *failover.Broker) []failover.Record { return lostWhere(s, lost) }
		})
	}
	return append(variants, func(r *rules) {
		r.LostTo = func(s *failover.State, _ *failover.Broker) []failover.Record { return s.Lost }
	}, func(r *rules) {
		right := r.LostTo
		r.LostTo = func(s *failover.State, leader *failover.Broker) []failover.Record {
			return inOrderOfLoss(s.Lost, right(s, leader))
		}
	})
}

// inOrderOfLoss returns all lost records, ordered so that the newly lost ones follow those that were
// lost earlier.
func inOrderOfLoss(before, all []failover.Record) []failover.Record {
	inOrder := slices.Clone(before)
	for _, record := range all {
		if !slices.Contains(before, record) {
			inOrder = append(inOrder, record)
		}
	}
	return inOrder
}

func anyOf(brokers []failover.Broker, fits func(i int) bool) bool {
	for i := range brokers {
		if fits(i) {
			return true
		}
	}
	return false
}

// lostWhere returns the acknowledged records that are already in s.Lost, or that the given function
// judges to be lost. That function can call has(i) to ask whether broker i has the record.
func lostWhere(s *failover.State, lost func(brokers []failover.Broker, has func(i int) bool) bool) []failover.Record {
	logs := make([]failover.RecordSet, len(s.Brokers))
	for i := range s.Brokers {
		logs[i] = s.Brokers[i].Log.Records()
	}
	all := s.Lost[:0:0]
	for _, record := range s.Acknowledged {
		if slices.Contains(s.Lost, record) || lost(s.Brokers, func(i int) bool { return logs[i].Has(record) }) {
			all = append(all, record)
		}
	}
	return all
}

func otherEligibility() []edit {
	var variants []edit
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
		decoy("EndOf", otherEnds()...),
		decoy("Diverges", otherDivergences()...),
		decoy("TruncatesTo", otherCuts()...),
		decoy("HWAfterCut", func(r *rules) { r.HWAfterCut = func(int, int) int { return 0 } },
			func(r *rules) { r.HWAfterCut = func(_, leo int) int { return leo } },
			func(r *rules) { r.HWAfterCut = func(hw, leo int) int { return max(0, min(hw, leo-1)) } }),
	}
}

func otherEnds() []edit {
	right := failover.Right().EndOf
	var variants []edit
	for _, end := range []func(s *failover.State, leader *failover.Broker, end int) int{
		func(_ *failover.State, _ *failover.Broker, end int) int { return max(0, end-1) },
		func(_ *failover.State, leader *failover.Broker, end int) int { return min(end+1, leader.LEO()) },
		func(_ *failover.State, leader *failover.Broker, end int) int { return min(end, leader.HW) },
		func(s *failover.State, _ *failover.Broker, end int) int { return min(end, s.Start) },
	} {
		variants = append(variants, func(r *rules) {
			r.EndOf = func(s *failover.State, leader *failover.Broker, epoch int32) failover.EpochEnd {
				found := right(s, leader, epoch)
				return failover.EpochEnd{Epoch: found.Epoch, End: end(s, leader, found.End)}
			}
		})
	}
	return variants
}

// otherDivergences returns wrong rules for detecting that two logs diverge. They tolerate small
// differences in the epoch or the end offset, or they combine the two comparisons differently.
func otherDivergences() []edit {
	var variants []edit
	add := func(part func(asked, answered failover.EpochEnd) bool) {
		variants = append(variants, func(r *rules) { r.Diverges = part })
	}
	for epochGap := range int32(3) {
		for missing := range 3 {
			if epochGap == 0 && missing == 0 {
				continue // this combination is the correct rule
			}
			add(func(asked, answered failover.EpochEnd) bool {
				return answered.Epoch+epochGap < asked.Epoch || answered.End+missing < asked.End
			})
		}
	}
	add(func(asked, answered failover.EpochEnd) bool {
		return answered.Epoch < asked.Epoch && answered.End < asked.End
	})
	add(func(asked, answered failover.EpochEnd) bool {
		return answered.Epoch < asked.Epoch || answered.End != asked.End
	})
	return variants
}

func otherCuts() []edit {
	right := failover.Right().TruncatesTo
	var variants []edit
	for _, cut := range []func(b *failover.Broker, end, right int) int{
		func(_ *failover.Broker, _, right int) int { return max(0, right-1) },
		func(b *failover.Broker, _, right int) int { return min(right+1, b.LEO()) },
		func(b *failover.Broker, _, right int) int { return max(b.HW, right) },
		func(b *failover.Broker, _, right int) int { return min(b.HW, right) },
		func(b *failover.Broker, _, right int) int { return right + (b.LEO()-right)/2 },
		func(_ *failover.Broker, _, right int) int { return right / 2 },
		func(b *failover.Broker, end, _ int) int { return max(0, min(end, b.LEO()-1)) },
	} {
		variants = append(variants, func(r *rules) {
			r.TruncatesTo = func(b *failover.Broker, answered failover.EpochEnd) int {
				return cut(b, answered.End, right(b, answered))
			}
		})
	}
	return variants
}

// otherOrders returns variants of the rules in which one action of one command is removed or moved.
func otherOrders() []edit {
	var variants []edit
	for _, list := range []func(*failover.Steps) *[]failover.Action{
		func(s *failover.Steps) *[]failover.Action { return &s.Produce }, func(s *failover.Steps) *[]failover.Action { return &s.Fetch },
		func(s *failover.Steps) *[]failover.Action { return &s.Down }, func(s *failover.Steps) *[]failover.Action { return &s.Up },
		func(s *failover.Steps) *[]failover.Action { return &s.Restart }, func(s *failover.Steps) *[]failover.Action { return &s.Lead },
	} {
		for _, action := range []failover.Action{
			failover.RaiseHW, failover.TellHW, failover.JoinISR, failover.LeaveISR, failover.LoseTail, failover.DropRequests,
			failover.JudgeLoss, failover.ElectIfVacant, failover.ForfeitEligibility,
		} {
			right := failover.Right().Steps
			if !slices.Contains(*list(&right), action) {
				continue
			}
			variants = append(variants,
				func(r *rules) { steps := list(&r.Steps); *steps = steplist.Without(*steps, action) },
				func(r *rules) { steps := list(&r.Steps); *steps = append(steplist.Without(*steps, action), action) })
		}
	}
	return append(variants,
		func(r *rules) {
			r.Steps.Fetch = steplist.InsertAfter(steplist.Without(r.Steps.Fetch, failover.JoinISR), failover.RaiseHW, failover.JoinISR)
		},
		func(r *rules) {
			r.Steps.Fetch = steplist.InsertAfter(steplist.Without(r.Steps.Fetch, failover.RaiseHW), failover.TellHW, failover.RaiseHW)
		})
}

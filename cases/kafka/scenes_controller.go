package kafka

import (
	"isrgrade/cases/gen"
	rules "isrgrade/reference/kafka"
)

// This file holds the scenes (patterns of commands for random traces) that involve controller
// errors, broker epochs or leader epochs.

// tooFew shrinks the ISR below min ISR, appends with both acks settings, and lets a
// follower join.
func tooFew(s *script) {
	s.appendWith(true)
	for _, follower := range s.members() {
		if s.OneIn(2) {
			s.fetch(follower, s.state.LEO)
		}
	}
	s.makeLate()
	s.maybeStatus()
	s.answer(rules.OK)
	s.appendWith(true)
	s.appendWith(false)
	s.status()
	for _, follower := range s.outsiders() {
		s.fetch(follower, s.state.LEO)
		s.status()
		s.appendWith(s.OneIn(2))
		break
	}
	s.maybeAnswer()
}

// refuse makes the leader ask the controller to change the ISR, sends a random answer, and then
// sends commands that reveal the leader's resulting state.
func refuse(s *script) {
	if len(s.outsiders()) > 0 && s.OneIn(2) {
		follower := s.outsiders()[0]
		s.fetch(follower, max(s.state.HW, s.state.Start))
		if s.OneIn(2) {
			s.wait(s.config.LagMax + 1)
		}
		s.append()
	} else {
		s.makeLate()
	}
	s.anyAnswer()
	s.status()
	switch s.Below(4) {
	case 0:
		s.check()
	case 1:
		s.append()
	case 2:
		for _, follower := range s.outsiders() {
			s.fetch(follower, s.state.LEO)
		}
	}
	s.maybeAnswer()
}

// brokerEpochs restarts or fences a broker, and fetches with old and new broker epochs.
func brokerEpochs(s *script) {
	follower, found := s.anyBroker()
	if !found {
		return
	}
	known := s.state.Metadata[follower].Epoch
	health := gen.Pick(s.Chance, []rules.Health{rules.Alive, rules.Alive, rules.Fenced, rules.ShuttingDown})
	if !s.OneIn(3) {
		s.register(follower, known+int64(s.Below(2)), health)
		s.maybeStatus()
	}
	for range s.Between(1, 3) {
		brokerEpoch := s.state.Metadata[follower].Epoch + gen.Pick(s.Chance, []int64{0, 0, -1, 1})
		s.fetchAs(follower, brokerEpoch, gen.Pick(s.Chance, []int64{s.state.HW, s.state.LEO, s.state.LEO, s.someOffset(follower)}), s.state.Epoch, rules.Unknown)
		s.maybeStatus()
	}
	s.maybeAnswer()
	s.check()
}

// mayNotJoin fences, stops or restarts a follower that is about to join the ISR, while the leader
// is holding the high watermark back for that follower.
func mayNotJoin(s *script) {
	follower, found := s.awaitedOutsider()
	if !found {
		brokerEpochs(s)
		return
	}
	known := s.state.Metadata[follower].Epoch
	s.register(follower, known+int64(s.Below(2)), gen.Pick(s.Chance, []rules.Health{rules.Alive, rules.Fenced, rules.ShuttingDown}))
	s.appendWith(true)
	s.maybeStatus()
	s.fetch(follower, s.state.HW)
	s.register(follower, s.state.Metadata[follower].Epoch, rules.Alive)
	s.appendWith(true)
	s.status()
}

// leaderWhilePending sends a LEADER command while the leader is waiting for the controller to
// answer a request.
func leaderWhilePending(s *script) {
	if s.state.Pending.Kind == rules.NoChange {
		s.proposeSomething()
	}
	version := s.state.Version + gen.Pick(s.Chance, []int64{1, 1, 1, 0, 2, -1})
	s.lead(s.state.Epoch+gen.Pick(s.Chance, []int64{0, 0, 1}), version, s.state.Replicas, gen.Pick(s.Chance, []rules.Set{s.state.ISR, s.someOf(s.state.Replicas)}))
	s.status()
	if s.OneIn(2) {
		s.proposeSomething()
	}
	s.anyAnswer()
	s.status()
	s.proposeSomething()
	s.status()
}

// proposeSomething causes a request to expand or shrink the ISR.
func (s *script) proposeSomething() {
	if outsiders := s.outsiders(); len(outsiders) > 0 && s.OneIn(2) {
		s.fetch(outsiders[0], s.state.LEO)
		return
	}
	s.makeLate()
}

// elected re-elects the leader, usually in a new epoch, and sends CHECK when a follower's lag
// reaches LAG_MAX.
func elected(s *script) {
	for _, follower := range s.followers() {
		if !s.OneIn(3) {
			s.fetch(follower, s.someOffset(follower))
		}
	}
	if s.OneIn(2) {
		s.wait(s.config.LagMax + int64(s.Below(int(s.config.LagMax)+2)))
	}
	isr := gen.Pick(s.Chance, []rules.Set{s.state.ISR, s.state.Replicas, s.someOf(s.state.Replicas)})
	s.lead(s.state.Epoch+gen.Pick(s.Chance, []int64{0, 1, 1, 2}), s.state.Version+int64(s.Below(2)), s.state.Replicas, isr)
	s.maybeStatus()
	if s.OneIn(3) {
		s.appendWith(true)
	}
	s.check()
	for _, follower := range s.outsiders() {
		s.fetch(follower, gen.Pick(s.Chance, []int64{s.state.HW, s.state.Start, s.state.Start - 1, s.state.LEO}))
	}
	s.checkAtTheLimit()
}

// reassigned changes the set of replicas.
func reassigned(s *script) {
	all := rules.Set(1)<<len(s.config.Brokers) - 1
	replicas := s.someOf(all)
	s.lead(s.state.Epoch+int64(s.Below(2)), s.state.Version+1, replicas, s.someOf(replicas))
	s.status()
	s.appendWith(true)
	for range 2 {
		if follower, found := s.anyBroker(); found {
			s.fetch(follower, s.someOffset(follower))
		}
	}
	s.checkAtTheLimit()
}

// otherEpochs fetches with older and newer leader epochs, also from non-replicas.
func otherEpochs(s *script) {
	for range s.Between(2, 4) {
		follower, found := s.anyBroker()
		if !found {
			return
		}
		epoch := s.state.Epoch + gen.Pick(s.Chance, []int64{-1, 1, 0})
		s.fetchAs(follower, s.state.Metadata[follower].Epoch, s.someOffset(follower), epoch, rules.Unknown)
	}
	s.status()
}

// diverge creates leader epochs with and without records. Followers then fetch, claiming that their
// last record is from an epoch that the leader's log may or may not contain.
func diverge(s *script) {
	for range s.Between(1, 3) {
		if s.OneIn(2) {
			s.appendWith(false)
		}
		s.lead(s.state.Epoch+int64(s.Between(1, 2)), s.state.Version+1, s.state.Replicas, s.state.ISR)
	}
	if s.OneIn(2) {
		s.append()
	}
	for _, follower := range s.followers() {
		for range s.Between(1, 3) {
			offset := gen.Pick(s.Chance, []int64{s.state.Start, s.state.LEO, s.state.HW, s.someOffset(follower), s.state.LEO + 1})
			s.fetchAs(follower, s.state.Metadata[follower].Epoch, offset, s.state.Epoch, s.state.Epoch-int64(s.Below(4)))
		}
		s.maybeStatus()
	}
	s.check()
}

func wander(s *script) {
	for range s.Between(8, 16) {
		s.wanderTime()
		switch choice := s.Below(12); {
		case choice < 3:
			s.append()
		case choice < 8:
			if follower, found := s.anyBroker(); found {
				s.fetch(follower, s.someOffset(follower))
			}
		case choice < 10:
			s.check()
		default:
			s.anyAnswer()
		}
	}
	s.status()
}

func (s *script) wanderTime() {
	if s.OneIn(2) {
		return
	}
	if all := s.followers(); len(all) > 0 && s.OneIn(2) {
		s.pastLag(all[0])
		return
	}
	s.wait(int64(s.Below(int(s.config.LagMax) + 2)))
}

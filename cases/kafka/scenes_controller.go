package kafka

import (
	"isrgrade/reference/kafka" // the track's rules
)

// This file holds the scenes (patterns of commands for random traces) that involve controller
// errors, broker epochs or leader epochs. An outsider is a follower that is not in the ISR. The script's
// methods Below, Between and OneIn make random choices; repeating a value in a list makes it more likely.

// belowMinISR shrinks the ISR below min ISR, appends with both acks settings, and lets a
// follower join.
func belowMinISR(s *script) {
	s.appendWith(acksAll)
	for _, follower := range s.members() {
		if s.OneIn(2) {
			s.fetch(follower, s.state.LEO)
		}
	}
	s.provokeShrink()
	s.maybeStatus()
	s.answer(kafka.OK)
	s.appendWith(acksAll)
	s.appendWith(acksOne)
	s.status()
	if outsiders := s.outsiders(); len(outsiders) > 0 {
		s.fetch(outsiders[0], s.state.LEO)
		s.status()
		s.appendWith(s.OneIn(2)) // acksAll or acksOne
	}
	s.maybeAnswer()
}

// controllerErrors makes the leader ask the controller to change the ISR, sends a random answer, and
// then sends commands that reveal the leader's resulting state.
func controllerErrors(s *script) {
	if len(s.outsiders()) > 0 && s.OneIn(2) {
		follower := s.outsiders()[0]
		s.fetch(follower, max(s.state.HW, s.epochStart()))
		if s.OneIn(2) {
			s.wait(s.config.LagMax + 1)
		}
		s.append()
	} else {
		s.provokeShrink()
	}
	s.randomAnswer()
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

// restartBroker restarts or fences a broker, and fetches with old and new broker epochs.
func restartBroker(s *script) {
	follower, found := s.randomBroker()
	if !found {
		return
	}
	oldEpoch := s.state.Metadata[follower].Epoch
	health := s.Pick([]kafka.Health{kafka.Alive, kafka.Alive, kafka.Fenced, kafka.ShuttingDown})
	if !s.OneIn(3) {
		s.sendBroker(follower, oldEpoch+int64(s.Below(2)), health)
		s.maybeStatus()
	}
	for range s.Between(1, 3) {
		brokerEpoch := s.state.Metadata[follower].Epoch + s.Pick([]int64{0, 0, -1, 1})
		offset := s.Pick([]int64{s.state.HW, s.state.LEO, s.state.LEO, s.boundaryOffset(follower)})
		s.fetchAs(follower, brokerEpoch, offset, s.state.Epoch, noLastEpoch)
		s.maybeStatus()
	}
	s.maybeAnswer()
	s.check()
}

// ineligibleOutsider fences, stops or restarts a follower that is about to join the ISR, while the
// leader is holding the high watermark back for that follower.
func ineligibleOutsider(s *script) {
	follower, found := s.holdHWForOutsider()
	if !found {
		restartBroker(s)
		return
	}
	oldEpoch := s.state.Metadata[follower].Epoch
	states := []kafka.Health{kafka.Alive, kafka.Fenced, kafka.ShuttingDown}
	s.sendBroker(follower, oldEpoch+int64(s.Below(2)), s.Pick(states))
	s.appendWith(acksAll)
	s.maybeStatus()
	s.fetch(follower, s.state.HW)
	s.sendBroker(follower, s.state.Metadata[follower].Epoch, kafka.Alive)
	s.appendWith(acksAll)
	s.status()
}

// leaderWhilePending sends a LEADER command while the leader is waiting for the controller to
// answer a request.
func leaderWhilePending(s *script) {
	if s.state.Pending.Kind == kafka.NoChange {
		s.provokeISRChange()
	}
	version := s.state.Version + s.Pick([]int64{1, 1, 1, 0, 2, -1})
	epoch := s.state.Epoch + s.Pick([]int64{0, 0, 1})
	isr := s.Pick([]kafka.Set{s.state.ISR, s.randomSubset(s.state.Replicas)})
	s.sendLeader(epoch, version, s.state.Replicas, isr)
	s.status()
	if s.OneIn(2) {
		s.provokeISRChange()
	}
	s.randomAnswer()
	s.status()
	s.provokeISRChange()
	s.status()
}

// provokeISRChange causes a request to expand or shrink the ISR.
func (s *script) provokeISRChange() {
	if outsiders := s.outsiders(); len(outsiders) > 0 && s.OneIn(2) {
		s.fetch(outsiders[0], s.state.LEO)
		return
	}
	s.provokeShrink()
}

// reelect re-elects the leader, usually in a new epoch, and sends CHECK when a follower's lag
// reaches LAG_MAX.
func reelect(s *script) {
	for _, follower := range s.followers() {
		if !s.OneIn(3) {
			s.fetch(follower, s.boundaryOffset(follower))
		}
	}
	if s.OneIn(2) {
		s.wait(s.config.LagMax + int64(s.Below(int(s.config.LagMax)+2)))
	}
	isr := s.Pick([]kafka.Set{s.state.ISR, s.state.Replicas, s.randomSubset(s.state.Replicas)})
	epoch := s.state.Epoch + s.Pick([]int64{0, 1, 1, 2})
	s.sendLeader(epoch, s.state.Version+int64(s.Below(2)), s.state.Replicas, isr)
	s.maybeStatus()
	if s.OneIn(3) {
		s.appendWith(acksAll)
	}
	s.check()
	for _, follower := range s.outsiders() {
		s.fetch(follower, s.Pick([]int64{s.state.HW, s.epochStart(), s.epochStart() - 1, s.state.LEO}))
	}
	s.checkAtLagLimit()
}

// reassignReplicas changes the set of replicas.
func reassignReplicas(s *script) {
	all := allBrokers(len(s.config.Brokers) - 1)
	replicas := s.randomSubset(all)
	s.sendLeader(s.state.Epoch+int64(s.Below(2)), s.state.Version+1, replicas, s.randomSubset(replicas))
	s.status()
	s.appendWith(acksAll)
	for range 2 {
		if follower, found := s.randomBroker(); found {
			s.fetch(follower, s.boundaryOffset(follower))
		}
	}
	s.checkAtLagLimit()
}

// fetchWithWrongEpochs fetches with older and newer leader epochs, also from non-replicas.
func fetchWithWrongEpochs(s *script) {
	for range s.Between(2, 4) {
		follower, found := s.randomBroker()
		if !found {
			return
		}
		epoch := s.state.Epoch + s.Pick([]int64{-1, 1, 0})
		s.fetchAs(follower, s.state.Metadata[follower].Epoch, s.boundaryOffset(follower), epoch, noLastEpoch)
	}
	s.status()
}

// divergeLogs creates leader epochs with and without records. Followers then fetch, claiming that their
// last record is from an epoch that the leader's log may or may not contain.
func divergeLogs(s *script) {
	for range s.Between(1, 3) {
		if s.OneIn(2) {
			s.appendWith(acksOne)
		}
		s.sendLeader(s.state.Epoch+int64(s.Between(1, 2)), s.state.Version+1, s.state.Replicas, s.state.ISR)
	}
	if s.OneIn(2) {
		s.append()
	}
	for _, follower := range s.followers() {
		for range s.Between(1, 3) {
			offsets := []int64{s.epochStart(), s.state.LEO, s.state.HW, s.boundaryOffset(follower), s.state.LEO + 1}
			offset := s.Pick(offsets)
			lastEpoch := s.state.Epoch - int64(s.Below(4))
			s.fetchAs(follower, s.state.Metadata[follower].Epoch, offset, s.state.Epoch, lastEpoch)
		}
		s.maybeStatus()
	}
	s.check()
}

func randomCommands(s *script) {
	for range s.Between(8, 16) {
		s.randomWait()
		switch choice := s.Below(12); {
		case choice < 3:
			s.append()
		case choice < 8:
			if follower, found := s.randomBroker(); found {
				s.fetch(follower, s.boundaryOffset(follower))
			}
		case choice < 10:
			s.check()
		default:
			s.randomAnswer()
		}
	}
	s.status()
}

// randomWait waits not at all, until a follower's lag is at the limit, or for a random time.
func (s *script) randomWait() {
	if s.OneIn(2) {
		return
	}
	if all := s.followers(); len(all) > 0 && s.OneIn(2) {
		s.waitForLagLimit(all[0])
		return
	}
	s.wait(int64(s.Below(int(s.config.LagMax) + 2)))
}

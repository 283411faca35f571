package failover

import (
	"isrgrade/reference/failover" // the track's rules
)

// This file holds the scenes (patterns of commands for random traces; see scenes.go) for the stages
// from 5-loss on. s.Below(n), s.Between(a, b) and s.OneIn(n) make random choices. The last argument of
// restart, crash and killLeader is the number of records that the broker loses.

// restartBeforeDeath generates the first scenario of the Kafka proposal KIP-101, with random
// variations: a follower restarts just before the leader dies.
func restartBeforeDeath(s *script) {
	s.replicate()
	s.replicate()
	if s.OneIn(2) {
		s.produce()
	}
	for _, broker := range s.followers() {
		lost := s.Below(4) / 3 // one record, with probability 1/4
		s.restart(broker, lost)
	}
	s.maybeStatus()
	oldLeader := s.killLeader(noLoss)
	s.produce()
	s.status()
	if oldLeader != failover.Nobody {
		s.start(oldLeader)
		s.maybeStatus()
		s.catchUp(oldLeader)
	}
	s.status()
}

// powerCut is KIP-101's second scenario: an ISR member silently loses the tail of its log and then
// becomes the leader.
func powerCut(s *script) {
	s.replicate()
	s.replicate()
	for _, broker := range s.followers() {
		s.maybeFetch(broker)
		s.restart(broker, 1+s.Below(2))
		s.maybeStatus()
	}
	oldLeader := s.killLeader(s.Below(2))
	s.status()
	s.produce()
	if oldLeader != failover.Nobody {
		s.start(oldLeader)
		s.status()
		s.catchUp(oldLeader)
	}
	s.status()
}

// lostRecordReturns elects an ISR member that lacks an acknowledged record, and then a broker that still
// has the record.
func lostRecordReturns(s *script) {
	s.restoreISR()
	s.replicate()
	next := s.nextLeader()
	if next == failover.Nobody {
		return
	}
	s.restart(next, s.state.Brokers[next].LEO())
	s.killLeader(noLoss)
	s.maybeStatus()
	s.killLeader(noLoss)
	s.status()
}

// nextLeader returns the member that is elected if the leader dies, or failover.Nobody.
func (s *script) nextLeader() int {
	for i := range s.state.Brokers {
		if i != s.state.Leader && s.state.Brokers[i].IsLiveMember() {
			return i
		}
	}
	return failover.Nobody
}

// operatorElects sends ELECT preferred before and after the first broker has caught up. It then takes
// the whole ISR down and sends ELECT unclean.
func operatorElects(s *script) {
	s.replicate()
	oldLeader := s.killLeader(noLoss)
	if oldLeader != failover.Nobody {
		s.start(oldLeader)
	}
	s.electPreferred()
	s.status()
	if oldLeader != failover.Nobody && s.OneIn(2) {
		s.catchUp(oldLeader)
		s.electPreferred()
		s.status()
	}
	s.produce()
	outside := s.brokers(func(b *failover.Broker) bool { return b.Up && !b.InISR })
	for _, broker := range s.brokers((*failover.Broker).IsLiveMember) {
		s.takeDown(broker)
	}
	s.maybeStatus()
	if len(outside) == 0 && len(s.deadBrokers()) > 1 {
		s.start(s.Pick(s.deadBrokers()))
	}
	s.electUnclean()
	s.status()
	s.produce()
	s.restoreISR()
	s.status()
}

func belowMinISR(s *script) {
	s.produce()
	for _, broker := range s.followers() {
		s.maybeFetch(broker)
	}
	for _, broker := range s.followers() {
		s.takeDown(broker)
		s.maybeStatus()
	}
	s.produce()
	s.status()
	for _, broker := range s.deadBrokers() {
		s.start(broker)
		s.fetch(broker)
		s.status()
		s.fetch(broker)
	}
	s.status()
}

// belowTheEpochStart restarts a broker whose log reaches the high watermark but ends before the
// offset at which the new leader's epoch began.
func belowTheEpochStart(s *script) {
	s.produce()
	for _, broker := range s.followers() {
		s.fetch(broker)
	}
	oldLeader := s.killLeader(1 + s.Below(2))
	if oldLeader == failover.Nobody {
		return
	}
	s.start(oldLeader)
	s.fetch(oldLeader)
	s.status()
	s.fetch(oldLeader)
	s.status()
}

// leaveAndReturn stops and starts brokers at random while the ISR's size is near MIN_ISR.
func leaveAndReturn(s *script) {
	for range s.Between(3, 6) {
		switch up := s.brokers((*failover.Broker).IsUp); {
		case len(up) > 0 && s.OneIn(2):
			s.takeDown(up[0])
		case len(s.deadBrokers()) > 0:
			s.start(s.deadBrokers()[0])
		}
		for _, broker := range s.followers() {
			if s.OneIn(3) {
				s.restart(broker, s.Below(2))
			} else {
				s.maybeFetch(broker)
			}
		}
		s.status()
	}
	s.produce()
	s.restoreISR()
	s.status()
}

// bothListsEmpty empties both the ISR and the list of eligible leader replicas (ELR). It restarts
// the last leader, which removes that broker from the ELR, and crashes it again. Then the other
// brokers start and leave the ELR too.
func bothListsEmpty(s *script) {
	last := 0
	for range s.config.Replicas {
		if leader := s.killLeader(noLoss); leader != failover.Nobody {
			last = leader
		}
	}
	if s.state.HasLeader() {
		return // a leader survives only if the trace reached its length limit before the last kill
	}
	s.maybeStatus()
	if !s.state.Brokers[last].Up {
		s.start(last)
		s.maybeStatus()
		s.crash(last, noLoss)
	}
	for _, broker := range s.deadBrokers() {
		if broker != last {
			s.start(broker)
			s.status()
		}
	}
	s.start(last)
	s.status()
}

func randomCommands(s *script) {
	for range s.Between(8, 16) {
		s.randomCommand()
	}
	s.status()
}

func (s *script) randomCommand() {
	broker := s.Below(len(s.config.Replicas))
	switch s.Below(12) {
	case 0, 1:
		s.produce()
	case 2:
		if s.state.Brokers[broker].Up {
			s.takeDown(broker)
		}
	case 3:
		s.restart(broker, s.Below(2))
	case 4, 5:
		s.start(broker)
	case 6:
		s.electPreferred()
	case 7:
		s.electUnclean()
	case 8:
		s.status()
	default:
		s.fetch(broker)
	}
}

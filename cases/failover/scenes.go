package failover

import (
	"slices"

	"isrgrade/reference/failover" // the track's rules
)

// A scene is a randomized pattern of commands that exercises one rule. script.go builds a random
// trace by playing several scenes in a row. The script's methods Below, Between and OneIn make
// random choices.
type scene struct {
	description  string // appears in the opening comment of a generated trace
	minStage     int    // the index of the first stage whose traces may use the scene
	minBrokers   int
	needsELR     bool // the scene needs eligible leader replicas (ELR) and a MIN_ISR above 1
	needsMinISR1 bool // the scene needs a MIN_ISR of 1
	play         func(*script)
}

func allScenes() []scene {
	return []scene{
		{description: "records are copied at an uneven pace", minBrokers: 1, play: unevenPace},
		{description: "followers die and come back", minStage: stageMembers, minBrokers: 2, play: followersDie},
		{description: "the leader dies and comes back to a log that went on", minStage: stageTruncation, minBrokers: 2, play: oldLeaderReturns},
		{description: "the leader dies with some copies made", minStage: stageElection, minBrokers: 2, play: leaderDies},
		{description: "one after the other dies, and some come back", minStage: stageElection, minBrokers: 2, play: cascadingFailure},
		{description: "a follower is told a lower HW by a new leader", minStage: stageElection, minBrokers: 3, needsMinISR1: true, play: lowerHW},
		{description: "a leader writes alone between two others", minStage: stageTruncation, minBrokers: 3, needsMinISR1: true, play: divergentEpochs},
		{description: "a log that needs two cuts", minStage: stageTruncation, minBrokers: 4, needsMinISR1: true, play: truncateTwice},
		{description: "a quick restart in front of the leader's death", minStage: stageLoss, minBrokers: 2, needsMinISR1: true, play: restartBeforeDeath},
		{description: "a power cut takes records from brokers", minStage: stageLoss, minBrokers: 2, needsMinISR1: true, play: powerCut},
		{description: "a lost record comes back with a later leader", minStage: stageLoss, minBrokers: 3, needsMinISR1: true, play: lostRecordReturns},
		{description: "the operator elects", minStage: stageOperator, minBrokers: 2, needsMinISR1: true, play: operatorElects},
		{description: "the ISR falls below MIN_ISR and recovers", minStage: stageMinISR, minBrokers: 2, play: belowMinISR},
		{description: "a broker that lost its log joins a new leader", minStage: stageMinISR, minBrokers: 2, play: belowTheEpochStart},
		{description: "members leave and return around MIN_ISR, with ELR", minStage: stageELR, minBrokers: 2, needsELR: true, play: leaveAndReturn},
		{description: "ISR and ELR run empty while the last leader is down", minStage: stageELR, minBrokers: 2, needsELR: true, play: bothListsEmpty},
		{description: "everything mixed", minBrokers: 1, play: randomCommands},
	}
}

// scenesFor returns the scenes that are possible at the script's stage with the given number of followers. If followers is
// 0, the number of followers rules out no scene.
func (s *script) scenesFor(followers int) []scene {
	return slices.DeleteFunc(allScenes(), func(sc scene) bool {
		return sc.minStage > s.stage || followers > 0 && sc.minBrokers > followers+1
	})
}

func unevenPace(s *script) {
	for range s.Between(3, 6) {
		s.produce()
		for _, broker := range s.followers() {
			for range s.Below(3) {
				s.fetch(broker)
			}
		}
		s.maybeStatus()
	}
	s.status()
}

func followersDie(s *script) {
	if s.OneIn(2) {
		s.replicate()
	}
	s.produce()
	victims := s.followers()
	victims = victims[:min(len(victims), 1+s.Below(2))]
	for _, broker := range victims {
		s.maybeFetch(broker)
		s.takeDown(broker)
		s.maybeStatus()
	}
	s.produce()
	for _, broker := range victims {
		s.start(broker)
		s.status()
		for range s.Between(1, 3) {
			s.fetch(broker)
			s.maybeStatus()
		}
	}
	s.produce()
	s.status()
}

func (s *script) maybeFetch(broker int) {
	if s.OneIn(2) {
		s.fetch(broker)
	}
}

func leaderDies(s *script) {
	s.produce()
	for _, broker := range s.followers() {
		for range s.Below(3) {
			s.fetch(broker)
		}
	}
	if s.OneIn(2) {
		s.produce()
	}
	s.killLeader(noLoss)
	s.status()
	s.produce()
	for _, broker := range s.followers() {
		s.maybeFetch(broker)
		s.maybeStatus()
	}
	s.status()
}

// oldLeaderReturns restarts a former leader, which must truncate the records that only it
// has and keep the rest.
func oldLeaderReturns(s *script) {
	s.replicate()
	for range s.Between(1, 3) {
		s.produce()
	}
	for _, broker := range s.followers() {
		if s.OneIn(3) {
			s.fetch(broker)
		}
	}
	oldLeader := s.killLeader(noLoss)
	for range s.Below(3) {
		s.produce()
	}
	if oldLeader != failover.Nobody {
		s.start(oldLeader)
		s.maybeStatus()
		for range s.Between(1, 3) {
			s.fetch(oldLeader)
			s.status()
		}
	}
	s.restoreISR()
	s.status()
}

func cascadingFailure(s *script) {
	for range s.Between(2, len(s.config.Replicas)+1) {
		s.produce()
		for _, broker := range s.followers() {
			s.maybeFetch(broker)
		}
		s.killLeader(noLoss)
		s.status()
		if dead := s.deadBrokers(); len(dead) > 0 && s.OneIn(2) {
			s.start(dead[0])
			s.maybeFetch(dead[0])
		}
	}
	s.status()
	for _, broker := range s.deadBrokers() {
		s.start(broker)
		s.maybeStatus()
	}
	s.status()
}

// lowerHW elects a leader whose high watermark (HW) is below that of the old leader, while another
// ISR member keeps the new HW from rising.
func lowerHW(s *script) {
	s.restoreISR()
	s.replicate()
	oldLeader := s.killLeader(noLoss)
	if oldLeader == failover.Nobody {
		return
	}
	if s.OneIn(2) {
		s.produce()
	}
	s.start(oldLeader)
	s.fetch(oldLeader)
	s.status()
	s.restoreISR()
	s.status()
}

// divergentEpochs creates two logs of equal length whose last records come from leaders
// that never saw each other's epoch.
func divergentEpochs(s *script) {
	s.restoreISR()
	members := s.brokers((*failover.Broker).IsLiveMember)
	if !s.state.HasLeader() || len(members) < 3 {
		return
	}
	s.produce()
	last := s.lastMember()
	s.fetch(last)
	if s.OneIn(3) {
		s.produce()
		s.fetch(last)
	}
	s.killLeader(noLoss)
	s.produce()
	interimLeader := s.state.Leader
	for range s.config.Replicas {
		if s.state.Leader != last {
			s.killLeader(noLoss)
		}
	}
	if s.OneIn(3) {
		s.produce()
	}
	s.start(interimLeader)
	for range 3 {
		s.fetch(interimLeader)
		s.status()
	}
}

// lastMember returns the index of the last broker in REPLICAS that is up and in the ISR. If one leader after another dies,
// this broker is elected last.
func (s *script) lastMember() int {
	last := s.state.Leader
	for i := range s.state.Brokers {
		if s.state.Brokers[i].IsLiveMember() {
			last = i
		}
	}
	return last
}

// truncateTwice gives the leader and a follower each an epoch that the other lacks, so that the follower
// must truncate its log twice.
func truncateTwice(s *script) {
	s.restoreISR()
	const original, first, second, third = 0, 1, 2, 3 // the indices of the leader and its followers
	if s.state.Leader != original || len(s.followers()) < 3 {
		return
	}
	s.produce()
	for _, broker := range s.followers() {
		s.fetch(broker)
	}
	s.produce()
	s.fetch(second)
	s.killLeader(noLoss) // the first follower becomes the leader
	s.produce()
	s.fetch(third)
	s.crash(first, noLoss) // the second follower becomes the leader
	s.produce()
	s.crash(second, noLoss) // the third follower becomes the leader
	s.start(second)
	for range 3 {
		s.fetch(second)
		s.status()
	}
}

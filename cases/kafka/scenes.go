package kafka

import (
	"isrgrade/reference/kafka" // the track's rules
)

// A scene is a randomized pattern of commands that exercises one rule. script.go builds a random
// trace by playing several scenes in a row. The script's methods Below, Between and OneIn make random
// choices. An outsider is a follower that is not in the ISR. CHECK makes the leader look for lagging
// members, and an answer is the controller's response to a proposed change of the ISR.
type scene struct {
	description string // appears in the opening comment of a generated trace
	minStage    int    // the index of the first stage whose traces may use the scene
	play        func(*script)
}

func allScenes() []scene {
	return []scene{
		{"the log grows", stageLog, growLog},
		{"followers fetch at every border", stageFetch, fetchAtBoundaries},
		{"producers wait for the HW", stageAcks, producersWait},
		{"constant load, followers one append behind", stageShrink, constantLoad},
		{"followers stall, to just at and just past LAG_MAX", stageShrink, stallFollowers},
		{"a follower loses its tail", stageShrink, lostTail},
		{"a shrink is pending while the log grows", stageShrink, shrinkPending},
		{"outsiders come to the HW", stageExpand, joinISR},
		{"the HW waits for who is about to join", stageExpand, aboutToJoin},
		{"too few in the ISR", stageMinISR, belowMinISR},
		{"the controller refuses and fails", stageRefusals, controllerErrors},
		{"brokers restart and are fenced", stageRefusals, restartBroker},
		{"a caught-up outsider that may not join", stageRefusals, ineligibleOutsider},
		{"LEADER while a change is pending", stageEpochs, leaderWhilePending},
		{"the same leader is elected again", stageEpochs, reelect},
		{"replicas come and go", stageEpochs, reassignReplicas},
		{"fetches of other leader epochs", stageEpochs, fetchWithWrongEpochs},
		{"logs that diverge", stageEpochs, divergeLogs},
		{"everything mixed, at the borders of every rule", stageFetch, randomCommands},
	}
}

func growLog(s *script) {
	for range s.Between(1, 4) {
		s.wait(int64(s.Below(50)))
		s.append()
		s.maybeStatus()
	}
}

func fetchAtBoundaries(s *script) {
	s.append()
	for _, follower := range s.followers() {
		s.fetch(follower, s.boundaryOffset(follower))
		s.maybeStatus()
		s.fetch(follower, s.boundaryOffset(follower))
	}
	s.status()
}

// boundaryOffset returns a random offset for the follower to fetch from. It is equal or next to a value with which the rules
// compare offsets, such as the HW or the leader's LEO, because that is where wrong programs differ from correct ones.
func (s *script) boundaryOffset(follower int) int64 {
	f := s.state.Followers[follower]
	boundary := s.Pick([]int64{
		0, f.LEO, f.LastFetchLeaderLEO, f.LastFetchLeaderLEO,
		s.state.HW, s.state.HW, s.epochStart(), s.state.LEO, s.state.LEO,
	})
	return max(0, boundary+s.Pick([]int64{0, 0, 0, 0, -1, 1}))
}

// producersWait sends several appends that must wait for replication. Followers then fetch up to
// the end of one of these appends, or to just before its end.
func producersWait(s *script) {
	for range s.Between(1, 3) {
		s.append()
	}
	for _, follower := range s.followers() {
		s.fetch(follower, s.state.LEO-int64(s.Below(3)))
		s.fetch(follower, s.state.LEO)
	}
}

// constantLoad appends records repeatedly, while the followers fetch from where the log ended
// before the latest append. They never reach the current end, so they stay in sync only by the
// second branch of the caught-up rule, which credits a follower for reaching where the log ended at
// its previous fetch.
func constantLoad(s *script) {
	step := max(1, s.config.LagMax/int64(s.Between(2, 4)))
	for range s.Between(2, 5) {
		before := s.state.LEO
		s.wait(step)
		s.append()
		for _, follower := range s.followers() {
			s.fetchLagging(follower, before)
		}
	}
	s.checkAtLagLimit()
}

// fetchLagging makes a follower fetch, usually from the given offset. Sometimes the follower uses
// another offset or does not fetch.
func (s *script) fetchLagging(follower int, offset int64) {
	switch s.Below(8) {
	case 0: // the follower does not fetch
	case 1:
		s.fetch(follower, offset-1)
	case 2:
		s.fetch(follower, s.state.LEO)
	default:
		s.fetch(follower, offset)
	}
}

// checkAtLagLimit sends CHECK when the lag of an ISR member is exactly LAG_MAX, and again just
// afterwards.
func (s *script) checkAtLagLimit() {
	members := s.members()
	if len(members) == 0 {
		return
	}
	s.waitForLag(members[0], s.config.LagMax)
	s.check()
	s.wait(1)
	s.check()
	s.maybeStatus()
	s.maybeAnswer()
}

func (s *script) maybeAnswer() {
	if !s.OneIn(3) {
		s.randomAnswer()
		s.maybeStatus()
	}
}

// stallFollowers lets some followers fetch once and others not at all, and then sends CHECK when a
// follower's lag reaches LAG_MAX.
func stallFollowers(s *script) {
	if s.OneIn(2) {
		s.append()
	}
	for _, follower := range s.followers() {
		if !s.OneIn(3) {
			s.fetch(follower, s.boundaryOffset(follower))
		}
	}
	if s.OneIn(3) {
		s.append()
	}
	if s.OneIn(4) {
		s.check() // no follower is late yet
	}
	s.checkAtLagLimit()
	s.check()
}

// lostTail lowers a follower's offset, as if the follower had lost the tail of its log. The
// follower may then fetch from where the leader's log ended earlier.
func lostTail(s *script) {
	s.append()
	if members := s.members(); len(members) > 0 {
		follower := members[0]
		s.fetch(follower, s.state.LEO)
		maxWait := min(s.config.LagMax, 300) // ms
		s.wait(int64(s.Below(int(maxWait) + 1)))
		s.fetch(follower, s.state.LEO-int64(s.Between(1, 2)))
		if s.OneIn(2) {
			before := s.state.LEO
			s.append()
			s.wait(1)
			s.fetch(follower, before)
		}
	}
	s.checkAtLagLimit()
}

// shrinkPending sends APPEND, FETCH and CHECK commands while the leader waits for the controller to
// answer a request to shrink the ISR.
func shrinkPending(s *script) {
	s.append()
	s.provokeShrink()
	for range s.Between(1, 4) {
		switch s.Below(5) {
		case 0:
			s.check()
		case 1:
			s.status()
		case 2:
			if members := s.members(); len(members) > 0 {
				s.fetch(members[0], s.state.LEO)
			}
		default:
			s.append()
		}
	}
	s.maybeAnswer()
}

// provokeShrink lets an ISR member fall behind and then sends CHECK, so that the leader proposes to
// remove it.
func (s *script) provokeShrink() {
	members := s.members()
	if len(members) == 0 {
		return
	}
	if s.state.Followers[members[0]].LEO == s.state.LEO {
		s.appendWith(acksOne)
	}
	s.waitForLagLimit(members[0])
	s.check()
}

// joinISR lets followers outside the ISR fetch from offsets around the one that allows them to join.
// While one change of the ISR is pending, other followers try to join and the log grows.
func joinISR(s *script) {
	if len(s.outsiders()) == 0 {
		s.provokeShrink()
		s.answer(kafka.OK)
	}
	for _, follower := range s.outsiders() {
		if s.OneIn(2) {
			s.append()
		}
		s.fetch(follower, s.state.HW+int64(s.Between(-1, 1)))
		offsets := []int64{s.state.HW, max(s.state.HW, s.epochStart()), s.epochStart(), s.state.LEO}
		s.fetch(follower, s.Pick(offsets))
		if s.OneIn(3) {
			s.wait(s.config.LagMax + 1)
		}
		if s.OneIn(2) {
			s.append()
		}
		s.maybeStatus()
	}
	s.maybeAnswer()
}

// holdHWForOutsider picks a follower outside the ISR and makes it count as caught up while it is
// still below the high watermark (HW). From the next append on, the leader holds the HW back for
// that follower. It returns the follower, or false if there is no suitable one.
func (s *script) holdHWForOutsider() (int, bool) {
	outsiders := s.outsiders()
	if len(outsiders) == 0 {
		return 0, false
	}
	follower := outsiders[0]
	s.appendWith(acksOne)
	before := s.state.LEO
	s.fetch(follower, s.state.HW-1)
	s.appendWith(acksOne)
	s.fetch(follower, before)
	return follower, true
}

// aboutToJoin makes the leader hold the HW back for a follower that is about to join, and waits
// until that follower's lag reaches LAG_MAX. It then sends a random command, to test which commands
// release the HW.
func aboutToJoin(s *script) {
	follower, found := s.holdHWForOutsider()
	if !found {
		joinISR(s)
		return
	}
	s.appendWith(acksAll)
	s.maybeStatus()
	s.waitForLagLimit(follower)
	switch s.Below(5) {
	case 0:
		s.check()
	case 1:
		s.fetch(follower, s.state.Followers[follower].LEO)
	case 2:
		s.fetch(follower, s.state.HW)
	case 3:
		s.fetch(follower, s.state.HW-1)
	default:
		s.append()
	}
	s.status()
	s.append()
}

package kafka

import (
	"isrgrade/cases/gen"
	rules "isrgrade/reference/kafka"
)

// scene is a pattern of commands from which random traces are built. It has a description, which
// appears in the opening comment of a generated trace, and the index of the first stage whose
// traces may use it.
type scene struct {
	words string
	from  int
	play  func(*script)
}

func (s *script) scenesOfStage() []scene {
	var possible []scene
	for _, one := range generatedScenes() {
		if one.from <= s.stage {
			possible = append(possible, one)
		}
	}
	return possible
}

func generatedScenes() []scene {
	return []scene{
		{"the log grows", 0, growth},
		{"followers fetch at every border", withFollowers, borders},
		{"producers wait for the HW", withAcksAll, producersWait},
		{"constant load, followers one append behind", withChecks, constantLoad},
		{"followers stall, to just at and just past LAG_MAX", withChecks, stall},
		{"a follower loses its tail", withChecks, lostTail},
		{"a shrink is pending while the log grows", withChecks, shrinkPending},
		{"outsiders come to the HW", withOutsiders, comeIn},
		{"the HW waits for who is about to join", withOutsiders, aboutToJoin},
		{"too few in the ISR", withMinISR, tooFew},
		{"the controller refuses and fails", withRefusals, refuse},
		{"brokers restart and are fenced", withRefusals, brokerEpochs},
		{"a caught-up outsider that may not join", withRefusals, mayNotJoin},
		{"LEADER while a change is pending", withEpochs, leaderWhilePending},
		{"the same leader is elected again", withEpochs, elected},
		{"replicas come and go", withEpochs, reassigned},
		{"fetches of other leader epochs", withEpochs, otherEpochs},
		{"logs that diverge", withEpochs, diverge},
		{"everything mixed, at the borders of every rule", withFollowers, wander},
	}
}

func growth(s *script) {
	for range s.Between(1, 4) {
		s.wait(int64(s.Below(50)))
		s.append()
		s.maybeStatus()
	}
}

func borders(s *script) {
	s.append()
	for _, follower := range s.followers() {
		s.fetch(follower, s.someOffset(follower))
		s.maybeStatus()
		s.fetch(follower, s.someOffset(follower))
	}
	s.status()
}

// someOffset returns an offset at or next to the boundary of some rule.
func (s *script) someOffset(follower int) int64 {
	f := s.state.Followers[follower]
	border := gen.Pick(s.Chance, []int64{0, f.LEO, f.LastFetchLeaderLEO, f.LastFetchLeaderLEO, s.state.HW, s.state.HW, s.state.Start, s.state.LEO, s.state.LEO})
	return max(0, border+gen.Pick(s.Chance, []int64{0, 0, 0, 0, -1, 1}))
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
			s.lagging(follower, before)
		}
	}
	s.checkAtTheLimit()
}

// lagging makes a follower fetch, usually from the given offset. Sometimes the follower uses
// another offset or does not fetch.
func (s *script) lagging(follower int, offset int64) {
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

// checkAtTheLimit sends CHECK when the lag of an ISR member is exactly LAG_MAX, and again just
// afterwards.
func (s *script) checkAtTheLimit() {
	for _, follower := range s.members() {
		s.wait(s.untilAge(follower, s.config.LagMax))
		s.check()
		s.wait(1)
		s.check()
		s.maybeStatus()
		s.maybeAnswer()
		return
	}
}

func (s *script) maybeAnswer() {
	if !s.OneIn(3) {
		s.anyAnswer()
		s.maybeStatus()
	}
}

// stall lets some followers fetch once and others not at all, and then sends CHECK when a
// follower's lag reaches LAG_MAX.
func stall(s *script) {
	if s.OneIn(2) {
		s.append()
	}
	for _, follower := range s.followers() {
		if !s.OneIn(3) {
			s.fetch(follower, s.someOffset(follower))
		}
	}
	if s.OneIn(3) {
		s.append()
	}
	if s.OneIn(4) {
		s.check() // no follower is late yet
	}
	s.checkAtTheLimit()
	s.check()
}

// lostTail lowers a follower's offset, as if the follower had lost the tail of its log. The
// follower may then fetch from where the leader's log ended earlier.
func lostTail(s *script) {
	s.append()
	if members := s.members(); len(members) > 0 {
		follower := members[0]
		s.fetch(follower, s.state.LEO)
		s.wait(int64(s.Below(int(min(s.config.LagMax, 300)) + 1)))
		s.fetch(follower, s.state.LEO-int64(s.Between(1, 2)))
		if s.OneIn(2) {
			before := s.state.LEO
			s.append()
			s.wait(1)
			s.fetch(follower, before)
		}
	}
	s.checkAtTheLimit()
}

// shrinkPending sends APPEND, FETCH and CHECK commands while the leader waits for the controller to
// answer a request to shrink the ISR.
func shrinkPending(s *script) {
	s.append()
	s.makeLate()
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

// makeLate lets an ISR member fall behind and then sends CHECK, so that the leader proposes to
// remove it.
func (s *script) makeLate() {
	members := s.members()
	if len(members) == 0 {
		return
	}
	if s.state.Followers[members[0]].LEO == s.state.LEO {
		s.appendWith(false)
	}
	s.pastLag(members[0])
	s.check()
}

// comeIn lets followers outside the ISR fetch from offsets around the one that allows them to join.
// While one change of the ISR is pending, other followers try to join and the log grows.
func comeIn(s *script) {
	if len(s.outsiders()) == 0 {
		s.makeLate()
		s.answer(rules.OK)
	}
	for _, follower := range s.outsiders() {
		if s.OneIn(2) {
			s.append()
		}
		s.fetch(follower, s.state.HW+int64(s.Between(-1, 1)))
		s.fetch(follower, gen.Pick(s.Chance, []int64{s.state.HW, max(s.state.HW, s.state.Start), s.state.Start, s.state.LEO}))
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

// awaitedOutsider picks a follower outside the ISR and makes it count as caught up while it is
// still below the high watermark (HW). From the next append on, the leader holds the HW back for
// that follower. It returns the follower, or false if there is no suitable one.
func (s *script) awaitedOutsider() (int, bool) {
	outsiders := s.outsiders()
	if len(outsiders) == 0 {
		return 0, false
	}
	follower := outsiders[0]
	s.appendWith(false)
	before := s.state.LEO
	s.fetch(follower, s.state.HW-1)
	s.appendWith(false)
	s.fetch(follower, before)
	return follower, true
}

// aboutToJoin makes the leader hold the HW back for a follower that is about to join, and waits
// until that follower's lag reaches LAG_MAX. It then sends a random command, to test which commands
// release the HW.
func aboutToJoin(s *script) {
	follower, found := s.awaitedOutsider()
	if !found {
		comeIn(s)
		return
	}
	s.appendWith(true)
	s.maybeStatus()
	s.pastLag(follower)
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

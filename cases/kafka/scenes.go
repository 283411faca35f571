package kafka

import (
	"isrgrade/cases/gen"
	rules "isrgrade/reference/kafka"
)

// scene is a pattern of commands, its description, which appears in generated traces, and
// the first stage that can have it.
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

// producersWait makes several appends wait, and fetches up to or just below the end of
// one.
func producersWait(s *script) {
	for range s.Between(1, 3) {
		s.append()
	}
	for _, follower := range s.followers() {
		s.fetch(follower, s.state.LEO-int64(s.Below(3)))
		s.fetch(follower, s.state.LEO)
	}
}

// constantLoad appends in each round, and followers fetch from the previous LEO. Only the
// second branch of the caught-up rule keeps them in sync.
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

// lagging usually fetches from the given offset.
func (s *script) lagging(follower int, offset int64) {
	switch s.Below(8) {
	case 0: // it misses this round
	case 1:
		s.fetch(follower, offset-1)
	case 2:
		s.fetch(follower, s.state.LEO)
	default:
		s.fetch(follower, offset)
	}
}

// checkAtTheLimit checks when some member's lag is exactly LAG_MAX, and just past
// it.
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

// stall lets some followers fetch once and others never, then checks at the lag boundary.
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

// lostTail lowers a follower's offset, and may then fetch from the leader's earlier LEO.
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

// shrinkPending appends, fetches and checks between a shrink request and its answer.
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

// makeLate lets a member fall behind and CHECK propose to drop it.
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

// comeIn fetches from outside the ISR at the boundaries of the join rule. While one
// change is pending, other followers try to join and the log grows.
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

// awaitedOutsider makes a follower outside the ISR caught up but keeps it below the HW,
// so that the HW waits for it from the next append on. It returns false if there is none.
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

// aboutToJoin lets the HW's wait for a joining follower expire, and varies the next
// command.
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

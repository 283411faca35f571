package isr

// This file holds the building blocks of scenes, the patterns of commands from which random traces
// are built. They pick numbers at the boundaries of the rules, because that is where wrong programs
// differ from correct ones. The script's methods Below and OneIn make random choices, and a value is
// repeated in a list to make it more likely.

// fetchNear makes a follower fetch, usually from the given offset. Sometimes the follower instead
// fetches from one record earlier, fetches from the end of the log, or does not fetch.
func (s *script) fetchNear(follower int, offset int64) {
	switch s.Below(8) {
	case 0: // the follower does not fetch
	case 1:
		s.fetch(follower, offset-1)
	case 2:
		s.fetch(follower, s.leo())
	default:
		s.fetch(follower, offset)
	}
}

// statusAtLagLimit sends STATUS when a follower's lag is exactly LAG_MAX, and 1 ms later.
func (s *script) statusAtLagLimit() {
	for _, follower := range s.atMostOneFollower() {
		s.wait(s.timeUntilLag(follower, s.lagMax()))
		s.status()
		s.wait(1)
		s.status()
	}
}

// atMostOneFollower returns a slice of at most one random follower.
func (s *script) atMostOneFollower() []int {
	all := s.followers()
	return all[:min(1, len(all))]
}

// fetchUsuallyFromEnd makes each of the followers fetch from the end of the log, three times out of four.
func (s *script) fetchUsuallyFromEnd(followers []int) {
	for _, follower := range followers {
		if !s.OneIn(4) {
			s.fetch(follower, s.leo())
		}
	}
}

func (s *script) randomCommand() {
	all := s.atMostOneFollower()
	switch choice := s.Below(10); {
	case choice < 2:
		s.append()
	case choice < 4 || len(all) == 0:
		s.status()
	default:
		s.fetch(all[0], s.boundaryOffset(all[0]))
	}
}

// boundaryOffset returns a random offset for the follower to fetch from. It is equal or next to a value with which the rules
// compare offsets, such as the HW or the leader's LEO, because that is where wrong programs differ from correct ones.
func (s *script) boundaryOffset(follower int) int64 {
	f := s.replica(follower)
	offsets := []int64{0, f.LEO, f.LastFetchLeaderLEO, f.LastFetchLeaderLEO, s.hw(), s.hw(), s.leo(), s.leo()}
	boundary := s.Pick(offsets)
	return boundary + s.Pick([]int64{0, 0, 0, -1, 1})
}

// boundaryWait returns a random time to wait, in ms. Usually it takes some follower's lag exactly to LAG_MAX or 1.5 *
// LAG_MAX, or 1 ms beyond.
func (s *script) boundaryWait() int64 {
	for _, follower := range s.atMostOneFollower() {
		if !s.OneIn(3) {
			// Some wrong programs use 1.5 * LAG_MAX.
			age := s.Pick([]int64{s.lagMax(), s.lagMax() + s.lagMax()/2})
			return s.timeUntilLag(follower, age+int64(s.Below(2)))
		}
	}
	return s.Pick([]int64{0, 1, s.lagMax() / 2, s.lagMax(), s.lagMax() + 1})
}

// dropFromISR lets time pass until the dropped followers lag by more than LAG_MAX, and then sends
// a STATUS, which removes them from the ISR. The others usually fetch in the meantime, and so stay.
func (s *script) dropFromISR(dropped, others []int) {
	s.wait(s.lagMax() + 1)
	if s.OneIn(3) {
		s.append()
	}
	s.fetchUsuallyFromEnd(others)
	for _, follower := range dropped {
		s.wait(s.timeUntilLag(follower, s.lagMax()+1))
	}
	s.status()
}

func (s *script) maybeStatus() {
	if !s.OneIn(3) {
		s.status()
	}
}

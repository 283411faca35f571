package isr

// scene is a pattern of commands from which random traces are built. Its description appears in the
// opening comment of a generated trace. The script's methods Below, Between and OneIn make random choices.
type scene struct {
	description string
	play        func(*script)
}

func allScenes() []scene {
	return []scene{
		{"constant load, followers one append behind", constantLoad},
		{"a follower stalls, to just at and just past LAG_MAX", stall},
		{"followers leave the ISR and come back below, at and above the HW", leaveAndReturn},
		{"followers that hold everything fall out and come back one by one", returnWithAllRecords},
		{"a late follower comes back under load and holds the HW", returnUnderLoad},
		{"the leader is alone while the log grows", leaderAlone},
		{"a follower's offset goes back", offsetGoesBack},
		{"many commands at the same time", sameInstant},
		{"everything mixed, at the borders of every rule", randomMix},
	}
}

// constantLoad appends records repeatedly, while the followers fetch from where the log ended
// before the latest append. They never reach the current end, so they stay in sync only by the
// second branch of the caught-up rule, which credits a follower for reaching where the log ended at
// its previous fetch.
func constantLoad(s *script) {
	step := max(1, s.lagMax()/int64(s.Between(2, 4)))
	for range s.Between(3, 6) {
		before := s.leo()
		s.wait(step)
		s.append()
		for _, follower := range s.followers() {
			s.fetchNear(follower, before)
		}
		if s.OneIn(3) {
			s.status()
		}
	}
	s.statusAtLagLimit()
}

// stall makes one follower stop fetching while the others keep up. It sends STATUS whenever that
// follower's lag reaches LAG_MAX or 1.5 * LAG_MAX, the limit that some wrong programs use, and 1 ms later.
func stall(s *script) {
	if s.OneIn(2) {
		s.append()
	}
	all := s.followers()
	for _, follower := range all {
		s.fetch(follower, s.boundaryOffset(follower))
	}
	if len(all) == 0 {
		s.status()
		return
	}
	for _, age := range []int64{s.lagMax(), s.lagMax() + 1, s.lagMax() + s.lagMax()/2, s.lagMax() + s.lagMax()/2 + 1} {
		s.wait(s.timeUntilLag(all[0], age))
		s.fetchUsuallyFromEnd(all[1:])
		s.status()
	}
}

// leaveAndReturn lets some followers drop out of the ISR, and may advance the high watermark (HW)
// without them. They then fetch from offsets around the one that lets them rejoin.
func leaveAndReturn(s *script) {
	all := s.followers()
	dropped := all[:min(len(all), 1+s.Below(len(all)+1))]
	s.append()
	s.fetchUsuallyFromEnd(all)
	s.dropFromISR(dropped, all[len(dropped):])
	if s.OneIn(2) {
		s.append()
		s.fetchUsuallyFromEnd(all[len(dropped):])
	}
	for _, follower := range dropped {
		s.fetch(follower, s.hw()+int64(s.Between(-1, 1)))
		s.maybeStatus()
		s.fetch(follower, s.Pick([]int64{s.hw(), s.hw(), s.hw() + 1, s.leo() - 1, s.leo()}))
		s.maybeStatus()
	}
	s.wait(s.boundaryWait())
	s.status()
}

// returnWithAllRecords lets followers drop out of the ISR although they have every record. It tests that a
// follower rejoins only when it fetches, and only if it fetches from at least the HW.
func returnWithAllRecords(s *script) {
	all := s.followers()
	s.append()
	for _, follower := range all {
		s.fetch(follower, s.leo())
	}
	s.wait(s.lagMax() + 1)
	s.status()
	for _, follower := range all {
		if s.OneIn(2) {
			s.fetch(follower, s.hw()-1)
			s.status()
		}
		if !s.OneIn(4) {
			s.fetch(follower, s.hw())
			s.status()
		}
	}
}

// returnUnderLoad lets a lagging follower rejoin the ISR by reaching the HW, without being caught
// up. That follower then holds the HW back while the others run ahead.
func returnUnderLoad(s *script) {
	all := s.followers()
	if len(all) < 2 {
		leaveAndReturn(s)
		return
	}
	late, others := all[0], all[1:]
	s.append()
	s.dropFromISR(all[:1], others)
	s.append()
	s.fetch(late, s.hw())
	before := s.leo()
	s.append()
	for _, follower := range others {
		s.fetch(follower, s.leo())
	}
	s.fetch(late, before)
	s.maybeStatus()
	s.wait(s.timeUntilLag(late, s.lagMax()))
	s.status()
}

// leaderAlone lets every follower drop out of the ISR. The HW then advances with each append at
// once, and a follower must reach that HW to rejoin.
func leaderAlone(s *script) {
	s.dropFromISR(s.followers(), nil)
	before := s.leo()
	for range s.Between(1, 2) {
		s.append()
		s.maybeStatus()
	}
	for _, follower := range s.followers() {
		s.fetch(follower, s.Pick([]int64{before, before, s.leo() - 1, s.leo()}))
		s.maybeStatus()
	}
	s.append()
	s.status()
}

// offsetGoesBack lowers a follower's offset, as if a restart had lost the tail of its log.
func offsetGoesBack(s *script) {
	s.append()
	all := s.followers()
	for _, follower := range all {
		s.fetch(follower, s.leo())
	}
	s.maybeStatus()
	for _, follower := range all[:min(len(all), s.Between(1, 2))] {
		s.fetch(follower, s.Pick([]int64{0, s.hw() - 1, s.replica(follower).LEO - 1}))
		s.maybeStatus()
	}
	s.append()
	for _, follower := range all {
		s.fetch(follower, s.boundaryOffset(follower))
	}
	s.wait(s.boundaryWait())
	s.status()
}

// sameInstant sends commands with equal times, so that only their order matters.
func sameInstant(s *script) {
	for range s.Between(5, 10) {
		s.randomCommand()
	}
	s.status()
	s.wait(s.lagMax())
	s.status()
}

func randomMix(s *script) {
	for range s.Between(10, 20) {
		if s.OneIn(2) {
			s.wait(s.boundaryWait())
		}
		s.randomCommand()
	}
	s.status()
}

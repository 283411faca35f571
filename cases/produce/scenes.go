package produce

import (
	"isrgrade/reference/produce" // the track's rules
)

// scene is a pattern of commands from which random traces are built. Its description appears in the
// opening comment of a generated trace. The script's methods Below, Between and OneIn make random choices.
type scene struct {
	description string
	play        func(*script)
}

func allScenes() []scene {
	return []scene{
		{"requests of every kind, then followers fetch, one after the other", requestsAndFetches},
		{"followers fetch record by record", recordByRecord},
		{"producers wait while followers fall silent and are dropped", waitAndShrink},
		{"the ISR falls below MIN_ISR and grows again", belowMinISR},
		{"one follower leaves while another one is waited for", leavesWhileWaiting},
		{"deadlines in another order than their requests", deadlines},
		{"fetches just before, at and just after a deadline", aroundADeadline},
		{"consumers who want different things", variedConsumers},
		{"consumers and producers wait for the same records", consumersAndProducers},
		{"consumers wait for a jump of the HW", consumersAtHWJump},
		{"the leader resigns with both kinds waiting", resign},
		{"everything mixed", randomMix},
	}
}

// pause lets a little time pass, or none.
func (s *script) pause() { s.wait(s.Pick([]int64{0, 0, 1, s.shortDelay, s.shortDelay})) }

func (s *script) randomAcks() produce.Acks {
	levels := []produce.Acks{produce.AcksNone, produce.AcksOne, produce.AcksAll, produce.AcksAll, produce.AcksAll}
	return s.Pick(levels)
}

// fetchFromEnd lets followers fetch from the end of the log.
func (s *script) fetchFromEnd(followers []int) {
	for _, follower := range followers {
		s.pause()
		s.fetch(follower, s.leo())
	}
}

// dropAllBut lets every follower that is not in the given list lag too far behind, and then
// triggers the check that removes such followers from the ISR.
func (s *script) dropAllBut(kept []int) {
	s.fetchFromEnd(kept)
	s.wait(s.config.LagMax - 1)
	s.fetchFromEnd(kept)
	s.wait(2) // to just past LAG_MAX
	s.status()
}

// catchUpAll brings every follower into the ISR with the whole log.
func (s *script) catchUpAll() {
	for _, follower := range s.followers() {
		s.fetch(follower, s.leo())
	}
}

func requestsAndFetches(s *script) {
	for range s.Between(2, 4) {
		s.sendProduce(s.randomAcks(), noTimeout)
		s.pause()
	}
	s.fetchFromEnd(s.followers())
	if s.OneIn(3) {
		s.status()
	}
}

// recordByRecord advances the high watermark (HW) gradually through the records of a request,
// stopping in the middle of them, at the last one, and after it.
func recordByRecord(s *script) {
	s.catchUpAll()
	base := s.leo()
	s.sendProduce(produce.AcksAll, noTimeout)
	if s.OneIn(2) {
		s.append()
	}
	end := s.leo()
	for _, offset := range []int64{base + 1, end - 1, end} {
		for _, follower := range s.followers() {
			s.fetch(follower, offset)
		}
		s.pause()
	}
}

func waitAndShrink(s *script) {
	s.catchUpAll()
	for range s.Between(1, 3) {
		s.sendProduce(produce.AcksAll, noTimeout)
		s.pause()
	}
	all := s.followers()
	s.dropAllBut(all[:s.Below(len(all))])
	if s.OneIn(2) {
		s.sendProduce(s.randomAcks(), noTimeout)
	}
}

// belowMinISR drops all followers, sends requests, and brings the followers back one by
// one.
func belowMinISR(s *script) {
	s.dropAllBut(nil)
	for range s.Between(1, 3) {
		s.sendProduce(s.randomAcks(), noTimeout)
		s.pause()
	}
	if s.OneIn(2) {
		s.status()
	}
	for _, follower := range s.followers() {
		s.fetch(follower, s.state.HW)
		s.sendProduce(s.randomAcks(), noTimeout)
		s.fetch(follower, s.leo())
	}
	s.wait(s.config.LagMax + 1)
	s.sendProduce(produce.AcksAll, noTimeout) // sent before the leader next checks the ISR
}

// leavesWhileWaiting shrinks the ISR before the HW reaches a waiting request.
func leavesWhileWaiting(s *script) {
	s.catchUpAll()
	all := s.followers()
	s.wait(s.config.LagMax - 1)
	for _, follower := range all[:len(all)-1] {
		s.fetch(follower, s.leo())
	}
	s.sendProduce(produce.AcksAll, noTimeout)
	s.wait(2) // to just past LAG_MAX
	s.status()
	if s.OneIn(3) {
		s.fetch(all[len(all)-1], s.state.HW)
	}
	s.sendProduce(s.randomAcks(), noTimeout)
	s.fetchFromEnd(all[:len(all)-1])
	s.fetchFromEnd(all)
}

func deadlines(s *script) {
	s.append()
	for range s.Between(2, 3) {
		s.sendProduce(produce.AcksAll, s.shortDelay*int64(s.Between(0, 4)))
		s.pause()
	}
	s.wait(s.shortDelay * int64(s.Between(1, 3)))
	s.randomCommand()
	s.wait(s.shortDelay * 3)
	s.fetchFromEnd(s.followers())
	s.status()
}

func aroundADeadline(s *script) {
	s.catchUpAll()
	timeout := s.shortDelay * int64(s.Between(1, 3))
	s.sendProduce(produce.AcksAll, timeout)
	s.sendProduce(produce.AcksAll, timeout+1)
	s.wait(timeout + int64(s.Between(-1, 2)))
	if s.OneIn(3) {
		s.append()
	}
	s.fetchFromEnd(s.followers())
	s.status()
}

// minOneRecord makes a consumer wait until it can get at least one record.
const minOneRecord = 1

func variedConsumers(s *script) {
	if s.OneIn(2) {
		s.append()
		s.fetchFromEnd(s.followers())
	}
	for range s.Between(2, 4) {
		timeout := s.Pick([]int64{0, s.shortDelay, 2 * s.shortDelay, noTimeout, noTimeout})
		offset, minRecords := s.state.HW-int64(s.Below(3)), int64(s.Below(4))
		s.sendConsume(offset, minRecords, timeout)
		s.pause()
	}
	s.append()
	for _, follower := range s.followers() {
		s.fetch(follower, s.state.HW+1)
	}
	s.wait(s.shortDelay * int64(s.Below(3)))
	s.fetchFromEnd(s.followers())
}

func consumersAndProducers(s *script) {
	s.catchUpAll()
	s.sendProduce(produce.AcksAll, noTimeout)
	s.sendConsume(s.state.HW, int64(s.Between(1, 2)), noTimeout)
	if s.OneIn(2) {
		s.sendConsume(s.state.HW, minOneRecord, noTimeout)
		s.sendProduce(produce.AcksAll, noTimeout)
	}
	s.fetchFromEnd(s.followers())
}

func consumersAtHWJump(s *script) {
	s.catchUpAll()
	s.append()
	s.sendConsume(s.state.HW, int64(s.Between(1, 3)), noTimeout)
	s.sendConsume(s.state.HW, minOneRecord, noTimeout)
	s.dropAllBut(nil)
	s.sendConsume(s.state.HW, minOneRecord, noTimeout)
	s.sendProduce(s.randomAcks(), noTimeout)
}

// resign makes the leader resign, but only in the second half of a trace, since little can happen
// afterwards.
func resign(s *script) {
	if !s.isHalfFull() {
		randomMix(s)
	}
	timeout := s.shortDelay * int64(s.Between(1, 4))
	s.catchUpAll()
	s.sendProduce(produce.AcksAll, timeout)
	s.sendConsume(s.state.HW, minOneRecord, s.Pick([]int64{timeout, noTimeout}))
	s.sendProduce(produce.AcksAll, noTimeout)
	s.pause()
	if !s.isHalfFull() {
		return
	}
	s.add(produce.Command{Kind: produce.Resign})
	s.pause()
	for range 3 {
		s.sendProduce(produce.Acks(s.Below(3)), timeout) // acks 0, 1 or all
	}
	s.sendConsume(s.state.HW, int64(s.Below(2)), timeout)
	s.wait(2 * timeout)
	s.status()
	s.fetchFromEnd(s.followers())
	s.status()
}

// isHalfFull reports whether the trace is more than half full.
func (s *script) isHalfFull() bool { return s.Count() > s.Limit/2 }

func (s *script) randomCommand() {
	all := s.followers()
	timeout := s.shortDelay * int64(s.Below(4))
	switch s.Below(10) {
	case 0:
		s.append()
	case 1, 2:
		s.sendProduce(s.randomAcks(), s.Pick([]int64{timeout, noTimeout}))
	case 3:
		s.sendConsume(s.state.HW-int64(s.Below(2)), int64(s.Below(4)), s.Pick([]int64{timeout, noTimeout}))
	case 4:
		s.status()
	default:
		s.fetch(all[0], s.Pick([]int64{s.leo(), s.leo(), s.leo() - 1, s.state.HW, s.state.HW + 1}))
	}
}

func randomMix(s *script) {
	for range s.Between(6, 14) {
		lagMax := s.config.LagMax
		delays := []int64{0, 0, 1, s.shortDelay, s.shortDelay, 2 * s.shortDelay, lagMax / 2, lagMax + 1}
		s.wait(s.Pick(delays))
		s.randomCommand()
	}
}

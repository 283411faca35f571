package isr

import (
	"isrgrade/cases/gen"
	"isrgrade/reference/isr" // the track's rules
)

// script generates one random trace out of scenes, which are patterns of commands (see scenes.go).
// It simulates the correct leader as it goes, so that a scene can choose numbers relative to the
// current state.
type script struct {
	*gen.Draft // the trace so far; its methods Below, Between and OneIn make random choices
	config     isr.Config
	sizes      []int64 // the numbers of records that an APPEND may have
	rules      isr.Rules
	state      isr.State
	reply      isr.Reply
	now        int64 // ms
}

// generateTrace generates one random trace and returns its description. The index selects the first scene,
// so that every scene occurs in some trace.
func generateTrace(draft *gen.Draft, options gen.Options, index int) string {
	all := allScenes()
	firstScene := all[index%len(all)]
	s := &script{Draft: draft, rules: isr.CorrectRules()}
	s.config = s.newConfig(options.Followers)
	size := s.Pick(sizeSets())
	s.sizes = size.sizes(s.config.LagMax)
	length := s.Between((options.Commands+1)/2, options.Commands)
	s.Begin(isr.Header(s.config), length)
	s.state = s.rules.Begin(&s.config)
	firstScene.play(s)
	for tries := 0; !s.Full() && tries < options.Commands; tries++ {
		s.Pick(all).play(s)
	}
	s.ReleaseLastSlot() // the draft has kept room for a final STATUS
	s.status()
	return firstScene.description + size.description
}

func (s *script) wait(ms int64) { s.now += max(0, ms) }

// append sends an APPEND whose number of records is drawn from s.sizes.
func (s *script) append() {
	s.add(isr.Command{Kind: isr.Append, Time: s.now, Records: s.Pick(s.sizes)})
}

// fetch sends a FETCH by the follower. It first clamps offset to the valid range, from 0 to the leader's LEO.
func (s *script) fetch(follower int, offset int64) {
	offset = min(max(0, offset), s.leo())
	s.add(isr.Command{Kind: isr.Fetch, Time: s.now, Follower: follower, Offset: offset})
}

func (s *script) status() { s.add(isr.Command{Kind: isr.Status, Time: s.now}) }

func (s *script) add(command isr.Command) {
	if s.Add(isr.ToGeneric(command)) {
		s.rules.Step(&s.config, &s.state, command, &s.reply)
	}
}

func (s *script) leo() int64 { return s.state.LeaderLEO() }

func (s *script) hw() int64 { return s.state.HW }

func (s *script) replica(i int) *isr.Replica { return &s.state.Replicas[i] }

func (s *script) lagMax() int64 { return s.config.LagMax }

// followers returns the followers' indices in random order.
func (s *script) followers() []int {
	all := make([]int, 0, len(s.config.Replicas))
	for i := isr.Leader + 1; i < len(s.config.Replicas); i++ {
		all = append(all, i)
	}
	s.Shuffle(all)
	return all
}

// timeUntilLag returns the time until the follower's lastCaughtUpTime is age ms old.
func (s *script) timeUntilLag(follower int, age int64) int64 {
	return s.replica(follower).LastCaughtUpTime + age - s.now
}

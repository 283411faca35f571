package produce

import (
	"isrgrade/cases/gen"
	"isrgrade/reference/isr"     // for isr.Header: this track's traces have the same header as those of isr
	"isrgrade/reference/produce" // the track's rules
)

// Limits of a generated trace.
const (
	maxFollowers = 9
	maxCommands  = 60
)

// script generates one random trace out of scenes, which are patterns of commands (see scenes.go).
// It follows the state of the correct leader, so that a scene can choose numbers relative to the
// current state.
type script struct {
	*gen.Draft      // the trace so far; its methods Below, Between and OneIn make random choices
	config          produce.Config
	state           *produce.State // belongs to the validator, which simulates the correct rules
	now             int64          // ms
	shortDelay      int64          // a short delay in ms, about a tenth of LAG_MAX
	sizes           []int64        // the numbers of records that a request may have
	nextID          func() int64
	timeoutsAllowed bool // whether PRODUCE requests may time out at the trace's stage
}

// generateTrace generates one random trace and returns its description. The index selects the first scene,
// so that every scene occurs in some trace.
func generateTrace(draft *gen.Draft, options gen.Options, index int) string {
	all := allScenes()
	firstScene := all[index%len(all)]
	s := &script{Draft: draft, timeoutsAllowed: stageHasTimeouts(options.Stage)}
	s.config = s.newConfig(options.Followers)
	s.shortDelay = max(1, s.config.LagMax/10)
	s.sizes = s.Pick([][]int64{{1, 1, 2}, {1, 2, 3}, {1, 1, 2}, {1, 2, 5, 40}, {1, 2, 1 << 31, 1<<32 + 1}})
	s.nextID = s.newIDSequence()
	limit := min(options.Commands, maxCommands)
	length := s.Between((limit+1)/2, limit)
	s.Begin(isr.Header(s.config), length)
	s.state = s.Validator().(*produce.Validator).State()
	firstScene.play(s)
	for tries := 0; !s.Full() && tries < limit; tries++ {
		s.Pick(all).play(s)
	}
	s.ReleaseLastSlot() // the draft has kept room for a final STATUS
	s.status()
	return firstScene.description
}

func stageHasTimeouts(stage string) bool {
	track := Track()
	return stage == "" || track.StageIndex(stage) >= track.StageIndex("6-timeout")
}

// newConfig returns a random trace header. If followers is 0, the number of followers is random
// too.
func (s *script) newConfig(followers int) produce.Config {
	if followers == 0 {
		followers = s.Pick([]int{1, 1, 1, 2, 2, 2, 3, 3, 4})
	}
	config := produce.Config{
		LagMax: s.Pick([]int64{500, 500, 1000, 100, 20, 10, 3}),
		MinISR: 1 + s.Below(followers+1),
	}
	if s.OneIn(3) {
		config.MinISR = min(2, followers+1)
	}
	firstID := s.Between(0, 90)
	for i := range followers + 1 {
		config.Replicas = append(config.Replicas, int64(firstID+i))
	}
	s.Shuffle(config.Replicas)
	return config
}

// newIDSequence returns a function that generates request ids. It is chosen at random to count up, to
// count down, or to count up with gaps.
func (s *script) newIDSequence() func() int64 {
	next, increment := int64(1), int64(1)
	switch s.Below(3) {
	case 0:
		next, increment = 900, -1
	case 1:
		next, increment = int64(s.Between(0, 50)), int64(s.Between(2, 9))
	}
	return func() int64 {
		id := next
		next += increment
		return id
	}
}

func (s *script) wait(ms int64) { s.now += max(0, ms) }

func (s *script) add(command produce.Command) {
	command.Time = s.now
	s.Add(command.ToGeneric())
}

func (s *script) status() { s.add(produce.Command{Kind: produce.Status}) }

func (s *script) append() {
	if !s.state.Resigned {
		s.add(produce.Command{Kind: produce.Append, Records: s.Pick(s.sizes)})
	}
}

// noTimeout is a timeout, in ms, that never expires in a generated trace.
const noTimeout = 1 << 40

func (s *script) sendProduce(acks produce.Acks, timeout int64) {
	if !s.timeoutsAllowed {
		timeout = noTimeout
	}
	s.add(produce.Command{
		Kind: produce.Produce, ID: s.nextID(), Acks: acks, Records: s.Pick(s.sizes), Timeout: timeout,
	})
}

// sendConsume sends a CONSUME from the valid offset that is nearest to offset.
func (s *script) sendConsume(offset, minRecords, wait int64) {
	offset = min(max(0, offset), s.state.HW)
	s.add(produce.Command{Kind: produce.Consume, ID: s.nextID(), Offset: offset, Min: max(0, minRecords), Timeout: wait})
}

// fetch sends a FETCH by the follower. It first clamps offset to the valid range, from 0 to the leader's LEO.
func (s *script) fetch(follower int, offset int64) {
	offset = min(max(0, offset), s.leo())
	s.add(produce.Command{Kind: produce.Fetch, Follower: follower, Offset: offset})
}

func (s *script) leo() int64 { return s.state.LeaderLEO() }

// followers returns the followers' indices in random order.
func (s *script) followers() []int {
	var all []int
	for i := produce.Leader + 1; i < len(s.config.Replicas); i++ {
		all = append(all, i)
	}
	s.Shuffle(all)
	return all
}

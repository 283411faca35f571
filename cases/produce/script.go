package produce

import (
	"isrgrade/cases/gen"
	"isrgrade/reference"
	"isrgrade/reference/isr"
	"isrgrade/reference/produce"
)

// Limits of a generated trace.
const (
	maxFollowers = 4
	maxCommands  = 60
)

// script generates one random trace out of scenes, which are patterns of commands (see scenes.go).
// It simulates the correct leader as it goes, so that a scene can choose numbers relative to the
// current state.
type script struct {
	*gen.Draft
	config produce.Config
	rules  produce.Rules
	state  produce.State
	reply  reference.Reply
	now    int64   // ms
	step   int64   // a short delay in ms, about a tenth of LAG_MAX
	sizes  []int64 // the numbers of records that a request may have
	ids    func() int64
	timed  bool // whether PRODUCE requests may time out at the trace's stage
}

// write generates one random trace and returns its description. The index selects the first scene,
// so that every scene occurs in some trace.
func write(draft *gen.Draft, options gen.Options, index int) string {
	all := generatedScenes()
	lead := all[index%len(all)]
	s := &script{Draft: draft, rules: produce.Right(), timed: knowsTime(options.Stage)}
	s.config = s.newConfig(options.Followers)
	s.step = max(1, s.config.LagMax/10)
	s.sizes = gen.Pick(s.Chance, [][]int64{{1, 1, 2}, {1, 2, 3}, {1, 1, 2}, {1, 2, 5, 40}, {1, 2, 1 << 31, 1<<32 + 1}})
	s.ids = s.newIDs()
	most := min(options.Commands, maxCommands)
	s.Begin(isr.Header(s.config), s.Between((most+1)/2, most))
	s.state = s.rules.Begin(&s.config)
	lead.play(s)
	for tries := 0; !s.Full() && tries < most; tries++ {
		gen.Pick(s.Chance, all).play(s)
	}
	s.Finish()
	s.status()
	return lead.words
}

func knowsTime(stage string) bool {
	track := Track()
	return stage == "" || track.StageIndex(stage) >= track.StageIndex("6-timeout")
}

// newConfig returns a random trace header. If followers is 0, the number of followers is random
// too.
func (s *script) newConfig(followers int) produce.Config {
	if followers == 0 {
		followers = gen.Pick(s.Chance, []int{1, 1, 1, 2, 2, 2, 3, 3, maxFollowers})
	}
	config := produce.Config{
		LagMax: gen.Pick(s.Chance, []int64{500, 500, 1000, 100, 20, 10, 3}),
		MinISR: 1 + s.Below(followers+1),
	}
	if s.OneIn(3) {
		config.MinISR = min(2, followers+1)
	}
	first := s.Between(0, 90)
	for i := range followers + 1 {
		config.Replicas = append(config.Replicas, int64(first+i))
	}
	gen.Shuffle(s.Chance, config.Replicas)
	return config
}

// newIDs returns a function that generates request ids. It is chosen at random to count up, to
// count down, or to count up with gaps.
func (s *script) newIDs() func() int64 {
	next, by := int64(1), int64(1)
	switch s.Below(3) {
	case 0:
		next, by = 900, -1
	case 1:
		next, by = int64(s.Between(0, 50)), int64(s.Between(2, 9))
	}
	return func() int64 {
		id := next
		next += by
		return id
	}
}

func (s *script) wait(ms int64) { s.now += max(0, ms) }

func (s *script) add(command produce.Command) {
	command.Time = s.now
	if !s.Add(command.Uniform()) {
		return
	}
	s.reply.Reset()
	s.rules.Step(&s.config, &s.state, command, &s.reply)
}

func (s *script) status() { s.add(produce.Command{Kind: produce.Status}) }

func (s *script) append() {
	if !s.state.Resigned {
		s.add(produce.Command{Kind: produce.Append, Records: gen.Pick(s.Chance, s.sizes)})
	}
}

// request sends a PRODUCE. A negative timeout never expires.
func (s *script) request(acks produce.Acks, timeout int64) {
	if timeout < 0 || !s.timed {
		timeout = 1 << 40
	}
	s.add(produce.Command{Kind: produce.Produce, ID: s.ids(), Acks: acks, Records: gen.Pick(s.Chance, s.sizes), Timeout: timeout})
}

// consume sends a CONSUME from the valid offset that is nearest to offset.
func (s *script) consume(offset, least, wait int64) {
	if wait < 0 {
		wait = 1 << 40
	}
	offset = min(max(0, offset), s.state.HW)
	s.add(produce.Command{Kind: produce.Consume, ID: s.ids(), Offset: offset, Min: max(0, least), Timeout: wait})
}

// fetch fetches from the valid offset that is nearest to offset.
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
	gen.Shuffle(s.Chance, all)
	return all
}

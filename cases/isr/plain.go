package isr

import (
	"slices"

	"isrgrade/cases/gen"
	"isrgrade/reference/isr" // the track's rules
)

// generatePlainTrace generates a short trace for testing the conditions in conditions.go. Its ids, times
// and offsets are each ordinary more often than not, so that a failure can be attributed to one of
// them. A value is repeated in a list to make it more likely.
func generatePlainTrace(draft *gen.Draft, options gen.Options, _ int) string {
	s := &script{Draft: draft, random: draft.Rand, rules: isr.CorrectRules()}
	followers := gen.Pick(s.random, []int{0, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 2, 3, 3, 3, 4})
	s.config = isr.Config{LagMax: gen.Pick(s.random, []int64{10, 100, 500, 1000}), MinISR: s.Between(1, followers+1), Replicas: s.plainIDs(followers + 1)}
	s.sizes = gen.Pick(s.random, [][]int64{{1, 1, 2}, {1, 2, 3}, {1, 4, 9, 95}}) // records per APPEND
	large := gen.Pick(s.random, []int64{1 << 15, 1 << 16, 1 << 31, 1 << 32, 1 << 53, 1 << 54}) + 1
	switch s.Below(10) { // sometimes, one kind of number overflows a common integer or float type
	case 0:
		s.config.LagMax = large
	case 1:
		s.now = large
	case 2, 3:
		s.sizes = []int64{1, 3, large, large}
	}
	length := s.Between(4, options.Commands)
	s.Begin(isr.Header(s.config), length)
	s.state = s.rules.Begin(&s.config)
	// Most traces consist of scenes, the patterns of commands in scenes.go. In a scene a follower nearly
	// always leaves and the HW rises, so some traces have only a few random commands instead.
	if s.OneIn(4) {
		for range s.Between(1, 6) {
			s.wait(int64(s.Below(3)))
			s.randomCommand()
		}
	} else {
		for tries := 0; !s.Full() && tries < options.Commands; tries++ {
			gen.Pick(s.random, allScenes()).play(s)
		}
	}
	s.ReleaseLastSlot() // the draft has kept room for a final STATUS
	s.status()
	return "" // no description
}

// plainIDs returns 1, 2, 3 and so on, or distinct ids of up to one, two or four digits.
func (s *script) plainIDs(count int) []int64 {
	type idRange struct{ min, max int }
	r := gen.Pick(s.random, []idRange{{1, count}, {1, count}, {1, count}, {0, 9}, {1, 9}, {1, 25}, {1, 127}, {100, 1100}})
	ids := s.distinctIDs(count, r.min, r.max)
	if !s.OneIn(4) {
		slices.Sort(ids)
	}
	return ids
}

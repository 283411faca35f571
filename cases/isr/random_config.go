package isr

import (
	"math"
	"slices"

	"isrgrade/reference/isr" // the track's rules
)

// sizeSet is a set of APPEND sizes for a random trace, with a phrase that is added to the trace's
// description.
type sizeSet struct {
	description string
	sizes       func(lagMax int64) []int64
}

func sizeSets() []sizeSet {
	return []sizeSet{
		{"", func(int64) []int64 { return []int64{1, 1, 1, 2, 3} }}, // ordinary sizes add nothing to the trace's description
		{"", func(int64) []int64 { return []int64{1, 2, 4, 7, 40} }},
		{", with records in the thousands", func(lagMax int64) []int64 {
			return []int64{1, 1000, 2500, max(1, lagMax), lagMax + 1, lagMax/2 + 1}
		}},
		{", with offsets beyond 32 bits", func(int64) []int64 {
			return []int64{1, 3, math.MaxInt32, math.MaxInt32 + 1, math.MaxUint32 + 1}
		}},
	}
}

const maxFollowers, minBrokerID = 9, 0

// The values from which a header is drawn. Repetition makes a value more likely.
var (
	lagMaxChoices = []int64{500, 500, 500, 1000, 1000, 100, 100, 30000, 10, 2, 1, 0, 3_000_000_000} // ms
	maxIDChoices  = []int{9, 9, 9, 120, 1005}
)

// newConfig returns a random trace header. If followers is 0, the number of followers is random
// too, and is usually between one and three.
func (s *script) newConfig(followers int) isr.Config {
	if followers == 0 {
		followers = s.Pick([]int{0, 1, 1, 2, 2, 2, 2, 3, 3, 4, 5, 6})
	}
	return isr.Config{
		LagMax:   s.Pick(lagMaxChoices),
		MinISR:   s.newMinISR(followers),
		Replicas: s.distinctIDs(followers+1, minBrokerID, s.Pick(maxIDChoices)),
	}
}

// newMinISR returns a random MIN_ISR. In early stages it usually returns 1, because their traces
// must not depend on the rule that refuses writes when the ISR is too small.
func (s *script) newMinISR(followers int) int {
	if s.IsEarlyStage() && !s.OneIn(4) {
		return 1
	}
	return s.Between(1, followers+1)
}

// distinctIDs draws count distinct broker ids from minID to maxID.
func (s *script) distinctIDs(count, minID, maxID int) []int64 {
	ids := make([]int64, 0, count)
	for len(ids) < count {
		if id := int64(s.Between(minID, maxID)); !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

package kafka

import (
	"iter"
	"reflect"

	rules "isrgrade/reference/kafka"
)

// plant describes an injected fault, which makes one field of the leader's state wrong after one
// transition. The exam's traces are designed so that a later reply reveals such faults. The field
// plant.from is the state in which the transition starts, plant.move is the index of its command,
// and plant.kind is an index into faultKinds.
type plant struct {
	from int32
	move int
	kind int
	n    int // selects the follower and the size of the error; see plant.faulty
}

// faultKinds lists the ways to corrupt one field of the state.
var faultKinds = []func(s *rules.State, f *rules.Follower, follower int, value int64){
	func(_ *rules.State, f *rules.Follower, _ int, value int64) { f.LEO += value },
	func(_ *rules.State, f *rules.Follower, _ int, value int64) { f.LEO = rules.Unknown },
	func(_ *rules.State, f *rules.Follower, _ int, value int64) { f.LastCaughtUpTime += value },
	func(_ *rules.State, f *rules.Follower, _ int, value int64) { f.LastFetchTime += value },
	func(_ *rules.State, f *rules.Follower, _ int, value int64) { f.LastFetchLeaderLEO += value },
	func(_ *rules.State, f *rules.Follower, _ int, value int64) { f.BrokerEpoch += value },
	func(s *rules.State, _ *rules.Follower, _ int, value int64) { s.HW += value },
	func(s *rules.State, _ *rules.Follower, _ int, value int64) { s.Start += value },
	func(s *rules.State, _ *rules.Follower, _ int, value int64) { s.Epoch += value },
	func(s *rules.State, _ *rules.Follower, _ int, value int64) { s.Version += value },
	func(s *rules.State, _ *rules.Follower, follower int, _ int64) { s.ISR ^= rules.SetOf(follower) },
	func(s *rules.State, _ *rules.Follower, follower int, _ int64) { s.Replicas ^= rules.SetOf(follower) },
	func(s *rules.State, _ *rules.Follower, _ int, _ int64) { s.Pending = rules.Change{} },
	func(s *rules.State, _ *rules.Follower, follower int, _ int64) {
		s.Pending = rules.Change{Kind: rules.Expand, Brokers: rules.SetOf(follower)}
	},
	func(s *rules.State, _ *rules.Follower, follower int, _ int64) {
		s.Pending = rules.Change{Kind: rules.Shrink, Brokers: rules.SetOf(follower)}
	},
	func(s *rules.State, _ *rules.Follower, _ int, _ int64) { s.Request.Open = false },
	func(s *rules.State, _ *rules.Follower, _ int, _ int64) { s.Request.Current = !s.Request.Current },
	func(s *rules.State, _ *rules.Follower, follower int, _ int64) { s.Request.ISR ^= rules.SetOf(follower) },
	func(s *rules.State, _ *rules.Follower, _ int, value int64) { s.Request.Version += value },
	func(s *rules.State, _ *rules.Follower, _ int, _ int64) {
		s.Waiting = s.Waiting[:max(0, len(s.Waiting)-1)]
	},
	func(s *rules.State, _ *rules.Follower, _ int, value int64) {
		for i := range s.Waiting {
			s.Waiting[i].Last += value
		}
	},
	func(s *rules.State, _ *rules.Follower, _ int, _ int64) { s.Epochs = s.Epochs[:max(0, len(s.Epochs)-1)] },
	func(s *rules.State, _ *rules.Follower, _ int, value int64) {
		if n := len(s.Epochs); n > 0 {
			s.Epochs[n-1].Offset += value
		}
	},
	func(s *rules.State, _ *rules.Follower, _ int, _ int64) {
		if n := len(s.Epochs); n > 1 {
			s.Epochs = append(s.Epochs[:n-2], s.Epochs[n-1])
		}
	},
	func(s *rules.State, _ *rules.Follower, follower int, value int64) {
		s.Metadata[follower].Health = rules.Health((int64(s.Metadata[follower].Health) + value + 3) % 3)
	},
	func(s *rules.State, _ *rules.Follower, follower int, value int64) {
		s.Metadata[follower].Epoch += value
	},
}

// everyFault yields each kind of fault for each follower and each size of error.
func everyFault(followers int) iter.Seq[plant] {
	return func(yield func(plant) bool) {
		for kind := range faultKinds {
			for n := range 32 {
				if n%8 < followers && !yield(plant{kind: kind, n: n}) {
					return
				}
			}
		}
	}
}

// faulty returns a copy of the correct state with the fault applied, and reports whether the copy
// differs from the original.
func (p plant) faulty(right *rules.State, followers int) (rules.State, bool) {
	s := right.Clone()
	follower := 1 + p.n%followers
	value := [...]int64{-2, -1, 1, 2}[p.n/8%4]
	if s.Replicas.Has(follower) || p.kind > 5 {
		faultKinds[p.kind](&s, &s.Followers[follower], follower, value)
	}
	return s, !reflect.DeepEqual(s, right.Clone())
}

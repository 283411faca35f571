package kafka

import rules "isrgrade/reference/kafka"

// This file is the exam's fault model. A student's program can print the right reply to a command and
// still store a wrong value. A fault imitates that by corrupting one field of the correct leader's
// state. exam_plan.go injects every fault, and searches for commands whose replies expose it.

// A fault is one wrong value in the leader's state.
type fault struct {
	corrupt  corruption
	follower int   // the index of the affected follower, if the field concerns one
	delta    int64 // the size of the error, if the field is a number
}

// A corruption changes one field of s, using the follower and the delta of f.
type corruption func(s *rules.State, f fault)

// inject returns a copy of s that has the fault. The copy may equal s, for example if the fault
// removes an element from a list that is empty.
func (f fault) inject(s *rules.State) rules.State {
	faulty := s.Clone()
	f.corrupt(&faulty, f)
	return faulty
}

// allFaults returns every combination of a corruption, a delta and a follower.
func allFaults(followers int) []fault {
	var faults []fault
	for _, corrupt := range corruptions {
		for _, delta := range faultDeltas {
			for follower := 1; follower <= followers; follower++ {
				faults = append(faults, fault{corrupt, follower, delta})
			}
		}
	}
	return faults
}

var faultDeltas = []int64{-2, -1, 1, 2}

var corruptions = []corruption{
	// What the leader remembers of a follower.
	corruptFollower(func(f *rules.Follower, delta int64) { f.LEO += delta }),
	corruptFollower(func(f *rules.Follower, _ int64) { f.LEO = rules.Unknown }),
	corruptFollower(func(f *rules.Follower, delta int64) { f.LastCaughtUpTime += delta }),
	corruptFollower(func(f *rules.Follower, delta int64) { f.LastFetchTime += delta }),
	corruptFollower(func(f *rules.Follower, delta int64) { f.LastFetchLeaderLEO += delta }),
	corruptFollower(func(f *rules.Follower, delta int64) { f.BrokerEpoch += delta }),

	// The partition. The operator ^= adds the follower to a set, or removes it.
	func(s *rules.State, f fault) { s.HW += f.delta },
	func(s *rules.State, f fault) { s.Start += f.delta },
	func(s *rules.State, f fault) { s.Epoch += f.delta },
	func(s *rules.State, f fault) { s.Version += f.delta },
	func(s *rules.State, f fault) { s.ISR ^= rules.SetOf(f.follower) },
	func(s *rules.State, f fault) { s.Replicas ^= rules.SetOf(f.follower) },

	// The proposed change of the ISR, and its request to the controller.
	func(s *rules.State, _ fault) { s.Pending = rules.Change{} },
	setPending(rules.Expand),
	setPending(rules.Shrink),
	func(s *rules.State, _ fault) { s.Request.Open = false },
	func(s *rules.State, _ fault) { s.Request.Current = !s.Request.Current },
	func(s *rules.State, f fault) { s.Request.ISR ^= rules.SetOf(f.follower) },
	func(s *rules.State, f fault) { s.Request.Version += f.delta },

	// The appends that wait for an acknowledgement.
	func(s *rules.State, _ fault) { s.Waiting = dropLast(s.Waiting) },
	shiftWaitingOffsets,

	// The list of leader epochs.
	func(s *rules.State, _ fault) { s.Epochs = dropLast(s.Epochs) },
	shiftLastEpochStart,
	dropPreviousEpoch,

	// The follower's entry in the cluster metadata.
	rotateHealth,
	func(s *rules.State, f fault) { s.Metadata[f.follower].Epoch += f.delta },
}

// corruptFollower returns a corruption that applies change to the fault's follower. It does nothing
// if that broker is not a replica, because the leader then stores nothing about it.
func corruptFollower(change func(f *rules.Follower, delta int64)) corruption {
	return func(s *rules.State, f fault) {
		if s.Replicas.Has(f.follower) {
			change(&s.Followers[f.follower], f.delta)
		}
	}
}

func setPending(kind rules.ChangeKind) corruption {
	return func(s *rules.State, f fault) {
		s.Pending = rules.Change{Kind: kind, Brokers: rules.SetOf(f.follower)}
	}
}

func shiftWaitingOffsets(s *rules.State, f fault) {
	for i := range s.Waiting {
		s.Waiting[i].Last += f.delta
	}
}

func shiftLastEpochStart(s *rules.State, f fault) {
	if n := len(s.Epochs); n > 0 {
		s.Epochs[n-1].Offset += f.delta
	}
}

func dropPreviousEpoch(s *rules.State, _ fault) {
	if n := len(s.Epochs); n > 1 {
		s.Epochs = append(s.Epochs[:n-2], s.Epochs[n-1])
	}
}

// rotateHealth replaces the follower's health with one of the other two values.
func rotateHealth(s *rules.State, f fault) {
	const healthValues = int64(rules.ShuttingDown) + 1
	metadata := &s.Metadata[f.follower]
	metadata.Health = rules.Health((int64(metadata.Health) + f.delta + healthValues) % healthValues)
}

func dropLast[T any](list []T) []T { return list[:max(0, len(list)-1)] }

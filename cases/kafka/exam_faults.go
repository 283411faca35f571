package kafka

import "isrgrade/reference/kafka" // the track's rules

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
type corruption func(s *kafka.State, f fault)

// inject returns a copy of s that has the fault. The copy may equal s, for example if the fault
// removes an element from a list that is empty.
func (f fault) inject(s *kafka.State) kafka.State {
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
	// Corruptions of what the leader has recorded about a follower.
	corruptFollower(func(f *kafka.Follower, delta int64) { f.LEO += delta }),
	corruptFollower(func(f *kafka.Follower, _ int64) { f.LEO = kafka.Unknown }),
	corruptFollower(func(f *kafka.Follower, delta int64) { f.LastCaughtUpTime += delta }),
	corruptFollower(func(f *kafka.Follower, delta int64) { f.LastFetchTime += delta }),
	corruptFollower(func(f *kafka.Follower, delta int64) { f.LastFetchLeaderLEO += delta }),
	corruptFollower(func(f *kafka.Follower, delta int64) { f.BrokerEpoch += delta }),

	// Corruptions of the partition's state. The operator ^= adds the follower to a set, or removes it if it is a member.
	func(s *kafka.State, f fault) { s.HW += f.delta },
	func(s *kafka.State, f fault) { s.Start += f.delta }, // the offset at which the leader epoch began
	func(s *kafka.State, f fault) { s.Epoch += f.delta },
	func(s *kafka.State, f fault) { s.Version += f.delta },
	func(s *kafka.State, f fault) { s.ISR ^= kafka.SetOf(f.follower) },
	func(s *kafka.State, f fault) { s.Replicas ^= kafka.SetOf(f.follower) },

	// Corruptions of the proposed change of the ISR, and of the request that asks the controller for it.
	func(s *kafka.State, _ fault) { s.Pending = kafka.Change{} },
	setPending(kafka.Expand),
	setPending(kafka.Shrink),
	func(s *kafka.State, _ fault) { s.Request.Open = false },                 // forget that the request is unanswered
	func(s *kafka.State, _ fault) { s.Request.Current = !s.Request.Current }, // invert whether a LEADER has cancelled the request
	func(s *kafka.State, f fault) { s.Request.ISR ^= kafka.SetOf(f.follower) },
	func(s *kafka.State, f fault) { s.Request.Version += f.delta },

	// Corruptions of the appends that wait for an acknowledgement.
	func(s *kafka.State, _ fault) { s.Waiting = dropLast(s.Waiting) },
	shiftWaitingOffsets,

	// Corruptions of the list of leader epochs.
	func(s *kafka.State, _ fault) { s.Epochs = dropLast(s.Epochs) },
	shiftLastEpochStart,
	dropPreviousEpoch,

	// Corruptions of the follower's entry in the cluster metadata.
	rotateHealth,
	func(s *kafka.State, f fault) { s.Metadata[f.follower].Epoch += f.delta },
}

// corruptFollower returns a corruption that applies change to the fault's follower. It does nothing
// if that broker is not a replica, because the leader then stores nothing about it.
func corruptFollower(change func(f *kafka.Follower, delta int64)) corruption {
	return func(s *kafka.State, f fault) {
		if s.Replicas.Has(f.follower) {
			change(&s.Followers[f.follower], f.delta)
		}
	}
}

func setPending(kind kafka.ChangeKind) corruption {
	return func(s *kafka.State, f fault) {
		s.Pending = kafka.Change{Kind: kind, Brokers: kafka.SetOf(f.follower)}
	}
}

func shiftWaitingOffsets(s *kafka.State, f fault) {
	for i := range s.Waiting {
		s.Waiting[i].Last += f.delta // the offset of the append's last record
	}
}

func shiftLastEpochStart(s *kafka.State, f fault) {
	if n := len(s.Epochs); n > 0 {
		s.Epochs[n-1].Offset += f.delta
	}
}

func dropPreviousEpoch(s *kafka.State, _ fault) {
	if n := len(s.Epochs); n > 1 {
		s.Epochs = append(s.Epochs[:n-2], s.Epochs[n-1])
	}
}

// rotateHealth replaces the follower's health (alive, fenced or shutting down) with another one.
func rotateHealth(s *kafka.State, f fault) {
	const healthValues = int64(kafka.ShuttingDown) + 1
	metadata := &s.Metadata[f.follower]
	metadata.Health = kafka.Health((int64(metadata.Health) + f.delta + healthValues) % healthValues)
}

func dropLast[T any](list []T) []T { return list[:max(0, len(list)-1)] }

// Package isr is the reference solution of the isr track. To learn the exercise, first read
// submissions/isr/accepted/leader.py, a plain leader of under a hundred lines that prints the same replies. The same
// folder has a slightly longer one in Go, leader.go, and docs/exercises/isr.md states the rules.
//
// This package is much longer than a plain leader because it must also simulate wrong programs. isrgrade names a
// student's mistake by finding wrong rules that reproduce the program's output, and it generates cases by searching for
// traces on which wrong rules and correct rules print different replies. The reference is therefore built from
// replaceable rules. A mistake (see package isr/mistakes) replaces one rule and keeps the rest, so it takes only a few
// lines to write and can be combined with other mistakes.
//
// The leader is that of one Kafka partition, as defined by the course lesson "Replication, the ISR and the High
// Watermark". It tracks each follower's log end offset (LEO) and lastCaughtUpTime, the in-sync replicas (ISR), the high
// watermark (HW), and whether writes are accepted. Where today's Kafka differs from the lesson, this package follows
// the lesson.
//
// [Rules] holds one small function for each rule, and a list of the steps that each command performs. [CorrectRules]
// returns the correct ones. [Rules.Step] only calls those functions in the listed order. [CheckInvariants] checks the
// invariants.
//
// The package is deterministic: it does no I/O and uses no clock or randomness.
package isr

// Leader is the index of the leader in Config.Replicas and State.Replicas.
const Leader = 0

// Config is a trace's header.
type Config struct {
	LagMax   int64   // replica.lag.time.max.ms, >= 0
	MinISR   int     // min.insync.replicas, 1 to len(Replicas)
	Replicas []int64 // broker ids, distinct, the leader first; at least one
}

// Kind is the kind of a command.
type Kind uint8

// The three commands of a trace.
const (
	Append Kind = iota + 1
	Fetch
	Status
)

// Command is one line of a trace.
type Command struct {
	Kind     Kind
	Time     int64 // ms, never less than the time of the command before
	Records  int64 // APPEND: by how many records the leader's log grows, >= 1
	Follower int   // FETCH: index of the follower in Config.Replicas, >= 1
	Offset   int64 // FETCH: the first record asked for, 0 to the leader's LEO
}

// Replica is what the leader remembers of one replica. The leader's own entry
// uses LEO and InISR only.
type Replica struct {
	LEO                int64 // log end offset: the offset that the replica's next record will get
	LastCaughtUpTime   int64 // the latest time, in ms, at which the replica is known to have had all of the leader's records
	LastFetchTime      int64 // the time of the replica's latest fetch, in ms
	LastFetchLeaderLEO int64 // the leader's LEO at this replica's latest fetch
	InISR              bool
	Fetched            bool  // whether the replica has ever fetched; the correct rules do not read this
	Credited           bool  // whether a fetch ever showed the replica to be caught up; only a mistake uses this
	Noted              int64 // scratch space in which some wrong rules keep extra state
}

// State is all that the leader knows between two commands.
type State struct {
	HW       int64 // the high watermark
	Replicas []Replica
	Appended []Batch // past APPENDs; only some wrong rules record them
	// hasShrunk is set if Appended is not sorted by Batch.End, because a wrong rule has lowered the leader's LEO.
	// FirstBatchAfter cannot use binary search then.
	hasShrunk bool
	Noted     int64 // scratch space in which some wrong rules keep extra state
	savedHW   int64 // the HW that the step SaveHW stored, for the step RestoreHW of the same command
}

// LeaderLEO is the leader's log end offset, in records.
func (s *State) LeaderLEO() int64 { return s.Replicas[Leader].LEO }

// ISRSize counts the in-sync replicas, the leader included.
func (s *State) ISRSize() int {
	size := 0
	for i := range s.Replicas {
		if s.Replicas[i].InISR {
			size++
		}
	}
	return size
}

// Clone returns a deep copy of s.
func (s *State) Clone() State {
	return State{HW: s.HW, Noted: s.Noted, Replicas: append([]Replica(nil), s.Replicas...), Appended: append([]Batch(nil), s.Appended...), hasShrunk: s.hasShrunk}
}

// Reply is what STATUS prints.
type Reply struct {
	Time           int64   // ms
	LEO            int64   // the leader's log end offset
	HW             int64   // the high watermark
	ISR            []int64 // broker ids in the order of Config.Replicas
	WritesAccepted bool
}

// Package produce is the reference implementation of a Kafka partition leader that serves clients.
// Producers wait until their records are replicated, and consumers may wait for more records. The
// package builds on package isr, whose in-sync replicas (ISR) and high watermark (HW) decide when
// and how each request is answered. For a trace of the isr track, both packages print the same
// replies. Where today's Kafka differs from the exercise, this package follows the exercise.
//
// [Rules] holds one small function for each rule, and a list of the steps that each command
// performs. [Rules.Step] only calls those functions in the listed order. [CheckInvariants] checks
// the invariants.
//
// The package is deterministic: it does no I/O and uses no clock or randomness.
package produce

import (
	"slices"

	"isrgrade/reference/isr"
)

// Leader is the index of the leader in Config.Replicas and State.Replicas.
const Leader = isr.Leader

// Config is a trace's header, the same as in the isr track.
type Config = isr.Config

// Kind is the kind of a command.
type Kind uint8

// The six commands of a trace.
const (
	Append Kind = iota + 1
	Fetch
	Status
	Produce
	Consume
	Resign
)

// Acks is the acknowledgment that a producer asks for.
type Acks uint8

// The three values of acks.
const (
	AcksNone Acks = iota // 0: the producer does not wait
	AcksOne              // 1: the producer is answered once the leader has the records
	AcksAll              // all: the producer is answered once every member of the ISR has the records
)

// Command is one line of a trace.
type Command struct {
	Kind     Kind
	Time     int64 // ms, never less than the time of the command before
	ID       int64 // PRODUCE and CONSUME: the request's id, unique in a trace
	Acks     Acks  // PRODUCE
	Records  int64 // APPEND and PRODUCE: the number of records to append, >= 1
	Follower int   // FETCH: index of the follower in Config.Replicas, >= 1
	Offset   int64 // FETCH: 0 to the leader's LEO; CONSUME: 0 to the HW
	Min      int64 // CONSUME: the minimum number of records to wait for, >= 0
	Timeout  int64 // PRODUCE timeout and CONSUME wait, in ms, >= 0
}

// Producer is a PRODUCE request with acks=all that is waiting for the HW to pass its records.
type Producer struct {
	ID       int64
	Base     int64 // the offset of the request's first record, which the answer reports
	Records  int64
	Need     int64 // the HW that the request waits for
	Deadline int64 // ms
	Arrival  int64 // the request's position in the order in which producers and consumers began to wait

	Members  []bool // for each replica, whether it was in the ISR when the request arrived; only a mistake sets this
	TimedOut bool   // whether the request has timed out but is still waiting; only a mistake sets this
}

// Consumer is a CONSUME request that is waiting because fewer than Min records were readable when it arrived.
type Consumer struct {
	ID       int64
	Offset   int64
	Min      int64 // the number of readable records that the request waits for
	Deadline int64 // ms
	Arrival  int64 // the request's position in the order in which producers and consumers began to wait

	// Readable is the offset up to which the consumer could read when it arrived. It starts as Unset, and only a
	// mistake stores that offset and uses it.
	Readable int64
}

// Unset is the initial value of Consumer.Readable. It stays under the correct rules, because only a mistake stores an
// offset in that field.
const Unset = -1

// State is all that the leader knows between two commands.
type State struct {
	isr.State
	Producers []Producer // waiting, in order of arrival
	Consumers []Consumer // waiting, in order of arrival
	Arrivals  int64      // the number of requests that ever waited
	Resigned  bool
}

// Clone returns a deep copy of s.
func (s *State) Clone() State {
	clone := *s
	clone.State = s.State.Clone()
	clone.Producers = slices.Clone(s.Producers)
	clone.Consumers = slices.Clone(s.Consumers)
	return clone
}

// Error is the value of the ERROR field in an answer. It is an index in the grammar's list of error
// names.
type Error int64

// The values of ERROR.
const (
	None Error = iota
	NotEnoughReplicas
	NotEnoughReplicasAfterAppend
	RequestTimedOut
	NotLeaderOrFollower
)

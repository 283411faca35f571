// Package produce is the reference leader of one Kafka partition that serves clients:
// producers, which wait until their records are safe, and consumers, which may wait for
// more records. It builds on package isr, whose ISR and HW decide when and how each
// request is answered, and it replies to an isr trace exactly as that package does. Where
// today's Kafka differs, it follows the exercise.
//
// Rules holds one small function for each rule and, as data, the steps of each command.
// Step only composes them. CheckLaws checks the invariants.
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
	AcksOne              // 1: the leader has the records
	AcksAll              // all: every member of the ISR has them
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

// Producer is an acks all request that waits for the HW.
type Producer struct {
	ID       int64
	Base     int64 // the offset that its answer will have
	Records  int64
	Need     int64 // the HW that it waits for
	Deadline int64 // ms
	Arrival  int64 // sequence number among all requests that ever waited, of both kinds

	Members  []bool // the ISR at its arrival; set only by a mistake
	TimedOut bool   // it timed out but is still waiting; set only by a mistake
}

// Consumer is a waiting request for more records than were readable when it arrived.
type Consumer struct {
	ID       int64
	Offset   int64
	Min      int64 // records
	Deadline int64 // ms
	Arrival  int64 // as in Producer

	Readable int64 // the readable offset at its arrival, or Unnoted; set only by a mistake
}

// Unnoted is the value of Consumer.Readable until a rule sets it.
const Unnoted = -1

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

// Error is the ERROR field of an answer, as an index in its Words.
type Error int64

// The values of ERROR.
const (
	None Error = iota
	NotEnoughReplicas
	NotEnoughReplicasAfterAppend
	RequestTimedOut
	NotLeaderOrFollower
)

// Package kafka models the leader of one partition in Apache Kafka 4.4.0: ISR changes
// that wait for the controller, acks that wait for the high watermark,
// min.insync.replicas, broker epochs and leader epochs. docs/kafka.md lists the
// differences from the lesson's leader.
//
// The model is deterministic and does no I/O. [Rules] holds one function per rule and
// the steps of each command; the implementations cite the Kafka methods they model. The
// tests of package oracle compare its replies with those of Kafka's own classes.
package kafka

import (
	"slices"

	"isrgrade/reference"
)

// Leader is the index of this broker in Config.Brokers: the first one listed.
const Leader = 0

// Unknown is a follower's LEO or broker epoch before its first fetch, and the version
// before the first LEADER. It is less than every known value.
const Unknown = -1

// MaxBrokers is how many brokers a trace may name.
const MaxBrokers = reference.MostPacked

// Config is a trace's header.
type Config struct {
	LagMax  int64    // replica.lag.time.max.ms, >= 0
	MinISR  int64    // min.insync.replicas, >= 1
	Brokers []Broker // every broker in the trace, this one first; all start alive
	Log     int64    // records at the start, all of leader epoch 0
	HW      int64    // records, 0 to Log
}

// Broker is a broker's entry in the cluster metadata.
type Broker struct {
	ID     int64
	Epoch  int64 // broker epoch, which increases when the broker restarts
	Health Health
}

// Health is a broker's state in the cluster metadata.
type Health uint8

// The states of a broker.
const (
	Alive Health = iota
	Fenced
	ShuttingDown
)

// Kind is the kind of a command.
type Kind uint8

// The seven commands of a trace.
const (
	Lead     Kind = iota + 1 // LEADER
	Register                 // BROKER
	Append                   // APPEND
	Fetch                    // FETCH
	Check                    // CHECK
	Respond                  // ANSWER
	Status                   // STATUS
)

// Command is one line of a trace.
type Command struct {
	Kind Kind
	Time int64 // ms, never less than the time of the command before

	Epoch    int64 // LEADER: the leader epoch. FETCH: the one that the follower knows
	Version  int64 // LEADER: the partition epoch
	Replicas Set   // LEADER
	ISR      Set   // LEADER

	Broker      int    // BROKER, FETCH: index in Config.Brokers, >= 1
	BrokerEpoch int64  // BROKER, FETCH
	Health      Health // BROKER

	Records int64 // APPEND: >= 1
	All     bool  // APPEND: acks all, else acks 1

	Offset int64 // FETCH: the first record asked for, in records, >= 0
	Last   int64 // FETCH: the leader epoch of the last record it has, or Unknown

	Answer Answer // ANSWER
}

// State is everything the leader knows between two commands.
type State struct {
	LEO      int64 // records
	HW       int64 // records
	Epoch    int64 // leader epoch; 0 before the first LEADER
	Start    int64 // records: the LEO at which the leader epoch began
	Version  int64 // partition epoch, or Unknown before the first LEADER
	Replicas Set
	ISR      Set // as the controller committed it
	Pending  Change
	Request  Request
	Epochs   []EpochStart // ascending in both numbers
	Waiting  []Produced   // appends not yet answered, ascending
	// Followers and Metadata are indexed like Config.Brokers. The leader's own
	// entry in Followers is unused.
	Followers []Follower
	Metadata  []Broker
}

// Follower is what the leader remembers of one follower (Kafka: ReplicaState).
type Follower struct {
	LEO                int64 // records, or Unknown
	LastCaughtUpTime   int64 // ms; 0 is never
	LastFetchTime      int64 // ms
	LastFetchLeaderLEO int64 // records: the leader's LEO at its latest fetch
	BrokerEpoch        int64 // of its latest fetch, or Unknown
}

// Change is a change of the ISR that was proposed and not yet decided (Kafka:
// PendingExpandIsr, PendingShrinkIsr).
type Change struct {
	Kind    ChangeKind
	Brokers Set // the brokers that would join or leave
}

// ChangeKind is the direction of a Change.
type ChangeKind uint8

// The directions of a Change.
const (
	NoChange ChangeKind = iota
	Expand
	Shrink
)

// Request is the unanswered request to the controller, if Open is set.
type Request struct {
	Open    bool
	Current bool // the change that it asked for is still the pending one
	ISR     Set  // the proposed ISR
	Version int64
}

// EpochStart is the offset at which a leader epoch begins.
type EpochStart struct{ Epoch, Offset int64 }

// Produced is an append that was written and is not yet answered.
type Produced struct {
	First, Last int64 // records: the offsets it got
	All         bool  // acks all, else acks 1
}

// Clone returns a deep copy of s.
func (s *State) Clone() State {
	clone := *s
	clone.Epochs, clone.Waiting = slices.Clone(s.Epochs), slices.Clone(s.Waiting)
	clone.Followers, clone.Metadata = slices.Clone(s.Followers), slices.Clone(s.Metadata)
	return clone
}

// Reply is what one command prints. Its slices are reused.
type Reply struct {
	Time     int64     // ms
	Asked    []Request // requests to the controller; at most one under Right()
	Appended []Appended
	Fetched  []Fetched // one for FETCH, else none
	Status   []Line    // one for STATUS, else none
}

// Appended is the answer to an APPEND.
type Appended struct {
	Produced
	Refused bool // NOT_ENOUGH_REPLICAS, nothing was written
}

// Fetched is the answer to a FETCH.
type Fetched struct {
	Broker int
	Error  FetchError
	HW     int64      // records; if there is no error
	Found  EpochStart // for Diverging: the epoch found and its end offset in the leader's log
}

// Line is what STATUS prints.
type Line struct {
	LEO, HW  int64 // records
	ISR      Set
	Pending  Change
	Version  int64
	WritesOK bool
}

// Reset empties the reply for the next command.
func (r *Reply) Reset() {
	*r = Reply{Asked: r.Asked[:0], Appended: r.Appended[:0], Fetched: r.Fetched[:0], Status: r.Status[:0]}
}

// Package kafka models the leader of one partition in Apache Kafka 4.4.0. It covers changes of the in-sync replicas
// (ISR) that wait for the controller, acknowledgements that wait for the high watermark (HW), min.insync.replicas,
// broker epochs and leader epochs. docs/exercises/kafka.md specifies the rules, and lists the differences from the simplified
// leader of the isr track.
//
// The model is deterministic and does no I/O. [Rules] holds one function per rule and
// the steps of each command; the implementations cite the Kafka methods they model. The
// tests of package oracle compare its replies with those of Kafka's own classes.
package kafka

import (
	"slices"

	"isrgrade/reference"
)

// Leader is the index in Config.Brokers of the broker that the model simulates, which leads the partition. A trace's
// header always lists that broker first.
const Leader = 0

// Unknown stands for a value that the leader has not learned yet: a follower's log end offset (LEO) or broker epoch
// before the follower's first fetch, or the partition's version before the first LEADER command. Unknown is less than
// every known value.
const Unknown = -1

// MaxBrokers is how many brokers a trace may name.
const MaxBrokers = reference.MaxPacked

// Config holds the values of a trace's header, the lines that come before the first command.
type Config struct {
	LagMax  int64    // replica.lag.time.max.ms, >= 0
	MinISR  int64    // min.insync.replicas, >= 1
	Brokers []Broker // every broker in the trace, the leader first; all are alive when the trace begins
	Log     int64    // the initial number of records in the leader's log; all have leader epoch 0
	HW      int64    // the initial high watermark, from 0 to Config.Log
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

var healthNames = [...]string{"ALIVE", "FENCED", "SHUTTING_DOWN"}

func (h Health) String() string { return healthNames[h] }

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
	Time int64 // in milliseconds; never less than the time of the previous command

	// Each remaining field is used only by the commands that its comment names.
	Epoch    int64 // LEADER: the leader epoch. FETCH: the leader epoch that the follower knows
	Version  int64 // LEADER: the version of the partition's state, which Kafka calls the partition epoch
	Replicas Set   // LEADER: the brokers that hold the partition
	ISR      Set   // LEADER: the ISR

	Broker      int    // BROKER, FETCH: the follower's index in Config.Brokers, >= 1
	BrokerEpoch int64  // BROKER, FETCH: the follower's broker epoch
	Health      Health // BROKER: the follower's new state

	Records int64 // APPEND: the number of records, >= 1
	All     bool  // APPEND: true for acks=all, false for acks=1

	Offset int64 // FETCH: the offset of the first record asked for, >= 0
	Last   int64 // FETCH: the leader epoch of the follower's last record, or Unknown

	Answer Answer // ANSWER: the controller's response
}

// State is everything the leader knows between two commands.
type State struct {
	LEO      int64 // the leader's log end offset
	HW       int64 // the high watermark
	Epoch    int64 // leader epoch; 0 before the first LEADER
	Start    int64 // the offset at which the current leader epoch began
	Version  int64 // the version of the partition's state (Kafka's partition epoch), or Unknown before the first LEADER
	Replicas Set
	ISR      Set          // the ISR as the controller last committed it, without the pending change
	Pending  Change       // the change of the ISR that the leader has proposed and the controller has not yet decided
	Request  Request      // the latest request to the controller
	Epochs   []EpochStart // the first offset of each leader epoch, sorted; both the epochs and the offsets increase
	Waiting  []Produced   // the appends that are not yet answered, oldest first
	// Followers and Metadata are indexed like Config.Brokers. The leader's own
	// entry in Followers is unused.
	Followers []Follower
	Metadata  []Broker
}

// Follower is what the leader remembers of one follower. It corresponds to Kafka's class ReplicaState.
type Follower struct {
	LEO                int64 // the follower's log end offset, or Unknown
	LastCaughtUpTime   int64 // the latest time at which the follower counted as caught up, in milliseconds; 0 means never
	LastFetchTime      int64 // the time of the follower's latest fetch, in milliseconds
	LastFetchLeaderLEO int64 // the leader's LEO at the time of the follower's latest fetch
	BrokerEpoch        int64 // the broker epoch in the follower's latest fetch, or Unknown
}

// A Change is a change of the ISR that the leader has proposed and the controller has not yet decided.
// It corresponds to Kafka's classes PendingExpandIsr and PendingShrinkIsr.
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

// A Request is a request to the controller to change the ISR. Its field Open is true while the request
// is unanswered; otherwise the other fields have no meaning.
type Request struct {
	Open    bool
	Current bool // true while the requested change is pending; false once a LEADER command has cancelled it
	ISR     Set  // the proposed ISR
	Version int64
}

// EpochStart is the offset at which a leader epoch begins.
type EpochStart struct{ Epoch, Offset int64 }

// Produced describes the records that one APPEND command wrote. The leader keeps it in State.Waiting until it
// acknowledges the append.
type Produced struct {
	First, Last int64 // the offsets of its first and last records
	All         bool  // true for acks=all, false for acks=1
}

// Clone returns a deep copy of s.
func (s *State) Clone() State {
	clone := *s
	clone.Epochs, clone.Waiting = slices.Clone(s.Epochs), slices.Clone(s.Waiting)
	clone.Followers, clone.Metadata = slices.Clone(s.Followers), slices.Clone(s.Metadata)
	return clone
}

// A Reply holds what one command prints. Its slices are reused for the next command.
type Reply struct {
	Time     int64     // the time of the command, in milliseconds
	Asked    []Request // the requests sent to the controller; the correct rules send at most one per command
	Appended []Appended
	Fetched  []Fetched // one element after a FETCH, otherwise empty
	Status   []Line    // one element after a STATUS, otherwise empty
}

// Appended is the answer to an APPEND.
type Appended struct {
	Produced
	Refused bool // whether the append failed with NOT_ENOUGH_REPLICAS, so that nothing was written
}

// Fetched is the answer to a FETCH.
type Fetched struct {
	Broker int
	Error  FetchError
	HW     int64 // the high watermark; set only if Error is Served
	// Found is set only if Error is Diverging. It holds the leader epoch that the reply prints, and the offset at which
	// that epoch ends (not begins) in the leader's log; see Rules.EpochEnd.
	Found EpochStart
}

// Line is what STATUS prints.
type Line struct {
	LEO, HW  int64 // the leader's log end offset and high watermark
	ISR      Set
	Pending  Change
	Version  int64
	WritesOK bool
}

// Reset empties the reply for the next command.
func (r *Reply) Reset() {
	*r = Reply{Asked: r.Asked[:0], Appended: r.Appended[:0], Fetched: r.Fetched[:0], Status: r.Status[:0]}
}

// Package failover is the reference for the failover track, in which brokers die and others take over.
// It models a whole partition: every broker with its log and high watermark (HW), the leader, the
// in-sync replicas (ISR) and the controller. Unlike in Kafka, all brokers learn of a new leader and
// epoch at once, and time has no effect. docs/exercises/failover.md specifies the rules.
//
// The model is deterministic and does no I/O. [Rules] holds one function per rule and
// the steps of each command. [CheckInvariants] checks the invariants, chiefly that no
// acknowledged record is lost unless a crash lost records or an operator asked for an
// unclean election.
package failover

import (
	"slices"

	"isrgrade/reference"
)

// Nobody takes the place of a broker index where there is no such broker, for example in State.Leader while the
// partition has no leader.
const Nobody = -1

// preferredLeader is the index of the preferred leader, the broker that the REPLICAS header line lists first. That
// broker leads when the trace begins, and ELECT preferred tries to elect it.
const preferredLeader = 0

// Unknown stands for a follower's log end offset (LEO) while a new leader has not yet had a fetch from
// that follower.
const Unknown = -1

// Config holds the header of a trace, and the names of the records that the trace produces.
type Config struct {
	MinISR   int     // min.insync.replicas, from 1 to len(Replicas)
	Replicas []int64 // broker ids, distinct; the first is the preferred leader
	// ELR enables Kafka's eligible leader replicas (KIP-966): a list of brokers that have left the ISR but are still
	// safe to elect.
	ELR   bool
	Names *reference.NameTable
}

// A Record identifies a record by the index of its name in Config.Names.
type Record int32

// Kind is the kind of a command.
type Kind uint8

// The kinds of command. The ELECT command has two kinds, one for each type of election.
const (
	Produce Kind = iota + 1
	Fetch
	Crash
	Stop
	Start
	Restart
	ElectPreferred
	ElectUnclean
	Status
)

// Command is one line of a trace.
type Command struct {
	Kind   Kind
	Time   int64  // in milliseconds; no rule depends on the time
	Broker int    // for FETCH, CRASH, STOP, START and RESTART: an index in Config.Replicas
	Lost   int    // for CRASH and RESTART: how many records the broker loses from the end of its log
	Record Record // for PRODUCE: the record to write
}

// Entry is a record in a log, with the epoch of the leader that wrote it.
type Entry struct {
	Epoch  int32
	Record Record
}

// Log is what a broker has on its disk; a record's offset is its index.
type Log []Entry

// Broker is the state of one broker, including what the leader knows about it.
type Broker struct {
	Log      Log
	HW       int // this broker's own high watermark; the leader's is the high watermark of the partition
	Known    int // this broker's log end offset as the leader last learned it from a fetch, or Unknown
	Up       bool
	Clean    bool // whether the broker shut down cleanly; meaningful only while it is down
	InISR    bool
	Eligible bool // whether the broker is an eligible leader replica (ELR): outside the ISR, but safe to elect
	// Mixed is set once a record is appended whose epoch is lower than that of the record before it. The log can then
	// no longer be searched by epoch with a binary search. That happens only in a mutant, which has wrong rules.
	Mixed bool
}

// Append appends a record to the broker's log.
func (b *Broker) Append(entry Entry) {
	if end := b.LEO(); end > 0 && entry.Epoch < b.Log[end-1].Epoch {
		b.Mixed = true
	}
	b.Log = append(b.Log, entry)
}

// LEO returns the broker's log end offset, which is the number of records in its log.
func (b *Broker) LEO() int { return len(b.Log) }

// IsUp reports whether the broker is running.
func (b *Broker) IsUp() bool { return b.Up }

// IsLiveMember reports whether the broker is running and in the ISR.
func (b *Broker) IsLiveMember() bool { return b.Up && b.InISR }

func inISR(b *Broker) bool { return b.InISR }

func inELR(b *Broker) bool { return b.Eligible }

// A Request is a PRODUCE command whose record the leader has written but not yet acknowledged. It is answered when the
// high watermark passes the record's offset.
type Request struct {
	Offset int
	Record Record
}

// State is the whole partition between two commands.
type State struct {
	Brokers []Broker  // in the order of Config.Replicas
	Leader  int       // index in Brokers, or Nobody
	Epoch   int       // the leader epoch
	Last    int       // the last known leader: the broker that led when the ISR became empty, or Nobody
	Start   int       // the offset in the leader's log at which the current epoch began
	Waiting []Request // the PRODUCE requests that are not yet answered
	// NoneBelow is a lower bound on the offsets of the requests in Waiting. While the high watermark is not above it,
	// no request can be answered, and so the list need not be scanned.
	NoneBelow int
	// Acknowledged lists the records whose PRODUCE succeeded, in the order in which they were answered.
	Acknowledged []Record
	// Lost lists the acknowledged records that were missing from a broker's log when that broker became leader. They
	// are in the same order as in Acknowledged.
	Lost []Record
	// LossExcused reports whether a crash has lost records or an operator has asked for an unclean
	// election. After either event, losing an acknowledged record violates no invariant. The rules do
	// not read this field.
	LossExcused bool
}

// HasLeader reports whether the partition has a leader.
func (s *State) HasLeader() bool { return s.Leader != Nobody }

// ISRSize counts the members of the ISR.
func (s *State) ISRSize() int { return s.count(inISR) }

// ELRSize counts the eligible leader replicas.
func (s *State) ELRSize() int { return s.count(inELR) }

func (s *State) count(match func(*Broker) bool) int {
	n := 0
	for i := range s.Brokers {
		if match(&s.Brokers[i]) {
			n++
		}
	}
	return n
}

// First returns the index of the first broker for which the given function returns true, or [Nobody] if
// there is none.
func (s *State) First(match func(*Broker) bool) int {
	for i := range s.Brokers {
		if match(&s.Brokers[i]) {
			return i
		}
	}
	return Nobody
}

// Clone returns a deep copy of s.
func (s *State) Clone() State {
	copied := *s
	copied.Brokers = slices.Clone(s.Brokers)
	for i := range copied.Brokers {
		copied.Brokers[i].Log = slices.Clone(s.Brokers[i].Log)
	}
	copied.Waiting = slices.Clone(s.Waiting)
	copied.Acknowledged = slices.Clone(s.Acknowledged)
	copied.Lost = slices.Clone(s.Lost)
	return copied
}

// preview returns a cheap copy of s, to which the caller may apply one command under the correct rules.
// The copy shares its logs and lists with s, so its cost does not depend on their length. Sharing is
// safe because one command either appends to a slice or truncates it, but never both, and so never
// overwrites an element that s can see. The copy is valid until the next command is applied to s.
func (s *State) preview() State {
	preview := *s
	preview.Brokers = slices.Clone(s.Brokers)
	return preview
}

// Begin returns the state before the first command: the first broker of the REPLICAS header line leads, and every
// broker is up, is in the ISR and has an empty log.
func Begin(c *Config) State {
	s := State{Brokers: make([]Broker, len(c.Replicas)), Last: Nobody}
	for i := range s.Brokers {
		s.Brokers[i].Up, s.Brokers[i].InISR = true, true
	}
	return s
}

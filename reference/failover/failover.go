// Package failover models a whole partition for the track "when brokers die": every
// broker with its log and high watermark, the leader, the ISR and the controller.
// Unlike in Kafka, all brokers learn of a new leader and epoch at once, and time has no
// effect. docs/failover.md specifies the rules.
//
// The model is deterministic and does no I/O. [Rules] holds one function per rule and
// the steps of each command. [CheckLaws] checks the invariants, chiefly that no
// acknowledged record is lost unless a crash lost records or an operator asked for an
// unclean election.
package failover

import (
	"slices"

	"isrgrade/reference"
)

// Nobody is the broker index that means no leader, or no last known leader.
const Nobody = -1

// Unknown is a follower's LEO until it fetches from a new leader.
const Unknown = -1

// Config is a trace's header, with the names of the records that it produces.
type Config struct {
	MinISR   int     // min.insync.replicas, 1 to len(Replicas)
	Replicas []int64 // broker ids, distinct; the first is the preferred leader
	ELR      bool    // eligible leader replicas (KIP-966)
	Names    *reference.NameTable
}

// Record is the number of a record's name in Config.Names.
type Record int32

// Kind is the kind of a command.
type Kind uint8

// The commands of a trace. ELECT is two kinds, one for each election.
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
	Time   int64  // ms; no rule depends on it
	Broker int    // FETCH, CRASH, STOP, START, RESTART: index in Config.Replicas
	Lost   int    // CRASH, RESTART: records cut off the end of the log, 0 to its LEO
	Record Record // PRODUCE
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
	HW       int // records: its own; the leader's is the partition's
	Known    int // records: its LEO as the leader knows it, or Unknown
	Up       bool
	Clean    bool // if it is down: it shut down cleanly
	InISR    bool
	Eligible bool // it is in the ELR
	// Mixed reports whether the epochs in Log may be out of order, which happens only
	// under mutated rules.
	Mixed bool
}

// Take appends a record to the broker's log.
func (b *Broker) Take(entry Entry) {
	if end := b.LEO(); end > 0 && entry.Epoch < b.Log[end-1].Epoch {
		b.Mixed = true
	}
	b.Log = append(b.Log, entry)
}

// LEO is the broker's log end offset, in records.
func (b *Broker) LEO() int { return len(b.Log) }

// IsUp reports whether the broker is running.
func (b *Broker) IsUp() bool { return b.Up }

// IsLiveMember reports whether the broker is running and in the ISR.
func (b *Broker) IsLiveMember() bool { return b.Up && b.InISR }

// Request is a PRODUCE that waits for the high watermark.
type Request struct {
	Offset int
	Record Record
}

// State is the whole partition between two commands.
type State struct {
	Brokers []Broker // in the order of Config.Replicas
	Leader  int      // index in Brokers, or Nobody
	Epoch   int      // the leader epoch
	Last    int      // the leader when the ISR became empty, or Nobody
	Start   int      // records: where the leader's epoch begins in its log
	Waiting []Request
	// NoneBelow is a lower bound on the offsets in Waiting.
	NoneBelow int
	// Acknowledged is in the order of the answers.
	Acknowledged []Record
	// Lost is in the order of Acknowledged.
	Lost []Record
	// LossExcused reports whether a crash has lost records or an operator has asked for an
	// unclean election. Only the invariants read it.
	LossExcused bool
}

// HasLeader reports whether the partition has a leader.
func (s *State) HasLeader() bool { return s.Leader != Nobody }

// ISRSize counts the members of the ISR.
func (s *State) ISRSize() int { return s.count(inISR) }

// ELRSize counts the eligible leader replicas.
func (s *State) ELRSize() int { return s.count(eligible) }

func (s *State) count(belongs func(*Broker) bool) int {
	n := 0
	for i := range s.Brokers {
		if belongs(&s.Brokers[i]) {
			n++
		}
	}
	return n
}

// First returns the index of the first broker that satisfies fits, or Nobody.
func (s *State) First(fits func(*Broker) bool) int {
	for i := range s.Brokers {
		if fits(&s.Brokers[i]) {
			return i
		}
	}
	return Nobody
}

// Clone returns a deep copy of s.
func (s *State) Clone() State {
	var copied State
	copied.CopyFrom(s)
	return copied
}

// preview returns a copy of s for one step of the correct rules. It shares the logs and
// lists with s, so its cost does not depend on their length. That is safe because a
// step appends to a slice or truncates it, but never both. The copy is valid until the
// next step on s.
func (s *State) preview() State {
	preview := *s
	preview.Brokers = slices.Clone(s.Brokers)
	return preview
}

// CopyFrom makes s a copy of from. It reuses the memory of s.
func (s *State) CopyFrom(from *State) {
	brokers, waiting, acknowledged, lost := s.Brokers, s.Waiting, s.Acknowledged, s.Lost
	*s = *from
	s.Brokers = copyBrokers(brokers, from.Brokers)
	s.Waiting = append(waiting[:0], from.Waiting...)
	s.Acknowledged = append(acknowledged[:0], from.Acknowledged...)
	s.Lost = append(lost[:0], from.Lost...)
}

func copyBrokers(to, from []Broker) []Broker {
	if cap(to) < len(from) {
		to = make([]Broker, len(from))
	}
	to = to[:len(from)]
	for i := range from {
		log := to[i].Log
		to[i] = from[i]
		to[i].Log = append(log[:0], from[i].Log...)
	}
	return to
}

// Begin returns the state before the first command: the first of REPLICAS leads, and
// every broker is up, in the ISR and has an empty log.
func Begin(c *Config) State {
	s := State{Brokers: make([]Broker, len(c.Replicas)), Last: Nobody}
	for i := range s.Brokers {
		s.Brokers[i].Up, s.Brokers[i].InISR = true, true
	}
	return s
}

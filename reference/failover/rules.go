package failover

// Rules defines the track with one field per rule. A mistake replaces one field. Each
// function sees the state as the earlier steps left it, and none modifies it.
type Rules struct {
	// Writing and the high watermark.

	// AcceptsWrites reports whether an ISR of this size accepts a PRODUCE.
	AcceptsWrites func(c *Config, isrSize int) bool
	// MovesHW reports whether the HW may move with an ISR of this size.
	MovesHW func(c *Config, isrSize int) bool
	// Counts reports whether the HW waits for a broker other than the leader.
	Counts func(b *Broker) bool
	// CopiedEpoch returns the epoch that a follower stores with a copied record. current
	// is the partition's epoch.
	CopiedEpoch func(record Entry, current int) int32
	// KnownAfterFetch returns the LEO that the leader records for a fetch from offset.
	KnownAfterFetch func(offset, leaderLEO int) int
	// FollowerHW returns a follower's HW after a fetch, given its previous HW, the HW in
	// the reply (told) and its LEO after copying.
	FollowerHW func(hw, told, leo int) int

	// The members.

	// LeavesISR reports whether a member that goes down leaves the ISR.
	LeavesISR func(c *Config, s *State) bool
	// LeavesOnRestart reports whether a RESTART removes a member from the ISR.
	LeavesOnRestart func(c *Config) bool
	// Joins reports whether a fetch from offset adds a broker to the ISR.
	Joins func(s *State, offset int) bool
	// StaysEligible reports whether a broker is in the ELR after an ISR change.
	StaysEligible func(c *Config, m Membership) bool
	// Unclean reports whether a starting broker loses its place in the ELR, given whether
	// it shut down cleanly.
	Unclean func(clean bool) bool
	// HWOnStart returns the HW with which a broker starts.
	HWOnStart func(hw int) int

	// Elections.

	// MemberToLead returns the live ISR member to elect, or Nobody.
	MemberToLead func(c *Config, s *State) int
	// LastToLead returns the last known leader if it may lead, or Nobody.
	LastToLead func(s *State) int
	// StaysEligibleAsLeader reports whether a leader elected from the ELR stays in it.
	StaysEligibleAsLeader func() bool
	// NextEpoch returns the epoch after a change.
	NextEpoch func(epoch int, change Change) int
	// LeaderHW returns a new leader's HW.
	LeaderHW func(b *Broker) int
	// LostTo returns all lost records after a broker becomes leader.
	LostTo func(s *State, leader *Broker) []Record
	// PreferredMayLead reports whether ELECT preferred may elect the broker.
	PreferredMayLead func(b *Broker) bool
	// UncleanMayLead reports whether ELECT unclean may elect a broker.
	UncleanMayLead func(s *State) bool
	// ISRAfterUnclean reports whether a broker is in the ISR after ELECT unclean. elected
	// is true for the new leader.
	ISRAfterUnclean func(b *Broker, elected bool) bool

	// Truncation.

	// EndOf returns the leader's answer to a follower whose last record has this epoch:
	// the largest epoch up to it that the leader knows, and where that ends.
	EndOf func(s *State, leader *Broker, epoch int32) EpochEnd
	// Diverges reports whether the logs diverge, given the request and the answer.
	Diverges func(asked, answered EpochEnd) bool
	// TruncatesTo returns the LEO to which a follower truncates a diverging log.
	TruncatesTo func(b *Broker, answered EpochEnd) int
	// HWAfterCut returns the HW of a broker whose log was truncated to leo.
	HWAfterCut func(hw, leo int) int

	// Steps is what each command does, in order.
	Steps Steps
}

// Membership is what a change of the ISR means for one broker.
type Membership struct {
	WasMember, IsMember bool // in the ISR, before and after
	WasEligible         bool // in the ELR, before
	Unclean             bool // this broker is restarting after an unclean shutdown
	Before, After       int  // the size of the ISR
}

// Change is an event that may increment the epoch.
type Change uint8

// The changes.
const (
	NewLeader  Change = iota + 1 // a broker became leader
	NoLeader                     // the partition lost its leader
	ISRChanged                   // the ISR changed
)

// EpochEnd is an epoch and the offset at which it ends in a log. In a follower's
// request it is the epoch of the last record and the LEO.
type EpochEnd struct {
	Epoch int32
	End   int
}

// Right returns the correct rules.
func Right() Rules {
	return Rules{
		AcceptsWrites:   atLeastMinISR,
		MovesHW:         atLeastMinISR,
		Counts:          membersOfISR,
		CopiedEpoch:     epochOfItsLeader,
		KnownAfterFetch: fetchOffset,
		FollowerHW:      asTold,

		LeavesISR:       unlessItIsTheLast,
		LeavesOnRestart: withELR,
		Joins:           atHWAndEpochStart,
		StaysEligible:   leftBelowMinISR,
		Unclean:         afterACrash,
		HWOnStart:       fromDisk,

		MemberToLead:          firstLiveMember,
		LastToLead:            lastLeaderIfAlive,
		StaysEligibleAsLeader: never,
		NextEpoch:             withEachChangeOfLeader,
		LeaderHW:              itsOwn,
		LostTo:                acknowledgedAndMissing,
		PreferredMayLead:      aliveAndInSync,
		UncleanMayLead:        onlyWithoutLeader,
		ISRAfterUnclean:       theElectedAlone,

		EndOf:       largestEpochUpTo,
		Diverges:    earlierEpochOrEnd,
		TruncatesTo: whereBothKnowTheEpoch,
		HWAfterCut:  notAboveTheLog,

		Steps: rightSteps(),
	}
}

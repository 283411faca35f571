package failover

// Rules defines the behaviour of the partition, with one field for each rule. A mistake replaces one
// field. Each function sees the state as the earlier actions of the command left it, and no function
// modifies the state.
//
// The comments use Kafka's abbreviations: HW is the high watermark, LEO the log end offset, ISR the
// in-sync replicas, and ELR the eligible leader replicas, which have left the ISR but are still safe to
// elect.
type Rules struct {
	// The following rules govern writes, fetches and the high watermark.

	// AcceptsWrites reports whether the leader accepts a PRODUCE when the ISR has this size.
	AcceptsWrites func(c *Config, isrSize int) bool
	// MovesHW reports whether the HW may move with an ISR of this size.
	MovesHW func(c *Config, isrSize int) bool
	// Counts reports whether the HW must wait for follower b, that is, whether the LEO of b limits the
	// HW.
	Counts func(b *Broker) bool
	// CopiedEpoch returns the epoch that a follower stores with a record that it copies from the
	// leader. The argument current is the partition's current leader epoch.
	CopiedEpoch func(record Entry, current int) int32
	// KnownAfterFetch returns the LEO that the leader remembers for a follower after that follower has fetched from the
	// given offset.
	KnownAfterFetch func(offset, leaderLEO int) int
	// FollowerHW returns a follower's HW after a fetch, given the follower's previous HW, the HW in the leader's reply,
	// and the follower's LEO after it has copied the fetched records.
	FollowerHW func(hw, replyHW, leo int) int

	// The following rules decide which brokers are in the ISR and the ELR, and how a broker starts.

	// LeavesISR reports whether a member of the ISR leaves the ISR when it goes down.
	LeavesISR func(c *Config, s *State) bool
	// LeavesOnRestart reports whether a RESTART removes a member from the ISR.
	LeavesOnRestart func(c *Config) bool
	// Joins reports whether a follower outside the ISR joins it by fetching from the given offset.
	Joins func(s *State, offset int) bool
	// StaysEligible reports whether a broker is in the ELR after an ISR change.
	StaysEligible func(c *Config, m Membership) bool
	// Unclean reports whether a broker's last shutdown counts as unclean, in which case the broker loses its place in
	// the ELR when it starts again. The argument clean is true if the broker went down by a STOP command.
	Unclean func(clean bool) bool
	// HWOnStart returns the HW with which a broker starts, given the HW that it had while it was down.
	HWOnStart func(hw int) int

	// The following rules govern elections.

	// MemberToLead chooses the new leader among the ISR members that are up. It returns the broker's index, or Nobody.
	MemberToLead func(c *Config, s *State) int
	// LastToLead returns the index of the last known leader (State.Last) if that broker may be elected, and otherwise
	// Nobody.
	LastToLead func(s *State) int
	// StaysEligibleAsLeader reports whether a leader elected from the ELR stays in it.
	StaysEligibleAsLeader func() bool
	// NextEpoch returns the leader epoch after the given kind of change to the leader or the ISR.
	NextEpoch func(epoch int, change Change) int
	// LeaderHW returns a new leader's HW.
	LeaderHW func(b *Broker) int
	// LostTo returns the new value of State.Lost after the given broker has become leader. That value lists the
	// acknowledged records that this leader or an earlier one lacked when it was elected.
	LostTo func(s *State, leader *Broker) []Record
	// PreferredMayLead reports whether the command ELECT preferred may elect b, the first broker of the REPLICAS header
	// line.
	PreferredMayLead func(b *Broker) bool
	// UncleanMayLead reports whether the command ELECT unclean holds an election in this state.
	UncleanMayLead func(s *State) bool
	// ISRAfterUnclean reports whether broker b is in the ISR after ELECT unclean. The argument elected
	// is true if b is the new leader.
	ISRAfterUnclean func(b *Broker, elected bool) bool

	// The following rules govern how a follower truncates a log that differs from the leader's.

	// EndOf returns the leader's answer to a follower whose last record has the given epoch. The answer
	// is the largest epoch that the leader knows and that is not above the given one, with the offset
	// at which that epoch ends in the leader's log.
	EndOf func(s *State, leader *Broker, epoch int32) EpochEnd
	// Diverges reports whether a follower's log diverges from the leader's log. followerEnd holds the epoch of the
	// follower's last record and the follower's LEO, and leaderEnd is what EndOf returns for that epoch.
	Diverges func(followerEnd, leaderEnd EpochEnd) bool
	// TruncatesTo returns the LEO to which follower b truncates its log if that log diverges from the leader's.
	// leaderEnd is the leader's answer, as EndOf returns it.
	TruncatesTo func(b *Broker, leaderEnd EpochEnd) int
	// HWAfterCut returns the HW of a broker whose log was truncated to leo.
	HWAfterCut func(hw, leo int) int

	// Steps lists the actions that each command performs, in order.
	Steps Steps
}

// Membership describes a change of the ISR from the point of view of one broker.
type Membership struct {
	WasMember, IsMember bool // whether the broker is in the ISR before and after the change
	WasEligible         bool // whether the broker was in the ELR before the change
	Unclean             bool // whether the broker is restarting after an unclean shutdown
	Before, After       int  // the size of the ISR before and after the change
}

// Change is an event that may increment the leader epoch; Rules.NextEpoch decides whether it does.
type Change uint8

// The kinds of [Change].
const (
	NewLeader  Change = iota + 1 // a broker became leader
	NoLeader                     // the partition lost its leader
	ISRChanged                   // the ISR changed
)

// EpochEnd is an epoch and the offset at which that epoch ends in a log. In a follower's request, it
// holds the epoch of the follower's last record and the follower's LEO.
type EpochEnd struct {
	Epoch int32
	End   int
}

// CorrectRules returns the correct rules.
func CorrectRules() Rules {
	return Rules{
		AcceptsWrites:   hasMinISR,
		MovesHW:         hasMinISR,
		Counts:          countsForHW,
		CopiedEpoch:     originalEpoch,
		KnownAfterFetch: leoFromFetch,
		FollowerHW:      followerHW,

		LeavesISR:       leavesISR,
		LeavesOnRestart: leavesOnRestart,
		Joins:           reachedHWAndEpochStart,
		StaysEligible:   staysEligible,
		Unclean:         wasUnclean,
		HWOnStart:       checkpointedHW,

		MemberToLead:          firstLiveMember,
		LastToLead:            lastLeaderIfAlive,
		StaysEligibleAsLeader: leaderStaysEligible,
		NextEpoch:             nextEpoch,
		LeaderHW:              newLeaderHW,
		LostTo:                lostRecords,
		PreferredMayLead:      preferredMayLead,
		UncleanMayLead:        uncleanMayLead,
		ISRAfterUnclean:       isrAfterUnclean,

		EndOf:       leaderEpochEnd,
		Diverges:    logsDiverge,
		TruncatesTo: truncationOffset,
		HWAfterCut:  hwAfterTruncation,

		Steps: correctSteps(),
	}
}

package kafka

// Rules defines Kafka's leader with one field per rule. A mistake replaces one field.
//
// Each function sees the state as the earlier steps left it. Reset, TakeMetadata and
// Propose modify the state; the others are queries.
type Rules struct {
	// UnknownLEO is the LEO of a follower that has not fetched, in records.
	UnknownLEO int64

	// Applies reports whether a LEADER with this version takes effect.
	Applies func(s *State, version int64) bool
	// ReplicasAfter returns the replicas after a LEADER that lists the given ones.
	ReplicasAfter func(s *State, listed Set) Set
	// Cancels reports whether LEADER cancels the pending change.
	Cancels func(s *State, epoch int64) bool
	// Resets reports whether a LEADER with this leader epoch resets the followers.
	Resets func(s *State, epoch int64) bool
	// Reset initializes a follower for a leader epoch that begins at time t.
	Reset func(r *Rules, s *State, follower int, t int64)
	// EpochsAfter returns the list of epochs after epoch begins at the LEO.
	EpochsAfter func(s *State, epoch int64) []EpochStart

	// TakeMetadata applies a BROKER command.
	TakeMetadata func(s *State, broker int, metadata Broker)

	// Refuses reports whether an APPEND is refused.
	Refuses func(r *Rules, c *Config, s *State, all bool) bool
	// Answered reports whether a written append can be answered.
	Answered func(s *State, p Produced) bool

	// Believes returns the offset that the leader uses for a FETCH from offset.
	Believes func(s *State, offset int64) int64
	// WrongEpoch compares the leader epoch in a FETCH with the current one.
	WrongEpoch func(s *State, epoch int64) FetchError
	// Stranger is the error for a broker that is not a replica.
	Stranger FetchError
	// Diverges reports whether the follower's log diverges from the leader's.
	Diverges func(r *Rules, s *State, last, offset int64) bool
	// EpochEnd returns the epoch found for last and its end in the leader's log.
	EpochEnd func(s *State, last int64) EpochStart
	// Names returns the epoch and end offset to print in a DIVERGING reply.
	Names func(found EpochStart, last int64) EpochStart
	// OldLife reports whether a FETCH is refused because of its broker epoch.
	OldLife func(s *State, broker int, epoch int64) bool
	// CountsDiverging reports whether a diverging fetch updates the follower.
	CountsDiverging bool

	// CaughtUpTime returns the follower's lastCaughtUpTime after a fetch from offset at
	// time t. It sees the state from before the fetch.
	CaughtUpTime func(s *State, follower int, t, offset int64) int64
	// LEOAfter returns the follower's LEO after a fetch from offset.
	LEOAfter func(s *State, follower int, offset int64) int64
	// FetchTime returns the follower's lastFetchTime after a fetch from offset.
	FetchTime func(s *State, follower int, t, offset int64) int64
	// ReportedHW returns the HW to print in the reply to a FETCH.
	ReportedHW func(before, after int64) int64

	// Expands reports whether an expansion may be proposed now.
	Expands func(s *State) bool
	// Reached reports whether a follower outside the ISR has enough records to join.
	Reached func(c *Config, s *State, follower int, t int64) bool
	// Eligible reports whether the metadata allows a follower to join.
	Eligible func(s *State, follower int) bool
	// Shrinks reports whether CHECK may propose a shrink now.
	Shrinks func(s *State) bool
	// IsCaughtUp reports whether a follower is caught up at time t.
	IsCaughtUp func(c *Config, s *State, follower int, t int64) bool
	// Leaving returns the late members that CHECK drops.
	Leaving func(c *Config, late Set) Set
	// Blocked reports whether an older request prevents sending a new one.
	Blocked func(s *State) bool
	// Propose makes a change the pending one.
	Propose func(s *State, change Change)

	// Void reports whether an answer comes too late and is ignored.
	Void func(s *State, answer Answer) bool
	// OutcomeOf returns the effect of an answer.
	OutcomeOf func(answer Answer) Outcome
	// VersionAfter returns the version after the controller accepts a change.
	VersionAfter func(version int64) int64
	// RaisesAfter reports whether the HW is recomputed after this outcome.
	RaisesAfter func(outcome Outcome) bool

	// MinISR returns the effective min.insync.replicas of the partition.
	MinISR func(c *Config, s *State) int64
	// InSync counts the replicas that min.insync.replicas is compared with.
	InSync func(s *State) int64
	// HWStands reports whether the HW is frozen, regardless of the LEOs.
	HWStands func(r *Rules, c *Config, s *State) bool
	// MaximalISR returns the replicas whose LEOs bound the HW, leader included.
	MaximalISR func(s *State) Set
	// WaitsFor reports whether the HW waits for a follower outside the maximal ISR.
	WaitsFor func(r *Rules, c *Config, s *State, follower int, t int64) bool

	// Steps is what each command does, in order.
	Steps Steps
}

// Steps lists, for each command, what it does, in order.
type Steps struct {
	Lead, Register, Append, Fetch, Check, Respond, Status []Action
}

// Action is one step of a command.
type Action uint8

// The steps of commands, with the rules that each uses. A step marked "or stop" can end
// the command early.
const (
	IgnoreOldVersion Action = iota + 1 // Applies, or stop
	TakeReplicas                       // ReplicasAfter and the ISR of the command
	CancelChange                       // Cancels
	BeginEpoch                         // EpochsAfter, Resets, Reset
	TakeEpoch                          // leader epoch and version
	TakeBroker                         // TakeMetadata
	RefuseAppend                       // Refuses, or stop
	WriteLog                           // the log grows
	CheckFetch                         // the checks of FETCH, or stop
	CreditCaughtUp                     // CaughtUpTime
	RecordFetch                        // LEOAfter, FetchTime and the rest
	ProposeJoin                        // Expands, Reached, Eligible, Propose
	RaiseHWIfMoved                     // RaiseHW if the follower's LEO changed
	AnswerFetch                        // ReportedHW
	ProposeShrink                      // Shrinks, IsCaughtUp, Leaving, Propose
	TakeAnswer                         // Void, OutcomeOf, RaisesAfter, or stop
	RaiseHW                            // HWStands, MaximalISR, WaitsFor
	AnswerAppends                      // Answered
	Print                              // the line of STATUS
)

// Right returns the rules of Apache Kafka 4.4.0.
func Right() Rules {
	return Rules{
		UnknownLEO:    Unknown,
		Applies:       sameOrNewerVersion,
		ReplicasAfter: onlyThoseListed,
		Cancels:       always,
		Resets:        newerEpoch,
		Reset:         membersNowOutsidersNever,
		EpochsAfter:   withoutEmptyEpochs,
		TakeMetadata:  metadataOnly,
		Refuses:       acksAllBelowMinISR,
		Answered:      acksOneOrBelowHW,
		Believes:      asAsked,
		WrongEpoch:    fencedIfOlderUnknownIfNewer,
		Stranger:      UnknownEpoch,
		Diverges:      foundOlderOrEndedBefore,
		EpochEnd:      whereTheEpochEnded,
		Names:         asFound,
		OldLife:       olderAndNotFenced,
		CaughtUpTime:  nowOrAtPreviousFetch,
		LEOAfter:      fetchOffset,
		FetchTime:     everyFetch,
		ReportedHW:    fromBeforeTheFetch,
		Expands:       nothingPending,
		Reached:       atHWAndEpochStart,
		Eligible:      aliveWithTheSameEpoch,
		Shrinks:       nothingPending,
		IsCaughtUp:    leaderLEOOrWithinLagMax,
		Leaving:       allOfThem,
		Blocked:       requestOfACancelledChange,
		Propose:       pendingOnly,
		Void:          changeNoLongerPending,
		OutcomeOf:     byKindOfError,
		VersionAfter:  oneMore,
		RaisesAfter:   commitOnly,
		MinISR:        cappedByReplicas,
		InSync:        committedISR,
		HWStands:      belowMinISR,
		MaximalISR:    committedAndNewcomer,
		WaitsFor:      caughtUpAndEligible,
		Steps: Steps{
			Lead:     []Action{IgnoreOldVersion, TakeReplicas, CancelChange, BeginEpoch, TakeEpoch, RaiseHW, AnswerAppends},
			Register: []Action{TakeBroker},
			Append:   []Action{RefuseAppend, WriteLog, RaiseHW, AnswerAppends},
			Fetch: []Action{CheckFetch, CreditCaughtUp, RecordFetch, ProposeJoin, RaiseHWIfMoved, AnswerAppends,
				AnswerFetch},
			Check:   []Action{ProposeShrink},
			Respond: []Action{TakeAnswer, RaiseHW, AnswerAppends},
			Status:  []Action{Print},
		},
	}
}

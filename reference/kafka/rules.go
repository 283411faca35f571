package kafka

// Rules defines the behaviour of Kafka's leader, with one field for each rule. A mistake replaces one
// field. In the comments, HW is the high watermark and LEO the log end offset. The pending change is a
// change of the ISR that the leader has proposed and the controller has not yet decided.
//
// Each function sees the state as the earlier steps of the command left it. The functions Reset,
// TakeMetadata and Propose modify the state; the others only read it.
type Rules struct {
	// UnknownLEO is the value that the leader stores as the LEO of a follower that has not fetched yet.
	UnknownLEO int64

	// Applies reports whether a LEADER command with this version takes effect.
	Applies func(s *State, version int64) bool
	// ReplicasAfter returns the partition's replicas after a LEADER command. listed is the command's list of replicas.
	ReplicasAfter func(s *State, listed Set) Set
	// Cancels reports whether a LEADER command with this leader epoch cancels the pending change, which is the change of
	// the ISR that the leader has proposed and the controller has not yet decided.
	Cancels func(s *State, epoch int64) bool
	// Resets reports whether a LEADER command with this leader epoch resets the state of the followers.
	Resets func(s *State, epoch int64) bool
	// Reset initializes what the leader remembers of a follower, when a new leader epoch begins at time t.
	Reset func(r *Rules, s *State, follower int, t int64)
	// EpochsAfter returns the new value of State.Epochs, the list of each leader epoch's first offset, when the given
	// epoch begins at the leader's LEO. Like append, it may reuse the memory of the old list.
	EpochsAfter func(s *State, epoch int64) []EpochStart

	// TakeMetadata applies a BROKER command, which brings a broker's new broker epoch and health.
	TakeMetadata func(s *State, broker int, metadata Broker)

	// Refuses reports whether an APPEND is refused.
	Refuses func(r *Rules, c *Config, s *State, acksAll bool) bool
	// Answered reports whether an append that has been written to the log can now be acknowledged.
	Answered func(s *State, p Produced) bool

	// Believes returns the offset that the leader uses for a FETCH that asks for the given offset. The correct rule
	// returns the offset unchanged; a wrong one may, for example, cap it at the leader's LEO.
	Believes func(s *State, offset int64) int64
	// WrongEpoch returns the error for a FETCH with the given leader epoch, or Served if that epoch is
	// acceptable.
	WrongEpoch func(s *State, epoch int64) FetchError
	// Stranger is the error for a FETCH from a broker that is not a replica.
	Stranger FetchError
	// Diverges reports whether a follower's log diverges from the leader's log. The follower fetches
	// from offset, and its last record has the leader epoch lastEpoch.
	Diverges func(r *Rules, s *State, lastEpoch, offset int64) bool
	// EpochEnd looks up the epoch of a follower's last record in the leader's log. It returns the epoch
	// that it finds, and the offset at which that epoch ends.
	EpochEnd func(s *State, lastEpoch int64) EpochStart
	// Names returns the epoch and end offset to print in a DIVERGING reply, given the result of
	// EpochEnd and the epoch of the follower's last record.
	Names func(found EpochStart, lastEpoch int64) EpochStart
	// OldLife reports whether a FETCH is refused because its broker epoch shows that it was sent before
	// the follower restarted.
	OldLife func(s *State, broker int, epoch int64) bool
	// CountsDiverging makes the leader update its record of a follower even after a FETCH that it answers with
	// DIVERGING. It is false in the correct rules.
	CountsDiverging bool

	// CaughtUpTime returns the follower's lastCaughtUpTime after a fetch from offset at
	// time t. It sees the state from before the fetch.
	CaughtUpTime func(s *State, follower int, t, offset int64) int64
	// LEOAfter returns the follower's LEO after a fetch from offset.
	LEOAfter func(s *State, follower int, offset int64) int64
	// FetchTime returns the follower's lastFetchTime after a fetch from offset.
	FetchTime func(s *State, follower int, t, offset int64) int64
	// ReportedHW returns the HW to print in the reply to a FETCH, given the HW before and after that
	// fetch.
	ReportedHW func(before, after int64) int64

	// Expands reports whether the leader may now propose adding a follower to the ISR.
	Expands func(s *State) bool
	// Reached reports whether a follower outside the ISR has fetched enough records to join the ISR.
	Reached func(c *Config, s *State, follower int, t int64) bool
	// Eligible reports whether a follower's health and broker epoch in the cluster metadata allow it to join the ISR.
	Eligible func(s *State, follower int) bool
	// Shrinks reports whether CHECK may now propose removing followers from the ISR.
	Shrinks func(s *State) bool
	// IsCaughtUp reports whether a follower is caught up at time t.
	IsCaughtUp func(c *Config, s *State, follower int, t int64) bool
	// Leaving returns the followers that CHECK proposes to remove from the ISR. late is the set of ISR members that are
	// not caught up.
	Leaving func(c *Config, late Set) Set
	// Blocked reports whether an unanswered request to the controller prevents sending a new one.
	Blocked func(s *State) bool
	// Propose stores a change of the ISR in the state when the leader asks the controller for that change.
	Propose func(s *State, change Change)

	// Void reports whether the leader ignores an answer of the controller. The correct rule ignores it if a LEADER
	// command has cancelled the requested change in the meantime.
	Void func(s *State, answer Answer) bool
	// OutcomeOf returns the effect of the controller's answer on the pending change.
	OutcomeOf func(answer Answer) Outcome
	// VersionAfter returns the partition's version after the controller accepts a change of the ISR.
	VersionAfter func(version int64) int64
	// RaisesAfter reports whether the leader recomputes the HW after an answer of the controller that has this outcome.
	RaisesAfter func(outcome Outcome) bool

	// MinISR returns the effective min.insync.replicas of the partition.
	MinISR func(c *Config, s *State) int64
	// InSync returns the number of replicas that count as in sync, which the leader compares with min.insync.replicas.
	InSync func(s *State) int64
	// HWStands reports whether the HW must stay where it is, regardless of the LEOs.
	HWStands func(r *Rules, c *Config, s *State) bool
	// MaximalISR returns the replicas whose LEOs limit the HW, including the leader. In Kafka, the
	// maximal ISR is the ISR plus any follower whose joining is pending.
	MaximalISR func(s *State) Set
	// WaitsFor reports whether a follower's LEO limits the HW at time t, although the follower is not in the set that
	// MaximalISR returns.
	WaitsFor func(r *Rules, c *Config, s *State, follower int, t int64) bool

	// Steps lists the actions that each command performs, in order.
	Steps Steps
}

// Steps lists the actions of each command, in order. Lead is for LEADER, Register for BROKER, and Respond
// for ANSWER.
type Steps struct {
	Lead, Register, Append, Fetch, Check, Respond, Status []Action
}

// Action is one step of a command.
type Action uint8

// The actions. The names in parentheses are the fields of [Rules] that an action uses. To stop means to
// skip the remaining actions of the command.
const (
	IgnoreOldVersion Action = iota + 1 // stop if the LEADER command is outdated (Applies)
	TakeReplicas                       // store the command's replicas and ISR (ReplicasAfter)
	CancelChange                       // cancel the pending change (Cancels)
	BeginEpoch                         // begin a leader epoch if the command's is newer (EpochsAfter, Resets, Reset)
	TakeEpoch                          // store the command's leader epoch and version
	TakeBroker                         // store a broker's new metadata (TakeMetadata)
	RefuseAppend                       // stop if the append is refused (Refuses)
	WriteLog                           // append the records to the log
	CheckFetch                         // stop, and reply with an error, if the fetch is invalid
	CreditCaughtUp                     // update the follower's lastCaughtUpTime (CaughtUpTime)
	RecordFetch                        // store the follower's LEO, fetch time and so on (LEOAfter, FetchTime)
	ProposeJoin                        // propose adding the follower to the ISR (Expands, Reached, Eligible, Propose)
	RaiseHWIfMoved                     // like RaiseHW, but only if the follower's LEO has changed
	AnswerFetch                        // reply to the fetch (ReportedHW)
	ProposeShrink                      // propose removing followers from the ISR (Shrinks, IsCaughtUp, Leaving, Propose)
	TakeAnswer                         // apply the answer; stop unless the HW is to be recomputed (Void, OutcomeOf, RaisesAfter)
	RaiseHW                            // recompute the HW (HWStands, MaximalISR, WaitsFor)
	AnswerAppends                      // acknowledge the appends that need not wait any longer (Answered)
	Print                              // print the reply to STATUS
)

// CorrectRules returns the rules of Apache Kafka 4.4.0.
func CorrectRules() Rules {
	return Rules{
		UnknownLEO:    Unknown,
		Applies:       isSameOrNewerVersion,
		ReplicasAfter: listedReplicas,
		Cancels:       alwaysCancels,
		Resets:        isNewerEpoch,
		Reset:         resetFollower,
		EpochsAfter:   appendEpoch,
		TakeMetadata:  storeMetadata,
		Refuses:       refusesAppend,
		Answered:      canAcknowledge,
		Believes:      requestedOffset,
		WrongEpoch:    leaderEpochError,
		Stranger:      UnknownEpoch,
		Diverges:      logsDiverge,
		EpochEnd:      endOfEpoch,
		Names:         reportFoundEpoch,
		OldLife:       isStaleBrokerEpoch,
		CaughtUpTime:  caughtUpTime,
		LEOAfter:      leoAfterFetch,
		FetchTime:     fetchTime,
		ReportedHW:    hwBeforeFetch,
		Expands:       nothingPending,
		Reached:       reachedHWAndEpochStart,
		Eligible:      isEligible,
		Shrinks:       nothingPending,
		IsCaughtUp:    isCaughtUp,
		Leaving:       allLateMembers,
		Blocked:       hasCancelledRequest,
		Propose:       setPending,
		Void:          isAnswerVoid,
		OutcomeOf:     outcomeOf,
		VersionAfter:  nextVersion,
		RaisesAfter:   isCommit,
		MinISR:        effectiveMinISR,
		InSync:        committedISRSize,
		HWStands:      belowMinISR,
		MaximalISR:    maximalISR,
		WaitsFor:      isCaughtUpAndEligible,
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

package failover

// Steps lists the actions that are performed, in order, for each command and for each event that a
// command can cause.
type Steps struct {
	Produce []Action // for a PRODUCE that is accepted
	Fetch   []Action // for a FETCH while there is a leader
	Diverge []Action // for a FETCH whose logs diverge; these run instead of the actions after CompareLogs
	Down    []Action // for CRASH and STOP
	Up      []Action // for START
	Restart []Action
	Elect   []Choice // the ways to find a leader, tried in order until one yields a candidate
	Lead    []Action // for when a broker becomes leader
	Vacate  []Action // for when the leader is gone and no other is elected
}

// An Action is one step of a command. Some actions are not part of the correct rules, and are used only by mistakes.
//
// In the comments on the constants, "the broker" is the one that the command names, and the names in parentheses are
// the fields of [Rules] that the action uses.
type Action uint8

// The actions that change logs and high watermarks.
const (
	AppendRecord      Action = iota + 1 // append the record to the leader's log, and add the PRODUCE to State.Waiting
	AcknowledgeAll                      // acknowledge every waiting PRODUCE, whatever the HW is
	RaiseHW                             // raise the leader's HW and acknowledge the records below it (MovesHW, Counts)
	CompareLogs                         // check whether the broker's log diverges from the leader's (EndOf, Diverges)
	TellHW                              // put the leader's HW into the fetch reply
	CountFetch                          // update the broker's LEO as the leader knows it (KnownAfterFetch)
	CopyRecords                         // copy new records to the broker (CopiedEpoch, FollowerHW)
	Truncate                            // truncate the broker's diverging log (TruncatesTo, HWAfterCut)
	AskAgain                            // after a truncation, set the fetch offset to the broker's new LEO
	TruncateToHW                        // truncate the broker's log to its HW, unless it is the leader
	TruncateFollowers                   // truncate the log of every live follower to that follower's HW
	LoseTail                            // remove the records that the broker lost in a crash (HWAfterCut)
)

// The actions on brokers and ISR membership.
const (
	GoDown             Action = iota + LoseTail + 1 // mark the broker as down
	ComeUp                                          // mark the broker as up
	ReadHW                                          // restore the broker's HW from disk (HWOnStart)
	JoinISR                                         // add the broker to the ISR if it qualifies (Joins)
	LeaveISR                                        // remove the broker from the ISR (LeavesISR)
	LeaveByRestart                                  // at RESTART, remove the broker from the ISR and ELR (LeavesOnRestart, Unclean)
	ForfeitEligibility                              // remove the broker from the ELR if it went down by a crash (Unclean)
	ForceJoinISR                                    // add the broker to the ISR unconditionally
)

// The actions of elections.
const (
	ReplaceLeader       Action = iota + ForceJoinISR + 1 // hold an election if the broker was the leader
	ElectIfVacant                                        // hold an election if there is no leader
	ReinstatePreferred                                   // elect the broker if it is the preferred leader (first of REPLICAS)
	ReinstateKeepingISR                                  // like ReinstatePreferred, but leave the ISR unchanged
	BeginEpoch                                           // begin the new leader's epoch (NextEpoch, LeaderHW)
	ResetISR                                             // make the leader the only member of the ISR
	FillISR                                              // make the ISR consist of all live brokers
	ForgetFollowers                                      // mark every follower's LEO as unknown
	DropRequests                                         // discard the waiting PRODUCE requests without answering them
	UpdateLost                                           // update the list of lost records (LostTo)
)

// Choice is one source of a candidate in an election. An election tries the choices in Steps.Elect in order, until one
// of them yields a broker.
type Choice uint8

// The sources of a candidate. The last leader is the broker that led when the ISR became empty (State.Last).
const (
	FromISR         Choice = iota + 1 // a live member of the ISR (MemberToLead)
	FromELR                           // if the ISR is empty, the first live member of the ELR
	LastLeader                        // if the ISR and the ELR are empty, the last leader (LastToLead)
	LastLeaderFirst                   // if the ISR is empty, the last leader, even if the ELR is not empty
	AnyAlive                          // the first broker of REPLICAS that is up
)

func correctSteps() Steps {
	return Steps{
		Produce: []Action{AppendRecord, RaiseHW},
		Fetch:   []Action{CompareLogs, TellHW, CountFetch, JoinISR, RaiseHW, CopyRecords},
		Diverge: []Action{Truncate},
		Down:    []Action{GoDown, LoseTail, LeaveISR, ReplaceLeader, RaiseHW},
		Up:      []Action{ComeUp, ReadHW, ForfeitEligibility, ElectIfVacant},
		Restart: []Action{LoseTail, ReadHW, LeaveByRestart, RaiseHW},
		Elect:   []Choice{FromISR, FromELR, LastLeader},
		Lead:    []Action{BeginEpoch, ForgetFollowers, DropRequests, UpdateLost, RaiseHW},
		Vacate:  []Action{DropRequests},
	}
}

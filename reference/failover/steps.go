package failover

// Steps lists, in order, the actions of each command and of the events that it causes.
type Steps struct {
	Produce []Action // a PRODUCE that is accepted
	Fetch   []Action // a FETCH while there is a leader
	Diverge []Action // replaces the actions after CompareLogs if the logs diverge
	Down    []Action // CRASH and STOP
	Up      []Action // START
	Restart []Action
	Elect   []Choice // tried in order; the first candidate found leads
	Lead    []Action // a broker becomes leader
	Vacate  []Action // the leader is gone and no other is elected
}

// Action is one step. "The broker" is the one that the command names.
type Action uint8

// The actions on logs.
const (
	AppendRecord      Action = iota + 1 // the leader's log grows, the request waits
	AcknowledgeAll                      // every waiting request is answered
	RaiseHW                             // MovesHW, Counts; answers what the HW passes
	CompareLogs                         // EndOf, Diverges
	TellHW                              // the reply gets the leader's HW
	CountFetch                          // KnownAfterFetch
	CopyRecords                         // CopiedEpoch, FollowerHW
	Truncate                            // TruncatesTo, HWAfterCut
	AskAgain                            // the fetch goes on from the broker's new LEO
	TruncateToHW                        // the broker, unless it leads, truncates to its HW
	TruncateFollowers                   // every live follower truncates to its HW
	LoseTail                            // the broker's last records are gone; HWAfterCut
)

// The actions on brokers and ISR membership.
const (
	GoDown             Action = iota + LoseTail + 1 // the broker dies
	ComeUp                                          // the broker runs again
	ReadHW                                          // HWOnStart
	JoinISR                                         // Joins
	LeaveISR                                        // LeavesISR
	LeaveByRestart                                  // LeavesOnRestart, Unclean
	ForfeitEligibility                              // Unclean
	EnterISR                                        // the broker joins the ISR unconditionally
)

// The actions of elections.
const (
	ReplaceLeader   Action = iota + EnterISR + 1 // an election if the broker led
	ElectIfVacant                                // an election if there is no leader
	TakeBack                                     // the broker is elected if it is the first of REPLICAS
	TakeBackAsItIs                               // like TakeBack, but leaves the ISR unchanged
	TakeOffice                                   // NextEpoch, LeaderHW
	ResetISR                                     // the leader alone is in the ISR
	FillISR                                      // every live broker is in the ISR
	ForgetFollowers                              // no follower's LEO is known
	DropRequests                                 // waiting requests are never answered
	JudgeLoss                                    // LostTo
)

// Choice is one way to find a leader.
type Choice uint8

// The ways to find a leader.
const (
	FromISR         Choice = iota + 1 // MemberToLead
	FromELR                           // with an empty ISR: the first of REPLICAS that is up and eligible
	LastLeader                        // with ISR and ELR empty: LastToLead
	LastLeaderFirst                   // with an empty ISR: LastToLead, regardless of the ELR
	AnyAlive                          // the first of REPLICAS that is up
)

func rightSteps() Steps {
	return Steps{
		Produce: []Action{AppendRecord, RaiseHW},
		Fetch:   []Action{CompareLogs, TellHW, CountFetch, JoinISR, RaiseHW, CopyRecords},
		Diverge: []Action{Truncate},
		Down:    []Action{GoDown, LoseTail, LeaveISR, ReplaceLeader, RaiseHW},
		Up:      []Action{ComeUp, ReadHW, ForfeitEligibility, ElectIfVacant},
		Restart: []Action{LoseTail, ReadHW, LeaveByRestart, RaiseHW},
		Elect:   []Choice{FromISR, FromELR, LastLeader},
		Lead:    []Action{TakeOffice, ForgetFollowers, DropRequests, JudgeLoss, RaiseHW},
		Vacate:  []Action{DropRequests},
	}
}

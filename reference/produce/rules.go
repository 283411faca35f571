package produce

import "isrgrade/reference/isr"

// Rules holds one function for each rule of the exercise. A mistake replaces one field.
//
// Each function sees the state as the preceding steps left it, and modifies it only if
// its comment says so. A mistake that needs extra state, such as the ISR when a request arrived, may
// keep it in the request that is passed to the function.
type Rules struct {
	// Lesson holds the rules for followers, the ISR and the HW. They are those of the isr track,
	// which follows a course lesson. Lesson.Steps is not used.
	Lesson isr.Rules

	// TurnsAway reports whether this broker rejects requests because it no longer leads.
	TurnsAway func(s *State) bool
	// Closes reports whether the broker closes the connection (prints a CLOSED line) when it rejects a request with
	// acks 0 because it no longer leads.
	Closes func() bool
	// Refuses reports whether a PRODUCE with these acks is refused with NOT_ENOUGH_REPLICAS instead of being appended.
	Refuses func(c *Config, s *State, acks Acks) bool
	// AfterRefusal modifies the state after a request for n records was refused.
	AfterRefusal func(s *State, n int64)
	// Base returns the OFFSET to report for n records that were appended at offset leo.
	Base func(leo, n int64) int64
	// Need returns the HW that a producer must wait for after its n records were appended at offset
	// leo.
	Need func(leo, n int64) int64
	// Deadline returns the time at which a producer stops waiting, in ms.
	Deadline func(arrival, timeout int64) int64
	// Answered reports whether a request with these acks ever gets an answer.
	Answered func(acks Acks) bool
	// WaitsForHW reports whether a request with these acks waits for the HW.
	WaitsForHW func(acks Acks) bool
	// ErrorAtOnce returns the reply's error code, which may be NONE, for an acks=all request that
	// does not have to wait because the HW passes its records as soon as they are appended.
	ErrorAtOnce func(c *Config, s *State) Error

	// Looks reports whether to check now if any waiting requests can be answered. rose reports whether the HW has risen
	// during the current command.
	Looks func(rose bool) bool
	// Reached reports whether a producer can stop waiting. It is first called when the producer
	// arrives.
	Reached func(c *Config, s *State, p *Producer) bool
	// ProducersTurn chooses which waiting producers to answer now, and in which order. It appends
	// their indices to order. ready[i] is the result of Reached for producer i.
	ProducersTurn func(order []int, ready []bool) []int
	// ErrorAtHW returns the error code, which may be NONE, for a producer that had to wait and whose records the HW has
	// now passed.
	ErrorAtHW func(c *Config, s *State) Error
	// AfterAppendError modifies the state when p is answered with an error although the HW has
	// passed its records.
	AfterAppendError func(s *State, p *Producer)

	// These functions return the OFFSET field of a producer's answer, given the result of Base. There is one for each
	// way in which an appended request can end: with success, with NOT_ENOUGH_REPLICAS_AFTER_APPEND, with a timeout, or
	// at RESIGN.
	OffsetOnSuccess, OffsetAfterAppend, OffsetAtTimeout, OffsetAtResign func(base int64) int64

	// Due reports whether the deadline has passed at time t.
	Due func(deadline, t int64) bool
	// Earlier reports whether timer a expires before timer b.
	Earlier func(a, b Timer) bool
	// ExpiryTime returns the time to print in the answer to a request that timed out. t is the time of the command at
	// which the leader notices that the deadline has passed.
	ExpiryTime func(deadline, t int64) int64
	// TimeoutError returns the error for a producer that timed out.
	TimeoutError func(c *Config, s *State, p *Producer) Error
	// AfterTimeout modifies the state after p timed out.
	AfterTimeout func(s *State, p *Producer)
	// StaysAfterTimeout reports whether a producer keeps waiting after its timeout.
	StaysAfterTimeout func() bool

	// Readable returns the offset up to which consumers read.
	Readable func(s *State) int64
	// Enough reports whether a consumer can stop waiting, given the result of Readable.
	Enough func(s *State, readable int64, consumer *Consumer) bool
	// Served returns the RECORDS field of a consumer's answer, given the result of Readable. It is
	// also called when the consumer arrives, even if the consumer then has to wait.
	Served func(readable int64, consumer *Consumer) int64
	// ConsumersTurn is like ProducersTurn, for consumers.
	ConsumersTurn func(order []int, ready []bool) []int
	// AtEndOfWait is called with the number of available records when a consumer's deadline passes.
	// It returns the RECORDS field of the answer, and whether the consumer is answered at all.
	AtEndOfWait func(records int64) (int64, bool)

	// AtResign returns what RESIGN does with the waiting consumers, if toConsumer is set, or else with the waiting
	// producers.
	AtResign func(toConsumer bool) ResignOutcome

	// Steps is what each command does, in order.
	Steps Steps
}

// Timer is the deadline of a waiting request.
type Timer struct {
	Deadline int64 // ms
	Arrival  int64 // the request's position in the order in which requests began to wait
}

// ResignOutcome is what happens to a waiting request when its leader resigns.
type ResignOutcome struct {
	Waits  bool  // whether the request keeps waiting
	Silent bool  // whether the request is dropped without an answer
	Error  Error // the error in the request's answer, if neither Waits nor Silent is set
}

// Steps lists, for each command, the actions that it performs, in order. The lists Before and After
// are performed before and after every command.
type Steps struct {
	Before, After                                   []Action
	Append, Fetch, Status, Produce, Consume, Resign []Action
}

// Action is one step of a command.
type Action uint8

// The steps that commands are made of. A step that ends the command skips the rest of the
// command's list, but not Steps.After.
const (
	Expire                Action = iota + 1 // answers the requests whose deadline has passed
	GrowLog                                 // appends the records with Lesson.Grow; for a PRODUCE, also calls Base, Need and Deadline
	CreditCaughtUp                          // updates the follower's lastCaughtUpTime, with Lesson.CaughtUp
	RecordFetch                             // stores the follower's LEO and its last fetch, with Lesson.FollowerLEO and Lesson.Remember
	JoinFetcher                             // adds the follower to the ISR with Lesson.Admit, if Lesson.Joins returns true
	ShrinkISR                               // removes the members of the ISR for which Lesson.Leaves returns true
	RaiseHW                                 // updates the HW, with Lesson.HighWatermark and Lesson.Advance
	RejectIfNotLeader                       // if TurnsAway returns true, rejects the request and ends the command
	RefuseBelowMin                          // if Refuses returns true, rejects the request and ends the command
	AnswerOrQueueProducer                   // answers the PRODUCE that has just arrived, or lets it wait
	ExpireNewProducer                       // times out the PRODUCE that has just arrived, if its deadline has passed
	AnswerOrQueueConsumer                   // answers the CONSUME that has just arrived, or lets it wait
	WakeConsumers                           // answers the waiting consumers for which Enough returns true
	WakeProducers                           // answers the waiting producers for which Reached returns true
	EndIfResigned                           // ends the command if the leader has resigned
	StepDown                                // sets State.Resigned
	DismissAll                              // applies AtResign to the waiting consumers, then to the producers
	PrintResigned                           // if the leader has resigned, prints the STATUS line and ends the command
	Print                                   // prints the STATUS line
)

// CorrectRules returns the correct rules.
func CorrectRules() Rules {
	return Rules{
		Lesson:            isr.CorrectRules(),
		TurnsAway:         onceResigned,
		Closes:            closeConnection,
		Refuses:           acksAllBelowMinISR,
		AfterRefusal:      nothingWritten,
		Base:              firstRecord,
		Need:              afterLastRecord,
		Deadline:          fromArrival,
		Answered:          unlessAcksNone,
		WaitsForHW:        onlyAcksAll,
		ErrorAtOnce:       noError,
		Looks:             alwaysCheck,
		Reached:           hwReachedRequired,
		ProducersTurn:     allInOrder,
		ErrorAtHW:         errorIfBelowMinISR,
		AfterAppendError:  recordsStay,
		OffsetOnSuccess:   baseOffset,
		OffsetAfterAppend: baseOffset,
		OffsetAtTimeout:   baseOffset,
		OffsetAtResign:    baseOffset,
		Due:               atOrBefore,
		Earlier:           byDeadlineThenArrival,
		ExpiryTime:        atDeadline,
		TimeoutError:      timedOut,
		AfterTimeout:      recordsStay,
		StaysAfterTimeout: stopWaiting,
		Readable:          upToHW,
		Enough:            atLeastMin,
		Served:            allReadable,
		ConsumersTurn:     allInOrder,
		AtEndOfWait:       availableRecords,
		AtResign:          notLeader,
		Steps:             correctSteps(),
	}
}

func correctSteps() Steps {
	return Steps{
		Before: []Action{Expire},
		Append: []Action{GrowLog, RaiseHW, WakeConsumers, WakeProducers},
		Fetch: []Action{
			EndIfResigned, CreditCaughtUp, RecordFetch, JoinFetcher, RaiseHW, WakeConsumers, WakeProducers,
		},
		Status: []Action{PrintResigned, ShrinkISR, RaiseHW, WakeConsumers, WakeProducers, Print},
		Produce: []Action{
			RejectIfNotLeader, RefuseBelowMin, GrowLog, RaiseHW, AnswerOrQueueProducer, ExpireNewProducer, WakeConsumers, WakeProducers,
		},
		Consume: []Action{RejectIfNotLeader, AnswerOrQueueConsumer},
		Resign:  []Action{StepDown, DismissAll},
	}
}

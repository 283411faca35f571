package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// resigning returns the mistakes about RESIGN, after which the broker is no longer the leader. It should answer all
// waiting and all later requests with NOT_LEADER_OR_FOLLOWER.
func resigning() []Mistake {
	return []Mistake{
		resignForgets(),
		resignKeepsWaiting(),
		resignAcknowledges(),
		resignNoOffset(),
		resignAccepts(),
		resignClosesNothing(),
		resignTimesOut(),
	}
}

// atResign returns two functions that change what RESIGN does with waiting requests. The first
// treats all of them as outcome says. The second does so only for producers.
func atResign(outcome produce.ResignOutcome) (apply, producersOnly func(*produce.Rules)) {
	apply = func(r *produce.Rules) { r.AtResign = func(bool) produce.ResignOutcome { return outcome } }
	producersOnly = func(r *produce.Rules) {
		original := r.AtResign
		r.AtResign = func(toConsumer bool) produce.ResignOutcome {
			if toConsumer {
				return original(toConsumer)
			}
			return outcome
		}
	}
	return apply, producersOnly
}

func resignForgets() Mistake {
	apply, producersOnly := atResign(produce.ResignOutcome{Silent: true})
	return Mistake{
		ID: "resign-forgets", Title: "the program does not answer waiting producers at RESIGN",
		Topic: resignTopic, Stage: "8-resign",
		Seen:       "KAFKA-5168 (apache/kafka pull 2965), which is about such leftovers",
		Does:       "The program removes the waiting producers at RESIGN without answering them, and perhaps the consumers too.",
		Tempting:   "The broker is no longer the leader, so the requests no longer seem to be its concern.",
		LessonSays: "Waiting requests get NOT_LEADER_OR_FOLLOWER, so that the clients look for the new leader.",
		Shows: "PRODUCE 1 acks all at t=0, RESIGN at t=10. A right program prints t=10 PRODUCE=1 " +
			"ERROR=NOT_LEADER_OR_FOLLOWER OFFSET=0; this one prints nothing.",
		Hint:     "At RESIGN every waiting request gets NOT_LEADER_OR_FOLLOWER. Do you empty a list without printing these answers?",
		Replaces: "AtResign",
		Apply:    apply, Variants: []func(*produce.Rules){producersOnly},
	}
}

func resignKeepsWaiting() Mistake {
	apply, producersOnly := atResign(produce.ResignOutcome{Waits: true})
	return Mistake{
		ID: "resign-keeps-waiting", Title: "the program keeps producers waiting after RESIGN",
		Topic: resignTopic, Stage: "8-resign",
		Seen:       "KAFKA-5168 (apache/kafka pull 2965), which is about such leftovers",
		Does:       "The program keeps producers waiting after RESIGN, and perhaps consumers too. It answers them when they time out.",
		Tempting:   "The timers still run, so every request gets an answer eventually.",
		LessonSays: "Waiting requests get NOT_LEADER_OR_FOLLOWER at once, because the HW of this broker will never rise again.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=0, RESIGN at t=10, STATUS at t=200. A right program answers at t=10; this " +
			"one prints t=100 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0.",
		Hint:     "At RESIGN every waiting request gets NOT_LEADER_OR_FOLLOWER at once. Does your RESIGN leave any request waiting?",
		Replaces: "AtResign",
		Apply:    apply, Variants: []func(*produce.Rules){producersOnly},
	}
}

func resignAcknowledges() Mistake {
	apply, producersOnly := atResign(produce.ResignOutcome{Error: produce.None})
	return Mistake{
		ID: "resign-acknowledges", Title: "the program answers NONE to waiting producers at RESIGN",
		Topic: resignTopic, Stage: "8-resign",
		Does:     "The program answers the waiting producers at RESIGN as if they had succeeded, and perhaps the consumers too.",
		Tempting: "The list has to be emptied, and the code for a successful answer already exists.",
		LessonSays: "The HW has not passed their records, so they are not safe and NONE is wrong. The error is " +
			"NOT_LEADER_OR_FOLLOWER.",
		Shows: "PRODUCE 1 acks all at t=0, RESIGN at t=10. A right program prints t=10 PRODUCE=1 " +
			"ERROR=NOT_LEADER_OR_FOLLOWER OFFSET=0; this one prints ERROR=NONE OFFSET=0.",
		Hint:     "At RESIGN every waiting request gets NOT_LEADER_OR_FOLLOWER. Do you print ERROR=NONE there?",
		Replaces: "AtResign",
		Apply:    apply, Variants: []func(*produce.Rules){producersOnly},
	}
}

func resignNoOffset() Mistake {
	return Mistake{
		ID: "resign-no-offset", Title: "the program gives a waiting producer OFFSET=-1 at RESIGN",
		Topic: resignTopic, Stage: "8-resign",
		Does:       "The program prints OFFSET=-1 in the answer NOT_LEADER_OR_FOLLOWER to a waiting producer.",
		Tempting:   "Requests that arrive after RESIGN do get OFFSET=-1, and the line looks the same.",
		LessonSays: "OFFSET is -1 only when the records are not in the log. Those of a waiting request are in this broker's log.",
		Shows: "PRODUCE 1 acks all at t=0, RESIGN at t=10. A right program prints t=10 PRODUCE=1 " +
			"ERROR=NOT_LEADER_OR_FOLLOWER OFFSET=0; this one prints OFFSET=-1.",
		Hint: "At RESIGN a waiting producer gets its offset, since its records are in the log. Do you print -1, as " +
			"for requests after RESIGN?",
		Replaces: "OffsetAtResign",
		Apply:    func(r *produce.Rules) { r.OffsetAtResign = noOffset },
	}
}

func resignAccepts() Mistake {
	apply := func(r *produce.Rules) { r.TurnsAway = func(*produce.State) bool { return false } }
	return Mistake{
		ID: "resign-accepts", Title: "the program still accepts requests after RESIGN",
		Topic: resignTopic, Stage: "8-resign",
		Does:     "The program handles PRODUCE and CONSUME after RESIGN as it did before.",
		Tempting: "RESIGN answers the waiting requests, and that seems to be all that it has to do.",
		LessonSays: "Only a leader serves clients. This broker no longer leads, so it appends nothing and " +
			"answers NOT_LEADER_OR_FOLLOWER.",
		Shows: "RESIGN at t=0, PRODUCE 1 acks 1 at t=10. A right program prints t=10 PRODUCE=1 " +
			"ERROR=NOT_LEADER_OR_FOLLOWER OFFSET=-1; this one prints ERROR=NONE OFFSET=0.",
		Hint: "After RESIGN, every PRODUCE and CONSUME is rejected, and nothing is written. Do you still handle " +
			"them as before RESIGN?",
		Replaces: "TurnsAway", // the rule that decides whether requests are rejected because the broker no longer leads
		Apply:    apply,
		Variants: []func(*produce.Rules){
			compose(apply, func(r *produce.Rules) { r.Steps.Fetch = steplist.Without(r.Steps.Fetch, produce.EndIfResigned) }),
		},
	}
}

func resignClosesNothing() Mistake {
	return Mistake{
		ID: "resign-closes-nothing", Title: "the program prints nothing for acks 0 after RESIGN",
		Topic: resignTopic, Stage: "8-resign",
		Does:       "The program drops a request with acks 0 after RESIGN, and prints nothing.",
		Tempting:   "acks 0 never gets an answer; that was the very first rule.",
		LessonSays: "A producer with acks 0 reads no answers, so the leader reports the error by closing the connection.",
		Shows: "RESIGN at t=0, PRODUCE 1 acks 0 at t=10. A right program prints t=10 CLOSED=1; this one prints nothing " +
			"at t=10.",
		Hint:     "After RESIGN, a PRODUCE with acks 0 gets a line CLOSED=id. Is that line missing from your output?",
		Replaces: "Closes", // the rule that decides whether a rejected acks 0 request has its connection closed
		Apply:    func(r *produce.Rules) { r.Closes = func() bool { return false } },
	}
}

func resignTimesOut() Mistake {
	_, producersOnly := atResign(produce.ResignOutcome{Error: produce.RequestTimedOut})
	consumersToo := func(r *produce.Rules) {
		r.AtResign = func(toConsumer bool) produce.ResignOutcome {
			if toConsumer {
				return produce.ResignOutcome{Error: produce.None}
			}
			return produce.ResignOutcome{Error: produce.RequestTimedOut}
		}
	}
	return Mistake{
		ID: "resign-times-out", Title: "the program answers REQUEST_TIMED_OUT to producers at RESIGN",
		Topic: resignTopic, Stage: "8-resign",
		Does: "The program gives waiting producers REQUEST_TIMED_OUT at RESIGN. It may also answer waiting " +
			"consumers as if their wait had ended.",
		Tempting: "There is already code that ends a wait early, and this looks like one more use for it.",
		LessonSays: "The error is NOT_LEADER_OR_FOLLOWER. After a timeout a producer may retry with this broker; after " +
			"this error it must find the new leader.",
		Shows: "PRODUCE 1 acks all at t=0, RESIGN at t=10. A right program prints t=10 PRODUCE=1 " +
			"ERROR=NOT_LEADER_OR_FOLLOWER OFFSET=0; this one prints ERROR=REQUEST_TIMED_OUT OFFSET=0.",
		Hint:     "At RESIGN every waiting request gets NOT_LEADER_OR_FOLLOWER. Do you use your code for timeouts there?",
		Replaces: "AtResign",
		Apply:    consumersToo, Variants: []func(*produce.Rules){producersOnly},
	}
}

package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// timeouts returns the mistakes about deadlines. A waiting request should be answered at its deadline, before any
// command with that or a later time runs. The step Expire does that.
func timeouts() []Mistake {
	return []Mistake{
		noTimeout(),
		timeoutAtCommandTime(),
		timeoutAfterCommand(),
		timeoutStrict(),
		timeoutAbsolute(),
		timeoutByArrival(),
		timeoutAtStatusOnly(),
		timeoutUndoes(),
		timeoutNoOffset(),
		timeoutStillWaits(),
		timeoutZeroIsForever(),
		timeoutSaysNotEnough(),
	}
}

// zeroExpiresAtOnce makes a request with a timeout of 0 expire immediately, whatever the other rules
// for deadlines say. Most programs have such a special case. Rules.Due reports whether a deadline
// has passed, and Rules.ExpiryTime returns the time printed in the answer.
func zeroExpiresAtOnce(r *produce.Rules) {
	deadline, due := r.Deadline, r.Due
	r.Deadline = func(arrival, timeout int64) int64 {
		if timeout == 0 {
			return pastDeadline
		}
		return deadline(arrival, timeout)
	}
	expiry := r.ExpiryTime
	r.Due = func(deadline, t int64) bool { return deadline == pastDeadline || due(deadline, t) }
	r.ExpiryTime = func(deadline, t int64) int64 {
		if deadline == pastDeadline {
			return t
		}
		return expiry(deadline, t)
	}
}

// pastDeadline is the deadline that zeroExpiresAtOnce gives to a request with a timeout of 0. It is earlier than all
// real deadlines.
const pastDeadline = -1

func noTimeout() Mistake {
	apply := func(r *produce.Rules) { r.Due = func(int64, int64) bool { return false } }
	return Mistake{
		ID: "no-timeout", Title: "the program never lets a waiting request time out",
		Topic: timeoutTopic, Stage: "6-timeout",
		Seen: "kafka_ex issue 352, which shows the real thing",
		Does: "The program ignores deadlines: it keeps a request waiting until it can be answered, possibly " +
			"forever.",
		Tempting:   "In the earlier stages every request was answered eventually, and the timeout could be ignored.",
		LessonSays: "A producer waits at most as long as its timeout says. Then it gets REQUEST_TIMED_OUT.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=0, no fetch, STATUS at t=200. A right program prints " +
			"t=100 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0 before the STATUS line; this one prints that line alone.",
		Hint: "Before each command at t, answer every request with a deadline at or before t. Is that step " +
			"missing, or is its test never true?",
		Replaces: "Due",
		Apply:    apply,
		Variants: []func(*produce.Rules){compose(apply, zeroExpiresAtOnce)},
	}
}

func timeoutAtCommandTime() Mistake {
	return Mistake{
		ID: "timeout-at-command-time", Title: "the program prints the next command's time for a timeout",
		Topic: timeoutTopic, Stage: "6-timeout",
		Does:     "The program prints the time of the next command for a timeout, not the deadline.",
		Tempting: "Every other line carries the time of the command, and it is the only clock that the program sees.",
		LessonSays: "t is the time of the answer. A request that times out is answered at its deadline, even if no " +
			"command comes at that time.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=0, STATUS at t=200. A right program prints t=100 PRODUCE=1 " +
			"ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints t=200 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0.",
		Hint:     "When a request times out, print its deadline as the time. Do you print the time of the current command instead?",
		Replaces: "ExpiryTime",
		Apply:    func(r *produce.Rules) { r.ExpiryTime = func(_, t int64) int64 { return t } },
	}
}

func timeoutAfterCommand() Mistake {
	return Mistake{
		ID: "timeout-after-command", Title: "the program handles timeouts after the command, not before it",
		Topic: timeoutTopic, Stage: "6-timeout",
		Does:     "The program executes a command first, and only then handles the deadlines that passed before it.",
		Tempting: "The command is the main work, and cleaning up seems able to wait until afterwards.",
		LessonSays: "A request with a deadline at or before t times out before the command at t runs. A FETCH at t is " +
			"too late for it.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=0, broker 6 fetches it at t=200. A right program prints " +
			"t=100 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints t=200 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint:     "Before each command at t, answer every request with a deadline at or before t. Do you run the command first?",
		Replaces: stepsField,
		Apply: func(r *produce.Rules) {
			r.Steps.Before = steplist.Without(r.Steps.Before, produce.Expire)
			r.Steps.After = steplist.Prepend(r.Steps.After, produce.Expire)
		},
	}
}

func timeoutStrict() Mistake {
	apply := func(r *produce.Rules) { r.Due = func(deadline, t int64) bool { return deadline < t } }
	return Mistake{
		ID: "timeout-strict", Title: "the program keeps a request waiting exactly at its deadline",
		Topic: timeoutTopic, Stage: "6-timeout",
		Seen:       "Kafka's own MockTimer, which is strict here",
		Does:       "The program keeps a request waiting when its deadline equals the time of the command.",
		Tempting:   "The last millisecond seems to belong to the timeout, and the lesson's check for late followers is strict too.",
		LessonSays: "A deadline of exactly t has passed at t, so the request times out before the command at t runs.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=0, broker 6 fetches it at t=100. A right program prints " +
			"t=100 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints t=100 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint: "A request with a deadline of exactly t times out before the command at t. Do you keep it waiting " +
			"when its deadline equals the time?",
		Replaces: "Due",
		Apply:    apply,
		Variants: []func(*produce.Rules){compose(apply, zeroExpiresAtOnce)},
	}
}

func timeoutAbsolute() Mistake {
	apply := func(r *produce.Rules) { r.Deadline = func(_, timeout int64) int64 { return timeout } }
	return Mistake{
		ID: "timeout-absolute", Title: "the program uses the timeout itself as the deadline",
		Topic: timeoutTopic, Stage: "6-timeout",
		Does: "The program compares the number after timeout directly with the time of the commands, as if it " +
			"were a deadline.",
		Tempting:   "Both are in milliseconds, and for a request at t=0 there is no difference.",
		LessonSays: "The timeout counts from the arrival of the request: the deadline is the time of arrival plus the timeout.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=300, broker 6 fetches it at t=350. A right program prints " +
			"t=350 PRODUCE=1 ERROR=NONE OFFSET=0; this one has already printed REQUEST_TIMED_OUT.",
		Hint:     "The deadline is the time of arrival plus the timeout. Do you use the timeout alone as the deadline?",
		Replaces: "Deadline",
		Apply:    apply,
		Variants: []func(*produce.Rules){
			compose(apply, zeroExpiresAtOnce),
			compose(apply, func(r *produce.Rules) { r.Steps.Produce = steplist.Without(r.Steps.Produce, produce.ExpireNewProducer) }),
		},
	}
}

func timeoutByArrival() Mistake {
	return Mistake{
		ID: "timeout-by-arrival", Title: "the program answers timeouts in order of arrival",
		Topic: timeoutTopic, Stage: "6-timeout",
		Does:       "The program answers in order of arrival when several requests have timed out.",
		Tempting:   "The list of waiting requests is in that order, and one loop over it finds all that are due.",
		LessonSays: "Requests time out in the order of their deadlines. The order of arrival matters only for equal deadlines.",
		Shows: "PRODUCE 1 timeout 100 and PRODUCE 2 timeout 50, both acks all, at t=0. STATUS at t=200. A right program " +
			"prints t=50 PRODUCE=2 first; this one begins with t=100 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0.",
		Hint: "Answer requests that time out in the order of their deadlines, and equal ones in order of arrival. " +
			"Do you use only the order of arrival?",
		Replaces: "Earlier", // the rule that decides which of two requests expires first
		Apply: func(r *produce.Rules) {
			r.Earlier = func(a, b produce.Timer) bool { return a.Arrival < b.Arrival }
		},
	}
}

func timeoutAtStatusOnly() Mistake {
	atStatusOnly := func(r *produce.Rules) {
		r.Steps.Before = steplist.Without(r.Steps.Before, produce.Expire)
		r.Steps.Status = steplist.Prepend(r.Steps.Status, produce.Expire)
	}
	return Mistake{
		ID: "timeout-at-status-only", Title: "the program lets waiting requests time out only at STATUS",
		Topic: timeoutTopic, Stage: "6-timeout",
		Does:     "The program answers a request that timed out only at the next STATUS.",
		Tempting: "STATUS runs the periodic check, and deadlines look like one more thing to check there.",
		LessonSays: "Timeouts do not wait for a STATUS. A request whose deadline has passed is answered before the next " +
			"command of any kind.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=0, APPEND 1 at t=200. A right program prints t=100 PRODUCE=1 " +
			"ERROR=REQUEST_TIMED_OUT OFFSET=0 before it; this one keeps that for the next STATUS.",
		Hint:     "Before each command at t, answer every request with a deadline at or before t. Do you do that only for STATUS?",
		Replaces: stepsField,
		Apply: func(r *produce.Rules) {
			atStatusOnly(r)
			r.Steps.Produce = steplist.Without(r.Steps.Produce, produce.ExpireNewProducer)
		},
		Variants: []func(*produce.Rules){atStatusOnly},
	}
}

func timeoutUndoes() Mistake {
	return Mistake{
		ID: "timeout-undoes", Title: "the program removes the records on a timeout",
		Topic: timeoutTopic, Stage: "6-timeout",
		Seen:     "TableProApp/TablePro pull 3023, on why a retry then doubles",
		Does:     "The program removes a request's records from the leader's log when the request times out.",
		Tempting: "The producer was told that it failed, so the records should not be there.",
		LessonSays: "The records stay in the leader's log, and followers keep fetching them. REQUEST_TIMED_OUT means that " +
			"the outcome is not known yet.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=0, STATUS at t=200. After the answer at t=100 a right program " +
			"prints LEO=1 HW=0; this one prints LEO=0 HW=0.",
		Hint:     "After REQUEST_TIMED_OUT the records stay in the log. Do you lower the LEO when a request times out?",
		Replaces: "AfterTimeout",
		Apply:    func(r *produce.Rules) { r.AfterTimeout = removeRecords },
		Variants: []func(*produce.Rules){func(r *produce.Rules) { r.AfterTimeout = truncateToBase }},
	}
}

func timeoutNoOffset() Mistake {
	return Mistake{
		ID: "timeout-no-offset", Title: "the program prints OFFSET=-1 with REQUEST_TIMED_OUT",
		Topic: timeoutTopic, Stage: "6-timeout",
		Seen:       "kafka_ex issue 352, where the answer has its offset and request_timed_out",
		Does:       "The program prints OFFSET=-1 in the answer REQUEST_TIMED_OUT.",
		Tempting:   "The request failed, so there seems to be no offset to report.",
		LessonSays: "The records of a request that times out stay in the log, so the answer has their offset.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=0, STATUS at t=200. A right program prints t=100 PRODUCE=1 " +
			"ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints OFFSET=-1.",
		Hint:     "OFFSET is given whenever the records are in the log, even with an error. Do you print -1 for REQUEST_TIMED_OUT?",
		Replaces: "OffsetAtTimeout",
		Apply:    func(r *produce.Rules) { r.OffsetAtTimeout = noOffset },
	}
}

func timeoutStillWaits() Mistake {
	return Mistake{
		ID: "timeout-still-waits", Title: "the program answers a request again after it timed out",
		Topic: timeoutTopic, Stage: "6-timeout",
		Does: "The program keeps a request on the list after REQUEST_TIMED_OUT, and answers it once more when " +
			"the high watermark passes it.",
		Tempting:   "Timers and waiting requests are two lists, and the request is removed from only one.",
		LessonSays: "No request gets two answers: a request that is answered stops waiting.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=0, broker 6 fetches it at t=200. A right program prints the answer of " +
			"t=100 and no more; this one goes on with t=200 PRODUCE=1 ERROR=NONE OFFSET=0.",
		Hint:     "A producer that gets REQUEST_TIMED_OUT gets no other answer. Do you keep it on the waiting list?",
		Replaces: "StaysAfterTimeout",
		Apply:    func(r *produce.Rules) { r.StaysAfterTimeout = func() bool { return true } },
	}
}

func timeoutZeroIsForever() Mistake {
	return Mistake{
		ID: "timeout-zero-is-forever", Title: "the program treats timeout 0 as no limit",
		Topic: timeoutTopic, Stage: "6-timeout",
		Does:     "The program lets a request with timeout 0 wait without a deadline.",
		Tempting: "In many interfaces 0 switches a limit off.",
		LessonSays: "With timeout 0 the deadline is the time of arrival. If the HW has not passed the records, the " +
			"request times out at once.",
		Shows: "PRODUCE 1 acks all timeout 0 at t=0 with a follower in the ISR. A right program prints t=0 PRODUCE=1 " +
			"ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints nothing.",
		Hint: "With timeout 0, a producer that would have to wait gets REQUEST_TIMED_OUT at once. Do you treat 0 " +
			`as "no timeout"?`,
		Replaces: "Deadline",
		Apply: func(r *produce.Rules) {
			deadline := r.Deadline
			r.Deadline = func(arrival, timeout int64) int64 {
				if timeout == 0 {
					return produce.Never
				}
				return deadline(arrival, timeout)
			}
		},
	}
}

func timeoutSaysNotEnough() Mistake {
	return Mistake{
		ID: "timeout-says-not-enough", Title: "the program answers NOT_ENOUGH_REPLICAS on a timeout",
		Topic: timeoutTopic, Stage: "6-timeout",
		Does:       "The program gives the error NOT_ENOUGH_REPLICAS to a request that times out.",
		Tempting:   "Not enough replicas have fetched the records in time; the name seems to say just that.",
		LessonSays: "The error for a timeout is REQUEST_TIMED_OUT. NOT_ENOUGH_REPLICAS would say that nothing was written.",
		Shows: "PRODUCE 1 acks all timeout 100 at t=0, STATUS at t=200. A right program prints t=100 PRODUCE=1 " +
			"ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints ERROR=NOT_ENOUGH_REPLICAS OFFSET=0.",
		Hint:     "At its deadline a producer always gets REQUEST_TIMED_OUT. Do you print NOT_ENOUGH_REPLICAS there?",
		Replaces: "TimeoutError",
		Apply: func(r *produce.Rules) {
			r.TimeoutError = func(*produce.Config, *produce.State, *produce.Producer) produce.Error {
				return produce.NotEnoughReplicas
			}
		},
		Variants: []func(*produce.Rules){
			func(r *produce.Rules) {
				r.TimeoutError = func(c *produce.Config, s *produce.State, p *produce.Producer) produce.Error {
					if replicasWithRecords(s, p) < c.MinISR {
						return produce.NotEnoughReplicas
					}
					return produce.RequestTimedOut
				}
			},
		},
	}
}

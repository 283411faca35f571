package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// timeouts returns the mistakes about deadlines. A waiting request should be answered at its
// deadline, before any command with that or a later time runs. The step Expire does that. In an
// entry, Words holds the texts, Seen says where the mistake has occurred, and Replaces names the
// field of produce.Rules that Apply sets.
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

// pastDeadline is a deadline earlier than all others.
const pastDeadline = -1

func noTimeout() Mistake {
	apply := func(r *produce.Rules) { r.Due = func(int64, int64) bool { return false } }
	return Mistake{
		Words: metadata{
			ID: "no-timeout", Title: "the program never lets a request time out",
			Topic: timeoutTopic, Stage: "6-timeout",
			Seen: "kafka_ex issue 352, which shows the real thing",
			Does: "The program ignores deadlines: it keeps a request waiting until it can be answered, possibly " +
				"forever.",
			Tempting:   "In the earlier stages every request was answered eventually, and the timeout could be ignored.",
			LessonSays: `"When TimeoutMs passes, the response is REQUEST_TIMED_OUT": the producer waits no longer than it said.`,
			Shows: "PRODUCE 1 acks all timeout 100 at t=0, no fetch, STATUS at t=200. A right program prints " +
				"t=100 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0 before the STATUS line; this one prints that line alone.",
			Hint:     "A follower is dead but still in the ISR. What answer does the producer get, and when?",
			Replaces: "Due",
		},
		Apply:    apply,
		Variants: []func(*produce.Rules){compose(apply, zeroExpiresAtOnce)},
	}
}

func timeoutAtCommandTime() Mistake {
	return Mistake{
		Words: metadata{
			ID: "timeout-at-command-time", Title: "the program gives a late answer the time of the command",
			Topic: timeoutTopic, Stage: "6-timeout",
			Does: "The program answers a request that timed out with the time of the command at which it noticed " +
				"the timeout.",
			Tempting:   "Every other line carries the time of the command, and it is the only clock that the program sees.",
			LessonSays: "Kafka's reaper runs in its own thread and answers at the deadline: t is the time of the answer.",
			Shows: "PRODUCE 1 acks all timeout 100 at t=0, STATUS at t=200. A right program prints t=100 PRODUCE=1 " +
				"ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints t=200 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0.",
			Hint:     "The deadline lies between two commands. When does the producer get its answer?",
			Replaces: "ExpiryTime",
		},
		Apply: func(r *produce.Rules) { r.ExpiryTime = func(_, t int64) int64 { return t } },
	}
}

func timeoutAfterCommand() Mistake {
	return Mistake{
		Words: metadata{
			ID: "timeout-after-command", Title: "the program serves a command before the timeouts that were due",
			Topic: timeoutTopic, Stage: "6-timeout",
			Does:       "The program executes a command first, and only then handles the deadlines that passed before it.",
			Tempting:   "The command is the main work, and cleaning up seems able to wait until afterwards.",
			LessonSays: "A timer that is due at or before t fires before the command at t. A later fetch cannot save the request.",
			Shows: "PRODUCE 1 acks all timeout 100 at t=0, broker 6 fetches it at t=200. A right program prints " +
				"t=100 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints t=200 PRODUCE=1 ERROR=NONE OFFSET=0.",
			Hint:     "Sort everything that happens by its time, the deadlines too. What comes first?",
			Replaces: stepsField,
		},
		Apply: func(r *produce.Rules) {
			r.Steps.Before = steplist.Without(r.Steps.Before, produce.Expire)
			r.Steps.After = steplist.Prepend(r.Steps.After, produce.Expire)
		},
	}
}

func timeoutStrict() Mistake {
	apply := func(r *produce.Rules) { r.Due = func(deadline, t int64) bool { return deadline < t } }
	return Mistake{
		Words: metadata{
			ID: "timeout-strict", Title: "the program keeps a request waiting exactly at its deadline",
			Topic: timeoutTopic, Stage: "6-timeout",
			Seen:     "Kafka's own MockTimer, which is strict here",
			Does:     "The program keeps a request waiting when its deadline equals the time of the command.",
			Tempting: "The last millisecond seems to belong to the timeout, and the lesson's check for late followers is strict too.",
			LessonSays: "In Kafka's timing wheel, anything due before now plus one tick has expired: a deadline at t fires " +
				"before the command at t.",
			Shows: "PRODUCE 1 acks all timeout 100 at t=0, broker 6 fetches it at t=100. A right program prints " +
				"t=100 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints t=100 PRODUCE=1 ERROR=NONE OFFSET=0.",
			Hint:     "A request's deadline is exactly the time of the next command. Which comes first, its timeout or that command?",
			Replaces: "Due",
		},
		Apply:    apply,
		Variants: []func(*produce.Rules){compose(apply, zeroExpiresAtOnce)},
	}
}

func timeoutAbsolute() Mistake {
	apply := func(r *produce.Rules) { r.Deadline = func(_, timeout int64) int64 { return timeout } }
	return Mistake{
		Words: metadata{
			ID: "timeout-absolute", Title: "the program treats the timeout as a point in time",
			Topic: timeoutTopic, Stage: "6-timeout",
			Does: "The program compares the number after timeout directly with the time of the commands, as if it " +
				"were a deadline.",
			Tempting:   "Both are in milliseconds, and for a request at t=0 there is no difference.",
			LessonSays: "delayMs counts from the arrival: the deadline is arrival plus timeout.",
			Shows: "PRODUCE 1 acks all timeout 100 at t=300, broker 6 fetches it at t=350. A right program prints " +
				"t=350 PRODUCE=1 ERROR=NONE OFFSET=0; this one has already printed REQUEST_TIMED_OUT.",
			Hint:     "Shift a whole trace by an hour. Should anything change except the printed times?",
			Replaces: "Deadline",
		},
		Apply: apply,
		Variants: []func(*produce.Rules){
			compose(apply, zeroExpiresAtOnce),
			compose(apply, func(r *produce.Rules) { r.Steps.Produce = steplist.Without(r.Steps.Produce, produce.ExpireNewProducer) }),
		},
	}
}

func timeoutByArrival() Mistake {
	return Mistake{
		Words: metadata{
			ID: "timeout-by-arrival", Title: "the program answers expired requests in order of arrival",
			Topic: timeoutTopic, Stage: "6-timeout",
			Does:       "The program answers in order of arrival when several requests have timed out.",
			Tempting:   "The list of waiting requests is in that order, and one loop over it finds all that are due.",
			LessonSays: "Timers fire in the order of their deadlines; the order of arrival decides between equal ones only.",
			Shows: "PRODUCE 1 timeout 100 and PRODUCE 2 timeout 50, both acks all, at t=0. STATUS at t=200. A right program " +
				"prints t=50 PRODUCE=2 first; this one begins with t=100 PRODUCE=1 ERROR=REQUEST_TIMED_OUT OFFSET=0.",
			Hint:     "Look at the times at the beginning of your lines. Do they ever go back?",
			Replaces: "Earlier", // which of two requests expires first
		},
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
		Words: metadata{
			ID: "timeout-at-status-only", Title: "the program lets requests time out only at STATUS",
			Topic: timeoutTopic, Stage: "6-timeout",
			Does:       "The program answers a request that timed out only at the next STATUS.",
			Tempting:   "STATUS runs the periodic check, and deadlines look like one more thing to check there.",
			LessonSays: "Kafka's reaper runs in its own thread: every request that is due is answered before the next command.",
			Shows: "PRODUCE 1 acks all timeout 100 at t=0, APPEND 1 at t=200. A right program prints t=100 PRODUCE=1 " +
				"ERROR=REQUEST_TIMED_OUT OFFSET=0 before it; this one keeps that for the next STATUS.",
			Hint:     "Does a producer's clock stop between two STATUS commands?",
			Replaces: stepsField,
		},
		Apply: func(r *produce.Rules) {
			atStatusOnly(r)
			r.Steps.Produce = steplist.Without(r.Steps.Produce, produce.ExpireNewProducer)
		},
		Variants: []func(*produce.Rules){atStatusOnly},
	}
}

func timeoutUndoes() Mistake {
	return Mistake{
		Words: metadata{
			ID: "timeout-undoes", Title: "the program removes the records on a timeout",
			Topic: timeoutTopic, Stage: "6-timeout",
			Seen:     "TableProApp/TablePro pull 3023, on why a retry then doubles",
			Does:     "The program removes a request's records from the leader's log when the request times out.",
			Tempting: "The producer was told that it failed, so the records should not be there.",
			LessonSays: "The records stay in the leader's log, and followers keep fetching them. REQUEST_TIMED_OUT means that " +
				"the outcome is not known yet.",
			Shows: "PRODUCE 1 acks all timeout 100 at t=0, STATUS at t=200. After the answer at t=100 a right program " +
				"prints LEO=1 HW=0; this one prints LEO=0 HW=0.",
			Hint:     "A follower has already fetched the record. What happens to its copy?",
			Replaces: "AfterTimeout",
		},
		Apply:    func(r *produce.Rules) { r.AfterTimeout = removeRecords },
		Variants: []func(*produce.Rules){func(r *produce.Rules) { r.AfterTimeout = truncateToBase }},
	}
}

func timeoutNoOffset() Mistake {
	return Mistake{
		Words: metadata{
			ID: "timeout-no-offset", Title: "the program prints OFFSET=-1 with REQUEST_TIMED_OUT",
			Topic: timeoutTopic, Stage: "6-timeout",
			Seen:       "kafka_ex issue 352, where the answer has its offset and request_timed_out",
			Does:       "The program prints OFFSET=-1 in the answer REQUEST_TIMED_OUT.",
			Tempting:   "The request failed, so there seems to be no offset to report.",
			LessonSays: "The response, including its offset, was prepared at the append; only its error changes (DelayedProduce).",
			Shows: "PRODUCE 1 acks all timeout 100 at t=0, STATUS at t=200. A right program prints t=100 PRODUCE=1 " +
				"ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints OFFSET=-1.",
			Hint:     "Are the records in the log? What does -1 say about them?",
			Replaces: "OffsetAtTimeout",
		},
		Apply: func(r *produce.Rules) { r.OffsetAtTimeout = noOffset },
	}
}

func timeoutStillWaits() Mistake {
	return Mistake{
		Words: metadata{
			ID: "timeout-still-waits", Title: "the program answers a request again after it timed out",
			Topic: timeoutTopic, Stage: "6-timeout",
			Does: "The program keeps a request on the list after REQUEST_TIMED_OUT, and answers it once more when " +
				"the high watermark passes it.",
			Tempting:   "Timers and waiting requests are two lists, and the request is removed from only one.",
			LessonSays: "A delayed operation completes exactly once (DelayedOperation): an answered request stops waiting.",
			Shows: "PRODUCE 1 acks all timeout 100 at t=0, broker 6 fetches it at t=200. A right program prints the answer of " +
				"t=100 and no more; this one goes on with t=200 PRODUCE=1 ERROR=NONE OFFSET=0.",
			Hint:     "How many answers does one request get?",
			Replaces: "StaysAfterTimeout",
		},
		Apply: func(r *produce.Rules) { r.StaysAfterTimeout = func() bool { return true } },
	}
}

func timeoutZeroIsForever() Mistake {
	return Mistake{
		Words: metadata{
			ID: "timeout-zero-is-forever", Title: "the program treats timeout 0 as no limit",
			Topic: timeoutTopic, Stage: "6-timeout",
			Does:       "The program lets a request with timeout 0 wait as long as it takes.",
			Tempting:   "In many interfaces 0 switches a limit off.",
			LessonSays: "The request is tried once and then times out: a deadline equal to the current time has expired (TimingWheel).",
			Shows: "PRODUCE 1 acks all timeout 0 at t=0 with a follower in the ISR. A right program prints t=0 PRODUCE=1 " +
				"ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints nothing.",
			Hint:     "Compute the deadline as usual, with a timeout of zero. When is it?",
			Replaces: "Deadline",
		},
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
		Words: metadata{
			ID: "timeout-says-not-enough", Title: "the program answers NOT_ENOUGH_REPLICAS on a timeout",
			Topic: timeoutTopic, Stage: "6-timeout",
			Does:       "The program gives the error NOT_ENOUGH_REPLICAS to a request that times out.",
			Tempting:   "Not enough replicas have fetched the records in time; the name seems to say just that.",
			LessonSays: `"When TimeoutMs passes, the response is REQUEST_TIMED_OUT." NOT_ENOUGH_REPLICAS says that nothing was written.`,
			Shows: "PRODUCE 1 acks all timeout 100 at t=0, STATUS at t=200. A right program prints t=100 PRODUCE=1 " +
				"ERROR=REQUEST_TIMED_OUT OFFSET=0; this one prints ERROR=NOT_ENOUGH_REPLICAS OFFSET=0.",
			Hint:     "Which of the errors would make a producer believe that its records are not in the log?",
			Replaces: "TimeoutError",
		},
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

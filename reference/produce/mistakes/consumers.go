package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/produce"
)

// consumers returns the mistakes about CONSUME. A consumer should wait until at least min records are below the high
// watermark (HW), or until its wait ends.
func consumers() []Mistake {
	return []Mistake{
		consumeToLEO(),
		consumeMinIgnored(),
		consumeMinOne(),
		consumeMinStrict(),
		consumeWaitsOnLEO(),
		consumeFrozen(),
		consumeLateEmpty(),
		consumeLateSilent(),
		consumeNotAtStatus(),
		consumeInLine(),
		producersFirst(),
	}
}

// available returns the number of records that a consumer can read if it may read up to the offset readable.
func available(readable int64, consumer *produce.Consumer) int64 { return readable - consumer.Offset }

func consumeToLEO() Mistake {
	return Mistake{
		ID: "consume-to-leo", Title: "the program lets consumers read up to the LEO",
		Topic: consumeTopic, Stage: "7-consume",
		Does:     "The program gives a consumer all records that the leader has.",
		Tempting: "They are in the log, and a follower gets them too.",
		LessonSays: "A consumer may read only the records below the HW. The other records may be lost if the " +
			"leader fails.",
		Shows: "APPEND 3 at t=0, no fetch, CONSUME 1 offset 0 min 1 wait 100 at t=10. A right program lets it wait; " +
			"this one prints t=10 CONSUME=1 ERROR=NONE OFFSET=0 RECORDS=3.",
		Hint:     "A consumer reads below the HW, never up to the LEO. Do you compute RECORDS from the LEO?",
		Replaces: "Readable", // the rule that returns the offset up to which consumers read
		Apply:    func(r *produce.Rules) { r.Readable = (*produce.State).LeaderLEO },
		Variants: []func(*produce.Rules){
			func(r *produce.Rules) {
				r.Readable = (*produce.State).LeaderLEO
				checkOnlyIfHWRose(r)
			},
			func(r *produce.Rules) {
				r.Readable = (*produce.State).LeaderLEO
				r.Enough = func(s *produce.State, _ int64, consumer *produce.Consumer) bool {
					return available(s.HW, consumer) >= consumer.Min
				}
			},
		},
	}
}

func consumeMinIgnored() Mistake {
	return Mistake{
		ID: "consume-min-ignored", Title: "the program never makes a consumer wait",
		Topic: consumeTopic, Stage: "7-consume",
		Seen:       "streamnative/kop issue 699",
		Does:       "The program answers a consumer at once with the available records, even if there are none.",
		Tempting:   "An answer is always possible, and an empty one seems harmless.",
		LessonSays: "A consumer waits until min records are there or its wait ends. Otherwise it would have to ask again and again.",
		Shows: "CONSUME 1 offset 0 min 1 wait 100 at t=0, with an empty log. A right program lets it wait; this one prints " +
			"t=0 CONSUME=1 ERROR=NONE OFFSET=0 RECORDS=0.",
		Hint:     "A consumer waits if fewer than min records are there, unless its wait is 0. Do you always answer at once?",
		Replaces: "Enough", // the rule that decides whether a consumer can stop waiting
		Apply: func(r *produce.Rules) {
			r.Enough = func(*produce.State, int64, *produce.Consumer) bool { return true }
		},
	}
}

func consumeMinOne() Mistake {
	return Mistake{
		ID: "consume-min-one", Title: "the program treats one record as enough for any consumer",
		Topic: consumeTopic, Stage: "7-consume",
		Does:       "The program answers a waiting consumer as soon as there is one record for it, whatever min says.",
		Tempting:   "The default in Kafka is 1, and most examples never change it.",
		LessonSays: "min is the number of records that the consumer waits for.",
		Shows: "One record below the HW. CONSUME 1 offset 0 min 2 wait 100 at t=20: a right program lets it wait; this one " +
			"prints t=20 CONSUME=1 ERROR=NONE OFFSET=0 RECORDS=1.",
		Hint:     "A consumer waits until the HW minus its offset is at least min. Do you test only whether there is any record?",
		Replaces: "Enough",
		Apply: func(r *produce.Rules) {
			r.Enough = func(_ *produce.State, readable int64, consumer *produce.Consumer) bool {
				return available(readable, consumer) >= min(1, consumer.Min)
			}
		},
		Variants: []func(*produce.Rules){
			func(r *produce.Rules) {
				r.Enough = func(_ *produce.State, readable int64, consumer *produce.Consumer) bool {
					return available(readable, consumer) > 0
				}
			},
		},
	}
}

func consumeMinStrict() Mistake {
	return Mistake{
		ID: "consume-min-strict", Title: "the program makes a consumer wait for more than min records",
		Topic: consumeTopic, Stage: "7-consume",
		Does:       "The program keeps a consumer waiting when exactly min records are available.",
		Tempting:   "It is easy to type > for >=.",
		LessonSays: "A consumer is answered when it can read at least min records.",
		Shows: "CONSUME 1 offset 0 min 1 wait 100 at t=0, then APPEND 1, and broker 6 fetches it at t=10. A right program " +
			"prints t=10 CONSUME=1 ERROR=NONE OFFSET=0 RECORDS=1; this one keeps waiting.",
		Hint:     "Exactly min records are enough for a consumer. Does your test ask for more than min?",
		Replaces: "Enough",
		Apply: func(r *produce.Rules) {
			r.Enough = func(_ *produce.State, readable int64, consumer *produce.Consumer) bool {
				return available(readable, consumer) > consumer.Min
			}
		},
		Variants: []func(*produce.Rules){
			func(r *produce.Rules) {
				r.Enough = func(_ *produce.State, readable int64, consumer *produce.Consumer) bool {
					return consumer.Min == 0 || available(readable, consumer) > consumer.Min
				}
			},
		},
	}
}

func consumeWaitsOnLEO() Mistake {
	apply := func(r *produce.Rules) {
		r.Enough = func(s *produce.State, _ int64, consumer *produce.Consumer) bool {
			return available(s.LeaderLEO(), consumer) >= consumer.Min
		}
	}
	return Mistake{
		ID: "consume-waits-on-leo", Title: "the program counts records up to the LEO to compare with min",
		Topic: consumeTopic, Stage: "7-consume",
		Does: "The program answers a consumer as soon as the log is long enough. It returns only the records " +
			"below the high watermark, which may be none.",
		Tempting:   "The rule is right for followers, who are consumers too and read to the end of the log.",
		LessonSays: "Consumers see only records below the HW, so only those count for min.",
		Shows: "APPEND 3 at t=0, no fetch, CONSUME 1 offset 0 min 1 wait 100 at t=10. A right program lets it wait; this " +
			"one prints t=10 CONSUME=1 ERROR=NONE OFFSET=0 RECORDS=0.",
		Hint:     "A consumer waits until the HW minus its offset is at least min. Do you use the LEO in this test instead of the HW?",
		Replaces: "Enough",
		Apply:    apply, Variants: []func(*produce.Rules){compose(apply, checkOnlyIfHWRose)},
	}
}

func consumeFrozen() Mistake {
	return Mistake{
		ID: "consume-frozen", Title: "the program counts a consumer's records when it arrives",
		Topic: consumeTopic, Stage: "7-consume",
		Does: "The program counts the records when the request arrives, and prints that number when it answers " +
			"later.",
		Tempting:   "The request is read once, so the answer is prepared once.",
		LessonSays: "A consumer waits in order to get more records, so they are counted when it is answered.",
		Shows: "CONSUME 1 offset 0 min 1 wait 100 at t=0, then APPEND 1, and broker 6 fetches it at t=10. A right program " +
			"prints RECORDS=1; this one prints t=10 CONSUME=1 ERROR=NONE OFFSET=0 RECORDS=0.",
		Hint:     "A consumer gets the records that are there when it is answered. Do you compute RECORDS already when it arrives?",
		Replaces: "Served", // the rule that returns the number of records that a consumer gets
		Apply: func(r *produce.Rules) {
			r.Served = func(readable int64, consumer *produce.Consumer) int64 {
				if consumer.Readable == produce.Unset { // Rules.Served is first called when the consumer arrives
					consumer.Readable = readable
				}
				return available(consumer.Readable, consumer)
			}
		},
	}
}

func consumeLateEmpty() Mistake {
	return Mistake{
		ID: "consume-late-empty", Title: "the program gives no records to a consumer that times out",
		Topic: consumeTopic, Stage: "7-consume",
		Does:     "The program answers RECORDS=0 to a consumer whose wait ends, although some records are available.",
		Tempting: "It did not get its minimum, and for producers a timeout is an error.",
		LessonSays: "For a consumer, the end of the wait is not an error: it gets the records that it can read " +
			"by then, if any.",
		Shows: "One record below the HW. CONSUME 1 offset 0 min 2 wait 100 at t=20, STATUS at t=200. A right program prints " +
			"t=120 CONSUME=1 ERROR=NONE OFFSET=0 RECORDS=1; this one prints RECORDS=0.",
		Hint: "At its deadline a consumer gets what there is below the HW, even if that is less than min. Do you " +
			"always print RECORDS=0 there?",
		Replaces: "AtEndOfWait", // the rule that decides whether, and with how many records, a consumer is answered at its deadline
		Apply:    func(r *produce.Rules) { r.AtEndOfWait = func(int64) (int64, bool) { return 0, true } },
	}
}

func consumeLateSilent() Mistake {
	return Mistake{
		ID: "consume-late-silent", Title: "the program does not answer a consumer that times out",
		Topic: consumeTopic, Stage: "7-consume",
		Does:       "The program drops a consumer whose wait ends without answering it.",
		Tempting:   "There is nothing new to tell it.",
		LessonSays: "A consumer whose wait ends gets the records that are there, perhaps none, and no error.",
		Shows: "CONSUME 1 offset 0 min 1 wait 100 at t=0, empty log, STATUS at t=200. A right program prints t=100 CONSUME=1 " +
			"ERROR=NONE OFFSET=0 RECORDS=0 before the STATUS line; this one prints the STATUS line alone: t=200.",
		Hint: "At its deadline a consumer is answered, even with RECORDS=0. Do you remove it from the list without " +
			"printing a line?",
		Replaces: "AtEndOfWait",
		Apply:    func(r *produce.Rules) { r.AtEndOfWait = func(records int64) (int64, bool) { return records, false } },
	}
}

func consumeNotAtStatus() Mistake {
	apply := func(r *produce.Rules) { r.Steps.Status = steplist.Without(r.Steps.Status, produce.WakeConsumers) }
	return Mistake{
		ID: "consume-not-at-status", Title: "the program does not answer waiting consumers at STATUS",
		Topic: consumeTopic, Stage: "7-consume",
		Does:       "The program checks waiting consumers when a follower fetches, but not when the high watermark rises at STATUS.",
		Tempting:   "STATUS already answers the producers, and the other list is forgotten.",
		LessonSays: "Whenever the HW rises, the leader looks at the waiting consumers and at the waiting producers.",
		Shows: "LAG_MAX 500. APPEND 1 at t=0, CONSUME 1 offset 0 min 1 wait 9000 at t=10, no fetch. STATUS at t=501: a right " +
			"program prints t=501 CONSUME=1 ERROR=NONE OFFSET=0 RECORDS=1; this one prints its own line alone.",
		Hint:     "The HW can also rise in a STATUS, when a slow follower is dropped. Do you ignore the waiting consumers there?",
		Replaces: stepsField,
		Apply:    apply, Variants: []func(*produce.Rules){compose(apply, checkOnlyIfHWRose)},
	}
}

func consumeInLine() Mistake {
	apply := func(r *produce.Rules) { r.ConsumersTurn = untilNotReady }
	return Mistake{
		ID: "consume-in-line", Title: "the program lets a waiting consumer block later ones",
		Topic: consumeTopic, Stage: "7-consume",
		Does:       "The program checks consumers in order of arrival, and stops at the first one that must keep waiting.",
		Tempting:   "For producers this is right: what they wait for grows in order of arrival.",
		LessonSays: "Every consumer is checked: one that needs few records does not wait for one that needs many.",
		Shows: "CONSUME 1 min 2 and CONSUME 2 min 1, both offset 0, at t=0. APPEND 1, and broker 6 fetches it at t=10. A right " +
			"program prints t=10 CONSUME=2 ERROR=NONE OFFSET=0 RECORDS=1; this one prints nothing.",
		Hint: "A consumer that wants many records does not delay one that wants few. Does your loop stop at the " +
			"first one that must wait?",
		Replaces: "ConsumersTurn", // the rule that chooses which waiting consumers to answer, and in which order
		Apply:    apply, Variants: []func(*produce.Rules){compose(apply, checkOnlyIfHWRose)},
	}
}

// untilNotReady answers requests in order of arrival, and stops at the first one that is not ready.
func untilNotReady(order []int, ready []bool) []int {
	for i, isReady := range ready {
		if !isReady {
			return order
		}
		order = append(order, i)
	}
	return order
}

func producersFirst() Mistake {
	return Mistake{
		ID: "producers-first", Title: "the program answers producers before consumers",
		Topic: consumeTopic, Stage: "7-consume",
		Does:       "The program puts the producers first when a higher high watermark lets it answer both producers and consumers.",
		Tempting:   "Producers come earlier in this exercise, and so they come first in the program.",
		LessonSays: "When the HW rises, Kafka answers the waiting consumers first and then the producers, and so does this exercise.",
		Shows: "CONSUME 1 offset 0 min 1 wait 9000 and PRODUCE 2 acks all at t=0. Broker 6 fetches it at t=10: a right program " +
			"prints CONSUME=1 first; this one begins with t=10 PRODUCE=2 ERROR=NONE OFFSET=0.",
		Hint:     "When the HW rises, answer first the waiting consumers, then the producers. Do you answer the producers first?",
		Replaces: stepsField,
		Apply: func(r *produce.Rules) {
			editEachCommand(&r.Steps, func(steps []produce.Action) []produce.Action {
				return moveBeforeOrDrop(steps, produce.WakeProducers, produce.WakeConsumers)
			})
		},
	}
}

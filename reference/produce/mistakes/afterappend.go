package mistakes

import (
	"isrgrade/reference/isr"
	"isrgrade/reference/produce"
)

// afterAppend returns the mistakes about a request whose records are appended, but whose ISR shrinks
// below MIN_ISR while it waits. It should get NOT_ENOUGH_REPLICAS_AFTER_APPEND once the high
// watermark (HW) passes its records, that is, reaches Producer.Need. In an entry, Words holds the
// texts, Seen says where the mistake has occurred, and Replaces names the field of produce.Rules
// that Apply sets.
func afterAppend() []Mistake {
	return []Mistake{
		afterAppendUnchecked(),
		afterAppendAtOnce(),
		afterAppendWaits(),
		afterAppendWrongError(),
		afterAppendNoOffset(),
		afterAppendUndone(),
		hwFrozenBelowMinISR(),
	}
}

func afterAppendUnchecked() Mistake {
	return Mistake{
		Words: metadata{
			ID: "after-append-unknown", Title: "the program answers NONE although the ISR has become too small",
			Topic: afterAppendTopic, Stage: "5-after-append",
			Does: "The program answers NONE to a request that has waited, however far the ISR has shrunk. " +
				"Remembering the ISR size from the request's arrival has the same effect.",
			Tempting:   "The ISR was large enough when the request was accepted, so the question seems settled.",
			LessonSays: `There is a second error "for when the ISR shrank below the bound while waiting" (kafka-source): the ISR is counted again.`,
			Shows: "LAG_MAX 500, MIN_ISR 2. PRODUCE 1 acks all at t=0, no fetch. STATUS at t=501 leaves the leader " +
				"alone: a right program prints ERROR=NOT_ENOUGH_REPLICAS_AFTER_APPEND; this one prints ERROR=NONE.",
			Hint:     "The producer asked for MIN_ISR copies. How many are there at the moment of the answer?",
			Replaces: "ErrorAtHW",
		},
		Apply: func(r *produce.Rules) {
			r.ErrorAtHW = func(*produce.Config, *produce.State) produce.Error { return produce.None }
		},
	}
}

func afterAppendAtOnce() Mistake {
	apply, ifHWRose := answeredWhen(func(c *produce.Config, s *produce.State, p *produce.Producer) bool {
		return s.HW >= p.Need || s.ISRSize() < c.MinISR
	})
	return Mistake{
		Words: metadata{
			ID: "after-append-at-once", Title: "the program fails waiting requests at once below MIN_ISR",
			Topic: afterAppendTopic, Stage: "5-after-append",
			Does: "The program gives every waiting request its error as soon as the ISR shrinks below MIN_ISR, " +
				"before the high watermark has passed the request.",
			Tempting: "The request seems bound to fail, so why let the producer wait?",
			LessonSays: "The ISR size is checked only when the HW passes the records. Until then, followers may rejoin or the " +
				"request may time out.",
			Shows: "LAG_MAX 500, MIN_ISR 3, REPLICAS 5 6 7. PRODUCE 1 acks all at t=0; broker 7 leaves at t=501 and broker 6 " +
				"has nothing yet. A right program lets it wait; this one prints ERROR=NOT_ENOUGH_REPLICAS_AFTER_APPEND.",
			Hint:     "Two questions: has the high watermark passed, and is the ISR large enough. Which one comes first?",
			Replaces: "Reached", // whether a producer can stop waiting
		},
		Apply: apply, Variants: []func(*produce.Rules){ifHWRose},
	}
}

func afterAppendWaits() Mistake {
	apply, ifHWRose := answeredWhen(func(c *produce.Config, s *produce.State, p *produce.Producer) bool {
		return s.HW >= p.Need && s.ISRSize() >= c.MinISR
	})
	return Mistake{
		Words: metadata{
			ID: "after-append-waits", Title: "the program keeps requests waiting below MIN_ISR",
			Topic: afterAppendTopic, Stage: "5-after-append",
			Seen: "today's Kafka, which behaves this way in effect (KAFKA-15583)",
			Does: "The program answers no waiting request while the ISR is below MIN_ISR. It keeps them until the " +
				"ISR grows again or they time out.",
			Tempting: "You are right about Kafka: its high watermark does not advance below min.insync.replicas, so such " +
				"requests usually time out.",
			LessonSays: "This exercise keeps the lesson's plain rule: the HW advances, and once it passes the records the " +
				"request is answered, here with an error.",
			Shows: "LAG_MAX 500, MIN_ISR 2. PRODUCE 1 acks all at t=0, no fetch. STATUS at t=501: a right program prints " +
				"ERROR=NOT_ENOUGH_REPLICAS_AFTER_APPEND; this one prints the STATUS line alone.",
			Hint:     "The high watermark has passed the records. What is there left to wait for?",
			Replaces: "Reached",
		},
		Apply: apply, Variants: []func(*produce.Rules){ifHWRose},
	}
}

func afterAppendWrongError() Mistake {
	return Mistake{
		Words: metadata{
			ID: "after-append-before-name", Title: "the program answers NOT_ENOUGH_REPLICAS after the append",
			Topic: afterAppendTopic, Stage: "5-after-append",
			Seen: "dpkp/kafka-python issue 1580, about codes 19 and 20",
			Does: "The program answers NOT_ENOUGH_REPLICAS to a request that waited while the ISR shrank, as if it " +
				"had been refused.",
			Tempting: "In both cases there are too few replicas, and the program already has an error for that.",
			LessonSays: "There are two errors for two cases: refused before the append, and written but to too few replicas. " +
				"A producer must know which.",
			Shows: "LAG_MAX 500, MIN_ISR 2. PRODUCE 1 acks all at t=0, no fetch. STATUS at t=501: a right program prints " +
				"ERROR=NOT_ENOUGH_REPLICAS_AFTER_APPEND; this one prints ERROR=NOT_ENOUGH_REPLICAS.",
			Hint:     "Is the record in the log? Can the producer tell from your answer?",
			Replaces: "ErrorAtHW",
		},
		Apply: func(r *produce.Rules) {
			r.ErrorAtHW = func(c *produce.Config, s *produce.State) produce.Error {
				if s.ISRSize() < c.MinISR {
					return produce.NotEnoughReplicas
				}
				return produce.None
			}
		},
	}
}

func afterAppendNoOffset() Mistake {
	return Mistake{
		Words: metadata{
			ID: "after-append-no-offset", Title: "the program prints OFFSET=-1 with an error after the append",
			Topic: afterAppendTopic, Stage: "5-after-append",
			Does:       "The program prints OFFSET=-1 in the answer NOT_ENOUGH_REPLICAS_AFTER_APPEND.",
			Tempting:   "An error and an offset in one answer look like a contradiction.",
			LessonSays: `"The record has already been written to the leader's log": -1 would say that it was not.`,
			Shows: "LAG_MAX 500, MIN_ISR 2. PRODUCE 1 acks all at t=0, no fetch. STATUS at t=501: a right program prints " +
				"ERROR=NOT_ENOUGH_REPLICAS_AFTER_APPEND OFFSET=0; this one prints OFFSET=-1.",
			Hint:     "Read the whole name of the error. What has already happened to the records?",
			Replaces: "OffsetAfterAppend",
		},
		Apply: func(r *produce.Rules) { r.OffsetAfterAppend = noOffset },
	}
}

func afterAppendUndone() Mistake {
	return Mistake{
		Words: metadata{
			ID: "after-append-undone", Title: "the program removes records on an error after the append",
			Topic: afterAppendTopic, Stage: "5-after-append",
			Seen: "TableProApp/TablePro pull 3023, on what a replay then does",
			Does: "The program removes the request's records from the leader's log when it answers " +
				"NOT_ENOUGH_REPLICAS_AFTER_APPEND.",
			Tempting:   "In a database an error rolls back.",
			LessonSays: `"The record has already been written to the leader's log", and it stays: followers may have fetched it and consumers may have read it.`,
			Shows: "LAG_MAX 500, MIN_ISR 2. PRODUCE 1 acks all at t=0, no fetch. At t=501 it fails; the STATUS line of a " +
				"right program says LEO=1 HW=1; this one says LEO=0.",
			Hint:     "A log is append-only. Which of your lines makes it shorter?",
			Replaces: "AfterAppendError",
		},
		Apply: func(r *produce.Rules) { r.AfterAppendError = removeRecords },
		Variants: []func(*produce.Rules){
			func(r *produce.Rules) { r.AfterAppendError = truncateToBase },
			func(r *produce.Rules) {
				r.AfterAppendError = func(s *produce.State, p *produce.Producer) {
					removeRecords(s, p)
					s.HW = min(s.HW, s.LeaderLEO())
				}
			},
		},
	}
}

// removeRecords shortens the log by as many records as the request had.
func removeRecords(s *produce.State, p *produce.Producer) {
	s.Replicas[produce.Leader].LEO -= p.Records
}

// truncateToBase cuts the log back to the request's first record.
func truncateToBase(s *produce.State, p *produce.Producer) {
	s.Replicas[produce.Leader].LEO = min(s.LeaderLEO(), p.Base)
}

func hwFrozenBelowMinISR() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-frozen-below-min-isr", Title: "the program freezes the HW while the ISR is below MIN_ISR",
			Topic: afterAppendTopic, Stage: "5-after-append",
			Seen:     "today's Kafka, where it is right (KAFKA-15583, apache/kafka pull 18880)",
			Does:     "The program does not advance the high watermark while the ISR is smaller than MIN_ISR.",
			Tempting: "You are right about Kafka: today's broker does hold it back then, so that nothing counts as committed on too few copies.",
			LessonSays: `This exercise keeps the lesson's plain rule: the HW is "the smallest LEO among the ISR members", whatever ` +
				`min.insync.replicas says.`,
			Shows: "LAG_MAX 500, MIN_ISR 2. APPEND 1 at t=0, no fetch. STATUS at t=501: a right program prints LEO=1 HW=1; " +
				"this one prints LEO=1 HW=0.",
			Hint:     "Find the sentences of the lesson that define the HW. Do they mention min.insync.replicas?",
			Replaces: "Lesson", // the rules of the isr track
		},
		Apply: func(r *produce.Rules) {
			original := r.Lesson.HighWatermark
			r.Lesson.HighWatermark = func(c *produce.Config, s *isr.State, t int64) int64 {
				if s.ISRSize() < c.MinISR {
					return s.HW
				}
				return original(c, s, t)
			}
		},
	}
}

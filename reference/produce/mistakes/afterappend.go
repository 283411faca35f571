package mistakes

import (
	"isrgrade/reference/isr"
	"isrgrade/reference/produce"
)

// afterAppend returns the mistakes about a request whose records are appended, but whose ISR shrinks below MIN_ISR
// while it waits. It should get NOT_ENOUGH_REPLICAS_AFTER_APPEND once the high watermark (HW) passes its records, that
// is, reaches Producer.Need.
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
		ID: "after-append-unknown", Title: "the program answers NONE although the ISR has become too small",
		Topic: afterAppendTopic, Stage: "5-after-append",
		Does: "The program answers NONE to a producer that has waited, even if the ISR is now below MIN_ISR. Using " +
			"the ISR size from the request's arrival has the same effect.",
		Tempting: "The ISR was large enough when the request was accepted, so the question seems settled.",
		LessonSays: "The ISR can shrink while a producer waits, so it is counted again. Below MIN_ISR the answer is " +
			"NOT_ENOUGH_REPLICAS_AFTER_APPEND.",
		Shows: "LAG_MAX 500, MIN_ISR 2. PRODUCE 1 acks all at t=0, no fetch. STATUS at t=501 leaves the leader " +
			"alone: a right program prints ERROR=NOT_ENOUGH_REPLICAS_AFTER_APPEND; this one prints ERROR=NONE.",
		Hint:     "When the HW reaches base + n, count the ISR again. Do you answer NONE even if it is now below MIN_ISR?",
		Replaces: "ErrorAtHW",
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
		ID: "after-append-at-once", Title: "the program gives waiting producers the MIN_ISR error too early",
		Topic: afterAppendTopic, Stage: "5-after-append",
		Does: "The program gives a waiting producer its error when the ISR is below MIN_ISR, although the high " +
			"watermark has not passed its records.",
		Tempting: "The request seems bound to fail, so why let the producer wait?",
		LessonSays: "The ISR size is checked only when the HW passes the records. Until then, followers may rejoin or the " +
			"request may time out.",
		Shows: "LAG_MAX 500, MIN_ISR 3, REPLICAS 5 6 7. PRODUCE 1 acks all at t=0; broker 7 leaves at t=501 and broker 6 " +
			"has nothing yet. A right program lets it wait; this one prints ERROR=NOT_ENOUGH_REPLICAS_AFTER_APPEND.",
		Hint: "Until the HW reaches base + n, the size of the ISR does not matter to a waiting producer. Do you " +
			"test the size before the HW?",
		Replaces: "Reached", // the rule that decides whether a producer can stop waiting
		Apply:    apply, Variants: []func(*produce.Rules){ifHWRose},
	}
}

func afterAppendWaits() Mistake {
	apply, ifHWRose := answeredWhen(func(c *produce.Config, s *produce.State, p *produce.Producer) bool {
		return s.HW >= p.Need && s.ISRSize() >= c.MinISR
	})
	return Mistake{
		ID: "after-append-waits", Title: "the program keeps producers waiting below MIN_ISR",
		Topic: afterAppendTopic, Stage: "5-after-append",
		Seen: "today's Kafka, which behaves this way in effect (KAFKA-15583)",
		Does: "The program does not answer a waiting producer while the ISR is below MIN_ISR. It keeps it until " +
			"the ISR grows again or it times out.",
		Tempting: "You are right about Kafka: its high watermark does not advance below min.insync.replicas, so such " +
			"requests usually time out.",
		LessonSays: "This exercise keeps the lesson's plain rule: the HW advances, and once it passes the records the " +
			"request is answered, here with an error.",
		Shows: "LAG_MAX 500, MIN_ISR 2. PRODUCE 1 acks all at t=0, no fetch. STATUS at t=501: a right program prints " +
			"ERROR=NOT_ENOUGH_REPLICAS_AFTER_APPEND; this one prints the STATUS line alone.",
		Hint: "When the HW reaches base + n, the producer is answered, with an error if the ISR is too small. Do " +
			"you let it wait instead?",
		Replaces: "Reached",
		Apply:    apply, Variants: []func(*produce.Rules){ifHWRose},
	}
}

func afterAppendWrongError() Mistake {
	return Mistake{
		ID: "after-append-before-name", Title: "the program answers NOT_ENOUGH_REPLICAS after the append",
		Topic: afterAppendTopic, Stage: "5-after-append",
		Seen: "dpkp/kafka-python issue 1580, about codes 19 and 20",
		Does: "The program answers NOT_ENOUGH_REPLICAS to a request that waited while the ISR shrank, as if it " +
			"had been refused.",
		Tempting: "In both cases there are too few replicas, and the program already has an error for that.",
		LessonSays: "There are two errors. NOT_ENOUGH_REPLICAS says that nothing was written; the longer name says that " +
			"the records are in the log.",
		Shows: "LAG_MAX 500, MIN_ISR 2. PRODUCE 1 acks all at t=0, no fetch. STATUS at t=501: a right program prints " +
			"ERROR=NOT_ENOUGH_REPLICAS_AFTER_APPEND; this one prints ERROR=NOT_ENOUGH_REPLICAS.",
		Hint: "If the ISR became too small while a producer waited, the error is NOT_ENOUGH_REPLICAS_AFTER_APPEND. " +
			"Do you print only NOT_ENOUGH_REPLICAS?",
		Replaces: "ErrorAtHW",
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
		ID: "after-append-no-offset", Title: "the program prints OFFSET=-1 with an error after the append",
		Topic: afterAppendTopic, Stage: "5-after-append",
		Does:     "The program prints OFFSET=-1 in the answer NOT_ENOUGH_REPLICAS_AFTER_APPEND.",
		Tempting: "An error and an offset in one answer look like a contradiction.",
		LessonSays: "The records are in the leader's log despite the error. An offset of -1 would say that they " +
			"are not.",
		Shows: "LAG_MAX 500, MIN_ISR 2. PRODUCE 1 acks all at t=0, no fetch. STATUS at t=501: a right program prints " +
			"ERROR=NOT_ENOUGH_REPLICAS_AFTER_APPEND OFFSET=0; this one prints OFFSET=-1.",
		Hint: "OFFSET is given whenever the records are in the log, even with an error. Do you print -1 for " +
			"NOT_ENOUGH_REPLICAS_AFTER_APPEND?",
		Replaces: "OffsetAfterAppend",
		Apply:    func(r *produce.Rules) { r.OffsetAfterAppend = noOffset },
	}
}

func afterAppendUndone() Mistake {
	return Mistake{
		ID: "after-append-undone", Title: "the program removes records on an error after the append",
		Topic: afterAppendTopic, Stage: "5-after-append",
		Seen: "TableProApp/TablePro pull 3023, on what a replay then does",
		Does: "The program removes the request's records from the leader's log when it answers " +
			"NOT_ENOUGH_REPLICAS_AFTER_APPEND.",
		Tempting: "In a database an error rolls back.",
		LessonSays: "The records stay in the leader's log despite the error: followers may have fetched them, " +
			"and consumers may have read them.",
		Shows: "LAG_MAX 500, MIN_ISR 2. PRODUCE 1 acks all at t=0, no fetch. At t=501 it fails; the STATUS line of a " +
			"right program says LEO=1 HW=1; this one says LEO=0.",
		Hint: "After NOT_ENOUGH_REPLICAS_AFTER_APPEND the records stay in the log. Do you lower the LEO when you " +
			"give this error?",
		Replaces: "AfterAppendError",
		Apply:    func(r *produce.Rules) { r.AfterAppendError = removeRecords },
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

// removeRecords shortens the leader's log by the number of records that the request p appended.
func removeRecords(s *produce.State, p *produce.Producer) {
	s.Replicas[produce.Leader].LEO -= p.Records
}

// truncateToBase removes the records of the request p, and all later records, from the leader's log. p.Base is the
// offset of the request's first record.
func truncateToBase(s *produce.State, p *produce.Producer) {
	s.Replicas[produce.Leader].LEO = min(s.LeaderLEO(), p.Base)
}

func hwFrozenBelowMinISR() Mistake {
	return Mistake{
		ID: "hw-frozen-below-min-isr", Title: "the program does not raise the HW while the ISR is below MIN_ISR",
		Topic: afterAppendTopic, Stage: "5-after-append",
		Seen:     "today's Kafka, where it is right (KAFKA-15583, apache/kafka pull 18880)",
		Does:     "The program does not advance the high watermark while the ISR is smaller than MIN_ISR.",
		Tempting: "You are right about Kafka: today's broker does hold it back then, so that nothing counts as committed on too few copies.",
		LessonSays: "This exercise uses a simpler rule: the HW follows the smallest LEO in the ISR, even below " +
			"MIN_ISR.",
		Shows: "LAG_MAX 500, MIN_ISR 2. APPEND 1 at t=0, no fetch. STATUS at t=501: a right program prints LEO=1 HW=1; " +
			"this one prints LEO=1 HW=0.",
		Hint: "The HW rises to the smallest LEO in the ISR, even with fewer than MIN_ISR members. Does your code " +
			"for the HW test MIN_ISR?",
		Replaces: "Lesson", // the field of produce.Rules that holds the rules of the isr track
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

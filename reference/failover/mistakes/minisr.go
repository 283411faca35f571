package mistakes

import "isrgrade/reference/failover"

// This file defines the mistakes of the stage 7-min-isr.

// minISR returns the mistakes that belong to the stage in which MIN_ISR, Kafka's min.insync.replicas, is above 1.
func minISR() []Mistake {
	return []Mistake{hwBelowMinISR(), minISRUnchecked(), rejoinAtHWOnly()}
}

func anyISRSize(*failover.Config, int) bool { return true }

func hwBelowMinISR() Mistake {
	return Mistake{
		ID: "hw-below-min-isr", Title: "the program moves the HW although the ISR is below MIN_ISR",
		Topic: MinISR, Stage: "7-min-isr", Seen: "the lesson's rule, and Kafka before KAFKA-15583",
		Does: "The program raises the high watermark to the smallest LEO even while the ISR has fewer than " +
			"MIN_ISR members.",
		Tempting:   "The lesson's leader does exactly that.",
		LessonSays: "The HW does not rise while the ISR has fewer than MIN_ISR members. Records that wait keep waiting.",
		Shows: "MIN_ISR 2: PRODUCE m1, CRASH 6. The ISR is 5 alone; this program prints PRODUCE=m1 ERROR=NONE, a " +
			"right one nothing.",
		Hint:     "The HW does not rise while the ISR has fewer than MIN_ISR members. Do you raise it whatever the size of the ISR?",
		Replaces: "MovesHW",
		Apply:    func(r *rules) { r.MovesHW = anyISRSize },
	}
}

func minISRUnchecked() Mistake {
	return Mistake{
		ID: "min-isr-unchecked", Title: "the program accepts PRODUCE below MIN_ISR",
		Topic: MinISR, Stage: "7-min-isr",
		Does:     "The program appends the record of a PRODUCE even if the ISR has fewer than MIN_ISR members.",
		Tempting: "There is a leader, so the record can be written.",
		LessonSays: "If the ISR has fewer than MIN_ISR members, PRODUCE appends nothing and gets NOT_ENOUGH_REPLICAS " +
			"at once.",
		Shows: "MIN_ISR 2: CRASH 5, PRODUCE m1. A right program prints ERROR=NOT_ENOUGH_REPLICAS OFFSET=-1; this " +
			"one takes the record and prints nothing.",
		Hint:     "With fewer than MIN_ISR members in the ISR, PRODUCE gets NOT_ENOUGH_REPLICAS. Do you append the record anyway?",
		Replaces: "AcceptsWrites",
		Apply:    func(r *rules) { r.AcceptsWrites = anyISRSize },
	}
}

func rejoinAtHWOnly() Mistake {
	return Mistake{
		ID: "rejoin-at-hw-only", Title: "the program lets a broker join below the offset where the epoch began",
		Topic: MinISR, Stage: "7-min-isr", Seen: "the lesson's rule; the comment over maybeExpandIsr says why it is not enough",
		Does: "The program lets a broker join the ISR when it has reached the high watermark, even if the " +
			"leader's epoch began at a later offset.",
		Tempting: "That is the lesson's rule, and there it is enough.",
		LessonSays: "To join, a follower must reach both the HW and the offset where the leader's epoch began. A new " +
			"leader may have committed records above its own HW.",
		Shows: "MIN_ISR 2: PRODUCE m1, FETCH 6, CRASH 5 lost 1, START 5, FETCH 5. Broker 5 asks for 0, the HW is 0, " +
			"the epoch began at 1: ISR=6. This program prints ISR=5,6.",
		Hint: "To join, a follower must reach the HW and also the offset where the leader's epoch began. Do you " +
			"check only the HW?",
		Replaces: "Joins",
		Apply: func(r *rules) {
			r.Joins = func(s *failover.State, offset int) bool { return offset >= s.Brokers[s.Leader].HW }
		},
	}
}

package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/kafka"
)

// This file defines the mistakes of the first three stages, which cover APPEND, FETCH and acks=all.

// log returns the mistakes of the stage 1-log, in which the leader has no followers yet.
func log() []Mistake {
	return []Mistake{hwNotAtAppend()}
}

func hwNotAtAppend() Mistake {
	return Mistake{
		ID: "hw-not-at-append", Title: "the program does not raise the HW at APPEND",
		Topic: topicLog, Stage: "1-log",
		Does: "The program moves the HW when followers fetch and when the ISR changes, but not when the leader " +
			"writes.",
		Tempting: "With followers in the ISR an append alone commits nothing, so the call seems unnecessary.",
		LessonSays: "Every APPEND that is written raises the HW (Partition.appendRecordsToLeader). If the HW waits " +
			"for no follower, the new records are committed at once.",
		Shows: "LEADER 5 isr 5; APPEND 1 acks 1; STATUS: Kafka prints LEO=1 HW=1 ISR=5 PENDING=none " +
			"VERSION=1 WRITES=OK; this program prints LEO=1 HW=0 ISR=5 PENDING=none VERSION=1 " +
			"WRITES=OK.",
		Hint: "After APPEND writes its records, the leader raises the HW, even when it is alone in the ISR. Is that " +
			"step missing?",
		Replaces: "Steps",
		Apply:    func(r *kafka.Rules) { r.Steps.Append = steplist.Without(r.Steps.Append, kafka.RaiseHW) },
	}
}

func fetch() []Mistake {
	return []Mistake{beyondEndIsEnd(), replyNewHW()}
}

func beyondEndIsEnd() Mistake {
	return Mistake{
		ID: "beyond-end-is-end", Title: "the program treats an offset above the leader's LEO as that LEO",
		Topic: topicFetches, Stage: "2-fetch",
		Does: "The program serves a follower that asks for an offset that the leader does not have yet, as if " +
			"it had asked for the end of the log.",
		Tempting: "It has everything that the leader has, and more; capping the offset looks harmless.",
		LessonSays: "A fetch with an offset above the leader's LEO gets OFFSET_OUT_OF_RANGE and changes nothing " +
			"(UnifiedLog.read).",
		Shows: "LEADER 5,6 isr 5,6; FETCH 6 1: Kafka prints FETCH 6 OFFSET_OUT_OF_RANGE; this program " +
			"prints FETCH 6 OK HW=0.",
		Hint:     "An offset greater than the leader's LEO gets OFFSET_OUT_OF_RANGE. Do you serve such a fetch anyway?",
		Replaces: "Believes",
		Apply: func(r *kafka.Rules) {
			// The rule Believes returns the offset that the leader uses for a fetch.
			r.Believes = func(s *kafka.State, offset int64) int64 { return min(offset, s.LEO) }
		},
	}
}

func replyNewHW() Mistake {
	return Mistake{
		ID: "reply-new-hw", Title: "the program replies to a fetch with the HW after the fetch",
		Topic: topicFetches, Stage: "2-fetch",
		Does:     "The program updates the follower, raises the HW, and answers with the new HW.",
		Tempting: "All the work is done before the answer is printed, so the newest number is at hand.",
		LessonSays: "The answer to a FETCH has the HW from before that fetch (Partition.fetchRecords). So the " +
			"follower learns the new HW only at its next fetch.",
		Shows: "LEADER 5,6 isr 5,6; APPEND 1 acks 1; FETCH 6 1: Kafka prints FETCH 6 OK HW=0; this " +
			"program prints FETCH 6 OK HW=1.",
		Hint:     "A FETCH is answered with the HW from before that fetch. Do you print the new HW instead?",
		Replaces: "ReportedHW",
		Apply:    func(r *kafka.Rules) { r.ReportedHW = func(_, after int64) int64 { return after } },
	}
}

func acks() []Mistake {
	return []Mistake{acksAllAtOnce(), acksOffByOne()}
}

func acksAllAtOnce() Mistake {
	return Mistake{
		ID: "acks-all-at-once", Title: "the program answers acks all at once",
		Topic: topicAcksAll, Stage: "3-acks",
		Does:     "The program answers every APPEND as soon as it is written, also with acks all.",
		Tempting: "With acks 1 that is right, and the answer is easiest to print where the append is.",
		LessonSays: "With acks all, an APPEND waits until the HW is above its last offset " +
			"(DelayedProduce.tryComplete). So a later command may print the answer.",
		Shows: "LEADER 5,6 isr 5,6; APPEND 1 acks all: Kafka prints nothing; this program prints APPEND " +
			"0-0 OK.",
		Hint:     "With acks all, an APPEND is answered only when the HW is above its last offset. Do you answer it at once?",
		Replaces: "Answered",
		Apply:    func(r *kafka.Rules) { r.Answered = func(*kafka.State, kafka.Produced) bool { return true } },
	}
}

func acksOffByOne() Mistake {
	return Mistake{
		ID: "acks-off-by-one", Title: "the program answers acks all when the HW equals the last offset",
		Topic: topicAcksAll, Stage: "3-acks",
		Does: "The program answers an APPEND with acks all one record too early: for the offsets 0 to 1, as " +
			"soon as the HW is 1.",
		Tempting: "The last offset is the number you stored, and most rules here compare with >=.",
		LessonSays: "The HW is the first offset that is not committed. So an APPEND with acks all waits until the HW " +
			"is above its last offset (ReplicaManager.appendRecords).",
		Shows: "LEADER 5,6 isr 5,6; APPEND 2 acks all; FETCH 6 1: Kafka prints FETCH 6 OK HW=0 alone; " +
			"this program prints APPEND 0-1 OK.",
		Hint: "With acks all, the HW must be above the last offset of the APPEND. Does your comparison also " +
			"accept an equal HW?",
		Replaces: "Answered",
		Apply: func(r *kafka.Rules) {
			r.Answered = func(s *kafka.State, p kafka.Produced) bool { return !p.All || s.HW >= p.Last }
		},
	}
}

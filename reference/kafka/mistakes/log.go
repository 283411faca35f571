package mistakes

import (
	"isrgrade/reference/internal/steplist"
	"isrgrade/reference/kafka"
)

// Words holds a mistake's texts for the student, where LessonSays tells what Kafka does instead. Apply changes
// the rule that Replaces names. Shows abbreviates a trace: "LEADER 5,6" lists the replicas, of which 5 leads;
// "+250" waits 250 ms; "FETCH 6 0" is a fetch by broker 6 from offset 0. In the rules, p is an append: p.All
// means acks=all, and p.Last is its last offset.

// log returns the mistakes of stage 1-log. fetch and acks return those of the next two stages.
func log() []Mistake {
	return []Mistake{hwNotAtAppend()}
}

func hwNotAtAppend() Mistake {
	return Mistake{
		Words: metadata{
			ID: "hw-not-at-append", Title: "the program does not raise the HW at APPEND",
			Topic: topicLog, Stage: "1-log",
			Does: "The program moves the HW when followers fetch and when the ISR changes, but not when the leader " +
				"writes.",
			Tempting: "With followers in the ISR an append alone commits nothing, so the call seems unnecessary.",
			LessonSays: "When the leader is alone in the ISR, a record is committed as soon as it is written. " +
				"Partition.appendRecordsToLeader calls maybeIncrementLeaderHW after every append.",
			Shows: "LEADER 5 isr 5; APPEND 1 acks 1; STATUS: Kafka prints LEO=1 HW=1 ISR=5 PENDING=none " +
				"VERSION=1 WRITES=OK; this program prints LEO=1 HW=0 ISR=5 PENDING=none VERSION=1 " +
				"WRITES=OK.",
			Hint:     "When the leader is alone in the ISR, which replicas must hold a record before the HW passes it?",
			Replaces: "Steps",
		},
		Apply: func(r *kafka.Rules) { r.Steps.Append = steplist.Without(r.Steps.Append, kafka.RaiseHW) },
	}
}

func fetch() []Mistake {
	return []Mistake{beyondEndIsEnd(), replyNewHW()}
}

func beyondEndIsEnd() Mistake {
	return Mistake{
		Words: metadata{
			ID: "beyond-end-is-end", Title: "the program treats an offset beyond the LEO as the LEO",
			Topic: topicFetches, Stage: "2-fetch",
			Does: "The program serves a follower that asks for an offset that the leader does not have yet, as if " +
				"it had asked for the end of the log.",
			Tempting: "It has everything that the leader has, and more; capping the offset looks harmless.",
			LessonSays: "Such a follower has records that this leader never wrote. UnifiedLog.read throws " +
				"OffsetOutOfRangeException, the fetch is answered OFFSET_OUT_OF_RANGE, and the follower's state " +
				"is not updated.",
			Shows: "LEADER 5,6 isr 5,6; FETCH 6 1: Kafka prints FETCH 6 OFFSET_OUT_OF_RANGE; this program " +
				"prints FETCH 6 OK HW=0.",
			Hint: "Can a follower of this leader hold a record that the leader does not hold? What should " +
				"the leader say then?",
			Replaces: "Believes",
		},
		Apply: func(r *kafka.Rules) {
			r.Believes = func(s *kafka.State, offset int64) int64 { return min(offset, s.LEO) } // the offset that the leader acts on
		},
	}
}

func replyNewHW() Mistake {
	return Mistake{
		Words: metadata{
			ID: "reply-new-hw", Title: "the program replies to a fetch with the HW after the fetch",
			Topic: topicFetches, Stage: "2-fetch",
			Does:     "The program updates the follower, raises the HW, and answers with the new HW.",
			Tempting: "All the work is done before the answer is printed, so the newest number is at hand.",
			LessonSays: "Partition.fetchRecords reads the log first, the HW included (readRecords), and only then updates " +
				"the follower's state. So the follower learns the new HW only from its next fetch.",
			Shows: "LEADER 5,6 isr 5,6; APPEND 1 acks 1; FETCH 6 1: Kafka prints FETCH 6 OK HW=0; this " +
				"program prints FETCH 6 OK HW=1.",
			Hint:     "Which does the leader do first: read the log for the reply, or record the follower's offset?",
			Replaces: "ReportedHW",
		},
		Apply: func(r *kafka.Rules) { r.ReportedHW = func(_, after int64) int64 { return after } },
	}
}

func acks() []Mistake {
	return []Mistake{acksAllAtOnce(), acksOffByOne()}
}

func acksAllAtOnce() Mistake {
	return Mistake{
		Words: metadata{
			ID: "acks-all-at-once", Title: "the program answers acks all at once",
			Topic: topicAcksAll, Stage: "3-acks",
			Does:     "The program answers every APPEND as soon as it is written, regardless of acks.",
			Tempting: "With acks 1 that is right, and the answer is easiest to print where the append is.",
			LessonSays: "With acks all the request waits as a DelayedProduce until the HW is above its last " +
				"record; any later command may be the one that answers it.",
			Shows: "LEADER 5,6 isr 5,6; APPEND 1 acks all: Kafka prints nothing; this program prints APPEND " +
				"0-0 OK.",
			Hint:     "What guarantee does acks all give the producer, and at which command can the leader give it?",
			Replaces: "Answered",
		},
		Apply: func(r *kafka.Rules) { r.Answered = func(*kafka.State, kafka.Produced) bool { return true } },
	}
}

func acksOffByOne() Mistake {
	return Mistake{
		Words: metadata{
			ID: "acks-off-by-one", Title: "the program answers acks all with the HW at the last offset",
			Topic: topicAcksAll, Stage: "3-acks",
			Does:     "The program answers an append of the offsets 0 to 1 as soon as the HW is 1.",
			Tempting: "The last offset is the number you stored, and most rules here compare with >=.",
			LessonSays: "The HW is the first offset that is not committed. DelayedProduce waits for " +
				"requiredOffset, which is the last offset plus one (ReplicaManager.appendRecords).",
			Shows: "LEADER 5,6 isr 5,6; APPEND 2 acks all; FETCH 6 1: Kafka prints FETCH 6 OK HW=0 alone; " +
				"this program prints APPEND 0-1 OK.",
			Hint:     "The HW is 1: is the record with the offset 1 held by every member?",
			Replaces: "Answered",
		},
		Apply: func(r *kafka.Rules) {
			r.Answered = func(s *kafka.State, p kafka.Produced) bool { return !p.All || s.HW >= p.Last }
		},
	}
}
